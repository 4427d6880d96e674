import { expect, it } from "vitest";
import { reportsOf } from "../../../../tests/support/exporter-stream.ts";
import { instant } from "../../base/index.ts";
import type { Message } from "../protocol/index.ts";
import { EMPTY_CLUSTER, reduce } from "../cluster/index.ts";
import { Replies } from "./replies.ts";

const EXCHANGE: readonly Message[] = [
  { type: "event", source: "a", target: "b", details: "heartbeat", payload: { term: 1 } },
  { type: "event", source: "b", target: "a", details: "heartbeat-reply", payload: { term: 1 } },
];

function list(members: string): readonly Message[] {
  const origin = { kind: "pfsd", exporters: ["a:1", "b:1"] };
  return [{ type: "state", nodes: reportsOf(members), origin }];
}

/** The running members with a role, after the messages of each millisecond. */
function shownAfter(script: Readonly<Record<number, readonly Message[]>>): readonly string[] {
  const replies = new Replies();
  let cluster = EMPTY_CLUSTER;
  for (const [ms, messages] of Object.entries(script)) {
    const at = instant(Number(ms));
    for (const message of messages) {
      for (const each of replies.interpret(message, at, cluster)) {
        cluster = reduce(cluster, each, at);
      }
    }
  }

  return [...cluster.nodes.values()]
    .filter(({ role, isInactive }) => role !== "unknown" && !isInactive)
    .map(({ uuid }) => uuid);
}

it("keeps a member that has just answered when its exporter goes out of reach", () => {
  const answered = { 0: list("a:current|leader:1 b:follower:1"), 100: EXCHANGE };
  const missed = list("a:current|leader:1 b:unknown|unreachable");
  expect(shownAfter({ ...answered, 1_000: missed })).toEqual(["a", "b"]);
  expect(shownAfter({ ...answered, 2_100: missed })).toEqual(["a"]);
});

it("doesn't revive a dead member for its last replies", () => {
  const dead = list("a:current|leader:1 b:inactive");
  expect(shownAfter({ 0: dead, 1_500: EXCHANGE })).toEqual(["a"]);
  expect(shownAfter({ 0: dead, 2_500: EXCHANGE })).toEqual(["a", "b"]);
});

it("waits for other reports before it shows a leader that only replies prove", () => {
  const first = { 0: list("a:unknown b:current|follower:1"), 100: EXCHANGE };
  expect(shownAfter(first)).toEqual(["b"]);
  expect(shownAfter({ ...first, 700: EXCHANGE })).toEqual(["a", "b"]);
});
