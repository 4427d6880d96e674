/** Members with equal names get different ones, whichever messages describe them. */
import { expect, test } from "vitest";
import { START } from "../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import { nameOf } from "./cluster-node.ts";
import { openDraft } from "./draft.ts";
import { apply, reduce } from "./reduce.ts";
import { shortNodeNames } from "./short-names.ts";
import { snapshotOf } from "./snapshot-frame.ts";

const pc = (uuid: string, addr = ""): NodeReport => ({ uuid, commonName: "pc", addr });
const state = (...nodes: NodeReport[]): Message => ({ type: "state", nodes });
const update = (node: NodeReport): Message => ({ type: "nodechange", action: "update", node });
const namesIn = ({ nodes }: Cluster): string => [...nodes.values()].map(nameOf).join(" ");
const TWO = state(pc("a", "h:1"), pc("b", "h:2"));

function after(...messages: Message[]): Cluster {
  return messages.reduce((cluster, message) => reduce(cluster, message, START), EMPTY_CLUSTER);
}

test.each([
  ["pc@g pc@h c", [pc("a", "g:1"), pc("b", "h:1"), { uuid: "c" }]],
  ["pc:1 pc:2", [pc("a", "[::1]:1"), pc("b", "[::1]:2")]],
  ["pc@g:1 pc@g:2 pc@h:1", [pc("a", "g:1"), pc("b", "g:2"), pc("c", "h:1")]],
  ["pc#1234 pc#5678", [pc("1234-x", "g:1"), pc("5678-x")]],
  ["pc#0001 pc#0002", [pc("node-0001"), pc("node-0002")]],
  ["pc#1 pc#2", [pc("node-a-node"), pc("node-b-node")]],
  ["pc#a pc#b", [pc("a"), { uuid: "b", commonName: " pc " }]],
  ["pc@\ufffdg pc@h", [pc("a", "\u202eg"), pc("b", "h")]],
  ["raft-node-1 raft-node-2", [{ uuid: "raft-node-1" }, { uuid: "raft-node-2" }]],
])("names them %s, listed together or one by one", (names, nodes) => {
  expect(namesIn(after(state(...nodes)))).toBe(names);
  expect(namesIn(after(...nodes.map(update)))).toBe(names);
  const short = shortNodeNames(after(state(...nodes)).nodes.values());
  expect([...short.names.values()].join(" ")).toBe(names);
});

test("follows a change of name or address, and no other", () => {
  expect(namesIn(after(TWO, update({ uuid: "a", state: "inactive" })))).toBe("pc:1 pc:2");
  expect(namesIn(after(TWO, update({ uuid: "a", addr: "g:1" })))).toBe("pc@g pc@h");
  expect(namesIn(after(TWO, update({ uuid: "a", commonName: "mac" })))).toBe("mac pc");
});

test("keeps the name of a removed member that still sends", () => {
  const event: Message = { type: "event", source: "b", target: "a", details: "request-vote" };
  expect(namesIn(after(TWO, state(pc("a", "h:1")), event))).toBe("pc:1 pc:2");
});

test("has the names in the first changes, and passes on only what the source wrote", () => {
  const names: (string | undefined)[] = [];
  const draft = openDraft(EMPTY_CLUSTER);
  apply(draft, TWO, START, (change) => names.push(change.after && nameOf(change.after)));
  expect(names).toEqual(["pc:1", "pc:2"]);
  expect(JSON.stringify(snapshotOf(draft))).not.toContain("pc:");
});
