import { expect, it } from "vitest";
import { START } from "../base/index.ts";
import type { Message, NodeReport, StateMessage } from "../protocol/index.ts";
import { EMPTY_CLUSTER } from "./cluster.ts";
import { isSameCluster } from "./identity.ts";
import { reduce } from "./reduce.ts";

function listing(uuids: string, fields: Partial<NodeReport> = {}): StateMessage {
  const nodeOf = (uuid: string): NodeReport => ({ uuid, commonName: uuid, addr: uuid, ...fields });
  return { type: "state", nodes: uuids.split(" ").map(nodeOf) };
}

const BEFORE = reduce(EMPTY_CLUSTER, listing("a b c", { raft: { term: 5 } }), START);

it.each<[string, boolean | undefined, Message]>([
  ["the same members, without terms", true, listing("a b c")],
  ["members that have joined and left", true, listing("a d e")],
  ["other addresses", true, listing("a b c", { addr: "x" })],
  ["one member whose term went back", true, listing("a", { raft: { term: 1 } })],
  ["other members", false, listing("d e f")],
  ["other names and addresses", false, listing("a b c", { commonName: "x", addr: "x" })],
  ["terms that all went back", false, listing("a b c", { raft: { term: 1 } })],
  ["another start", false, { ...listing("a b c"), origin: { startedAt: 1 } }],
  ["an empty list", undefined, { type: "state", nodes: [] }],
  ["a partial list of others", undefined, { ...listing("d"), partial: true }],
  ["an early event", undefined, { type: "event", source: "client", target: "", details: "write" }],
])("%s: %s", (_, expected, message) => {
  expect(isSameCluster(BEFORE, message)).toBe(expected);
});

it("knows an exporter that sends only events by their uuids", () => {
  const ping = (source: string, target: string): Message => ({
    type: "event",
    source,
    target,
    details: "ping",
  });

  const before = reduce(EMPTY_CLUSTER, ping("a", "b"), START);
  expect(isSameCluster(before, ping("c", "b"))).toBe(true);
  expect(isSameCluster(before, ping("c", "d"))).toBe(false);
  expect(isSameCluster(EMPTY_CLUSTER, ping("c", "d"))).toBe(true);
});

it("compares the start only if the earlier connection has described its members", () => {
  const started: Message = { ...listing("a b c"), origin: { startedAt: 1 } };
  const ping: Message = { type: "event", source: "a", target: "b", details: "ping" };
  const onlyEvents = reduce(EMPTY_CLUSTER, ping, START);
  expect(isSameCluster(onlyEvents, started)).toBe(true);
  expect(isSameCluster(reduce(onlyEvents, listing("a b c"), START), started)).toBe(false);
});

it("waits for a known member if an exporter adds its members one by one", () => {
  const added = (uuid: string): Message => ({ type: "nodechange", action: "add", node: { uuid } });
  expect(isSameCluster(BEFORE, added("d"))).toBeUndefined();
  expect(isSameCluster(BEFORE, added("a"))).toBe(true);
});
