import { describe, expect, it, test } from "vitest";
import { duration, instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, markStale, reduce } from "#viewer/core/cluster/index.ts";
import { describeSituation } from "./health.ts";
import { assessSituation } from "./situation.ts";

function clusterOf(...states: readonly string[]): Cluster {
  const nodes = states.map((state, index) => {
    return { uuid: `${index}`, commonName: `node-${index + 1}`, state };
  });
  return reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(1_000));
}

const LOST = "inactive";

test.each([
  [["leader", "", "", "", ""], "good", "node-1 leads", "5 of 5 voters up · tolerates 2 failures"],
  [
    ["leader", "", "", LOST, ""],
    "good",
    "node-1 leads",
    "4 of 5 voters up · tolerates 1 more failure",
  ],
  [
    ["leader", "", "", LOST, LOST],
    "warning",
    "node-1 leads",
    "3 of 5 voters up · tolerates no more failures",
  ],
  [["leader", "", LOST, LOST, LOST], "bad", "No majority for 4.2 s", "2 of 5 voters up"],
  [
    ["leader", "", "", "isolated", "isolated"],
    "warning",
    "node-1 leads",
    "3 of 5 voters connected · tolerates no more failures",
  ],
  [
    ["leader|isolated", "isolated", "isolated", "isolated", "isolated"],
    "bad",
    "No majority for 4.2 s",
    "No group has 3 voters",
  ],
  [["candidate", "", ""], "bad", "No leader for 4.2 s", "3 of 3 voters up · tolerates 1 failure"],
  [
    ["inactive|leader", "", ""],
    "bad",
    "No leader for 4.2 s",
    "2 of 3 voters up · tolerates no more failures",
  ],
  [
    ["leader", "leader", ""],
    "bad",
    "Two leaders: node-1, node-2",
    "3 of 3 voters up · tolerates 1 failure",
  ],
  [["leader"], "good", "node-1 leads", "1 of 1 voter up · tolerates no failures"],
  [
    ["leader", "", "", "learner", "learner|inactive"],
    "good",
    "node-1 leads",
    "3 of 3 voters up · tolerates 1 failure · 1 of 2 learners up",
  ],
  [["leader", "learner", ""], "good", "node-1 leads", "2 of 2 voters up · tolerates no failures"],
  [
    ["unknown", "unknown", "unknown"],
    "unknown",
    "Leader not known",
    "0 of 3 reachable, 3 not known",
  ],
  [["unknown", "", LOST], "unknown", "Leader not known", "1 of 3 reachable, 1 down, 1 not known"],
  [["leader", "", "unreachable"], "good", "node-1 leads", "2 of 3 reachable, 1 not known"],
  [["current|leader", LOST, LOST], "bad", "node-1 reaches no majority", "1 of 3 voters in reach"],
  [["current|leader", LOST], "bad", "No majority: node-2 is inactive", "1 of 2 voters in reach"],
  [
    ["leader", "current|follower", LOST, LOST],
    "bad",
    "No majority: node-3 and node-4 are inactive",
    "2 of 4 voters in reach",
  ],
  [
    ["leader|isolated", "", ""],
    "bad",
    "No working leader for 4.2 s",
    "2 of 3 voters connected · tolerates no more failures",
  ],
] as const)("%j is %s: “%s”, “%s”", (states, level, headline, quorum) => {
  expect(
    describeSituation(assessSituation(clusterOf(...states), { at: instant(5_200) })),
  ).toMatchObject({
    level,
    headline,
    quorum,
  });
});

test.each([
  [["inactive|leader", "candidate", ""], "node-1 went down", "node-2 is asking for votes"],
  [
    ["leader|isolated", "candidate", "candidate"],
    "node-1 is cut off",
    "node-2 and node-3 are asking for votes",
  ],
  [["candidate", "candidate", "candidate"], "", "3 nodes are asking for votes"],
  [["leader", "leader|isolated", ""], "node-2 is cut off and can't commit", ""],
  [["leader", "leader", ""], "Only a leader of the newest term can commit", ""],
  [["leader", LOST, LOST], "", "Nothing can be committed"],
  [["current|leader", LOST, LOST], "", "It may be cut off"],
  [["leader", "", ""], "", ""],
] as const)("%j: “%s”, “%s”", (states, cause, outlook) => {
  const first = clusterOf("leader", ...states.slice(1).map(() => ""));
  const nodes = states.map((state, index) => ({ uuid: `${index}`, state }));
  const cluster = reduce(first, { type: "state", nodes }, instant(2_000));
  expect(describeSituation(assessSituation(cluster, { at: instant(5_200) }))).toMatchObject({
    cause,
    outlook,
  });
});

it.each([
  [[4, 3, 4], "node-2 has the older term and can't commit"],
  [[4, 4, 4], "They claim to lead the same term, 4: Raft allows one leader a term"],
])("of two leaders in the terms %j says: %s", (terms, cause) => {
  const nodes = terms.map((term, index) => {
    const state = index < 2 ? "leader" : "follower";
    return { uuid: `${index}`, commonName: `node-${index + 1}`, state, raft: { term } };
  });
  const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
  expect(describeSituation(assessSituation(cluster)).cause).toBe(cause);
});

it("of nobody says so", () => {
  for (const cluster of [EMPTY_CLUSTER, clusterOf()]) {
    const { level, headline, quorum } = describeSituation(assessSituation(cluster));
    expect([level, headline, quorum]).toEqual(["unknown", "No node known yet", ""]);
  }
});

it("does not count a ghost as a member", () => {
  const event = { type: "event", source: "0", target: "ghost", details: "" } as const;
  const cluster = reduce(clusterOf("leader", "", ""), event, instant(2_000));
  expect(describeSituation(assessSituation(cluster, { at: instant(2_000) })).voters).toEqual([
    "3 of 3 voters up",
  ]);
});

it("names two of many leaders", () => {
  const { headline } = describeSituation(
    assessSituation(clusterOf(..."leader ".repeat(7).trim().split(" "))),
  );
  expect(headline).toBe("7 leaders: node-1, node-2 and 5 more");
});

it("does not call a leader from before the connection was lost a leader", () => {
  const { level, headline } = describeSituation(
    assessSituation(markStale(clusterOf("leader", "", ""))),
  );
  expect([level, headline]).toEqual(["unknown", "Leader not known"]);
});

it("claims no missing leader before all members were named", () => {
  const node = { uuid: "a", commonName: "a", state: "follower" };
  const report = { type: "nodechange", action: "add", node } as const;
  const cluster = reduce(EMPTY_CLUSTER, report, instant(1_000));
  expect(describeSituation(assessSituation(cluster, { at: instant(9_000) })).headline).toBe(
    "None of 1 known nodes leads",
  );
});

it("leaves out how many may fail while a member is stale", () => {
  const node = { uuid: "0", state: "leader" };
  const report = { type: "nodechange", action: "update", node } as const;
  const cluster = reduce(markStale(clusterOf("leader", "", "")), report, instant(2_000));
  expect(describeSituation(assessSituation(cluster, { at: instant(2_000) }))).toMatchObject({
    level: "unknown",
    headline: "node-1 leads",
    quorum: "1 of 3 known nodes reachable, 2 not known",
  });
});

describe("since when a node leads", () => {
  const change = (cluster: Cluster, state: string, at: number): Cluster => {
    const message = { type: "nodechange", action: "update", node: { uuid: "0", state } } as const;
    return reduce(cluster, message, instant(at));
  };

  it("is known once somebody saw it begin", () => {
    const cluster = clusterOf("follower", "", "");
    expect(
      assessSituation(clusterOf("leader", "", ""), { at: instant(9_000) }).begin,
    ).toBeUndefined();
    expect(assessSituation(change(cluster, "leader", 3_000), { at: instant(9_000) }).begin).toBe(
      3_000,
    );
  });

  it("does not change when the source can't reach it for a while", () => {
    let cluster = change(clusterOf("follower", "", ""), "leader", 3_000);
    cluster = change(cluster, "leader|unreachable", 4_000);
    cluster = change(cluster, "leader", 5_000);
    expect(assessSituation(cluster, { at: instant(9_000) }).begin).toBe(3_000);
  });
});

test.each([
  [["", "", ""], 2_999, "warning"],
  [["", "", ""], 3_000, "bad"],
  [["", LOST, LOST], 0, "bad"],
] as const)(
  "%j without a leader for %i ms, of 3,000 that are usual, is %s",
  (states, ms, level) => {
    expect(
      assessSituation(clusterOf(...states), { at: instant(1_000 + ms), grace: duration(3_000) })
        .level,
    ).toBe(level);
  },
);
