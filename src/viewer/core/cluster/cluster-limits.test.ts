/** However much a stream names, a cluster stays within its limits. */
import { expect, it } from "vitest";
import { instant } from "../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";
import { EMPTY_CLUSTER, GHOST_LIMIT } from "./cluster.ts";
import { closeDraft, openDraft } from "./draft.ts";
import { apply, reduce } from "./reduce.ts";

const T0 = instant(0);

const state = (...nodes: NodeReport[]): Message => ({ type: "state", nodes });
const event = (source: string, target: string): Message =>
  ({ type: "event", source, target, details: "heartbeat" }) as const;

it("adds ghosts up to the limit, and makes room when they go", () => {
  const flood = Array.from({ length: GHOST_LIMIT + 500 }, (_, index) => event(`g${index}`, ""));
  const draft = openDraft(EMPTY_CLUSTER);
  for (const message of flood) apply(draft, message, T0);
  expect(draft.nodes.size).toBe(GHOST_LIMIT);
  apply(draft, state({ uuid: "a" }), T0);
  apply(draft, event("new", ""), T0);
  expect([...closeDraft(draft).nodes.keys()]).toEqual(["a", "new"]);
});

it("keeps the head of a name, an address, a word and a vote", () => {
  const long = "n".repeat(1_048_576);
  const report = { uuid: "a", commonName: long, addr: long, state: long };

  const node = reduce(
    EMPTY_CLUSTER,
    state({ ...report, raft: { term: 1, votedFor: long } }),
    T0,
  ).nodes.get("a");

  expect(node).toMatchObject({
    commonName: "n".repeat(4_096),
    addr: "n".repeat(4_096),
    otherWords: ["n".repeat(256)],
    raft: { term: 1, votedFor: "n".repeat(256) },
  });
});
