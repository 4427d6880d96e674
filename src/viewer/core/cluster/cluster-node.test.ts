import { describe, expect, it, test } from "vitest";
import { instant } from "../base/index.ts";
import { EMPTY_CLUSTER, leadersOf } from "./cluster.ts";
import { nameOf, statusOf } from "./cluster-node.ts";
import { markStale } from "./stale.ts";
import { reduce } from "./reduce.ts";

function clusterOf(...states: readonly string[]) {
  const nodes = states.map((state, index) => ({ uuid: `${index}`, state }));
  return reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
}

test.each([
  ["leader", "leader"],
  ["candidate", "candidate"],
  ["", "follower"],
  ["inactive|leader", "inactive"],
  ["unknown", "unknown"],
  ["Learner", "unknown"],
])("a node with the state %j has the status %s", (state, status) => {
  expect([...clusterOf(state).nodes.values()].map(statusOf)).toEqual([status]);
});

it("a node that only an event named is a ghost", () => {
  const event = { type: "event", source: "a", target: "", details: "" } as const;
  expect([...reduce(EMPTY_CLUSTER, event, instant(0)).nodes.values()].map(statusOf)).toEqual([
    "ghost",
  ]);
});

describe("the name to show", () => {
  test.each([
    [{ uuid: "0123456789", commonName: "node-1" }, "node-1"],
    [{ uuid: "0123456789", commonName: "" }, "01234567…"],
    [{ uuid: "0123456789", commonName: "  " }, "01234567…"],
    [{ uuid: "\u202eabc", commonName: "" }, "�abc"],
    [{ uuid: "a", commonName: "\u200b" }, "�"],
    [{ uuid: "a", commonName: "x".repeat(49) }, `${"x".repeat(48)}…`],
  ])("of %j is %s", (node, name) => {
    expect(nameOf(node)).toBe(name);
  });
});

it("leaders are reported as such on this connection, and active", () => {
  const cluster = clusterOf("leader", "inactive|leader", "leader", "");
  expect(leadersOf(cluster).map((node) => node.uuid)).toEqual(["0", "2"]);
  expect(leadersOf(markStale(cluster))).toEqual([]);
});
