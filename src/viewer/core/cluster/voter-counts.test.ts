/** What follows from what was reported: yes, no, or unknown. */
import { describe, expect, it, test } from "vitest";
import { instant } from "../base/index.ts";
import type { Message } from "../protocol/index.ts";
import { assess } from "./assessment.ts";
import { type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import { markStale } from "./stale.ts";
import { reduce } from "./reduce.ts";
import {
  NO_VOTERS,
  hasMajority,
  isLeaderless,
  isTakingPart,
  mayHaveUnseenMajority,
  seesOnlyMinority,
  tolerableFailures,
} from "./voter-counts.ts";

const nodesOf = (states: readonly string[]) =>
  states.map((state, index) => ({ uuid: `${index}`, state }));

function clusterOf(...states: readonly string[]): Cluster {
  return reduce(EMPTY_CLUSTER, { type: "state", nodes: nodesOf(states) }, instant(0));
}

const answersOf = ({ counts }: Cluster) => [
  hasMajority(counts),
  tolerableFailures(counts),
  isLeaderless(counts),
];

test.each([
  // All is known.
  [["leader"], "yes", 0, "no"],
  [["leader", ""], "yes", 0, "no"],
  [["leader", "", "", "", ""], "yes", 2, "no"],
  [["", "", "", "inactive", "inactive"], "yes", 0, "yes"],
  [["leader", "inactive", "inactive"], "no", -1, "no"],
  // Half of the voters are no majority.
  [["leader", "inactive"], "no", -1, "no"],
  [["leader", "", "inactive", "inactive"], "no", -1, "no"],
  [["leader", "", "inactive", "unknown"], "unknown", undefined, "no"],
  [["leader", "", "", "inactive"], "yes", 0, "no"],
  // Learners have no vote, also while they are down.
  [["leader", "", "inactive", "follower|learner", "follower|Learner"], "yes", 0, "no"],
  [["", "", "follower|learner", "inactive|learner"], "yes", 0, "yes"],
  // Nothing was ever said of them but their names.
  [["unknown", "unknown", "unknown"], "unknown", undefined, "unknown"],
  [["leader", "", "unknown"], "yes", undefined, "no"],
  [["leader", "unknown", "unknown"], "unknown", undefined, "no"],
  [["", "", "unknown"], "yes", undefined, "unknown"],
  [["", "inactive", "inactive", "unknown"], "no", undefined, "unknown"],
  // The source can't reach a node: others may, and a leader is up by their word.
  [["", "", "unreachable"], "yes", undefined, "unknown"],
  [["", "", "follower|unreachable"], "yes", undefined, "yes"],
  [["", "", "leader|unreachable"], "yes", undefined, "no"],
  [["", "", "leader|unasked"], "yes", undefined, "no"],
  [["", "inactive", "leader|unasked"], "yes", 0, "no"],
  // A node that runs and is cut off counts as lost, and a leader that is cut off leads nobody.
  [["leader", "", "candidate|isolated"], "yes", 0, "no"],
  [["leader|isolated", "", ""], "yes", 0, "yes"],
  // One node that reaches no majority does not know what the others do.
  [["current", "", "inactive"], "yes", 0, "yes"],
  [["current", "inactive", "inactive"], "no", -1, "unknown"],
] as const)("%j: majority %s, tolerates %s, leaderless %s", (states, ...answers) => {
  expect(answersOf(clusterOf(...states))).toEqual(answers);
});

describe("without a `state` on this connection", () => {
  const UNKNOWN = ["unknown", undefined, "unknown"];

  it("there may be members that nobody named", () => {
    const changes = nodesOf(["", "", ""]).map((node): Message => ({
      type: "nodechange",
      action: "add",
      node,
    }));
    const cluster = changes.reduce((all, change) => reduce(all, change, instant(0)), EMPTY_CLUSTER);
    expect(answersOf(cluster)).toEqual(UNKNOWN);
  });

  it("nothing from before the connection was lost is known", () => {
    const cluster = markStale(clusterOf("leader", "", ""));
    expect(answersOf(cluster)).toEqual(UNKNOWN);
    expect([...cluster.nodes.values()].map(isTakingPart)).toEqual(Array(3).fill("unknown"));
  });
});

it("a node that only events name is no member once a `state` named them all", () => {
  const event = { type: "event", source: "0", target: "client", details: "" } as const;
  expect(answersOf(reduce(clusterOf("leader", "", ""), event, instant(1)))).toEqual([
    "yes",
    1,
    "no",
  ]);
});

test.each([
  [{ absent: 2, listed: 4 }, true],
  [{ absent: 1, listed: 4 }, false],
  [{ absent: 2, listed: 0 }, false],
])("with two of four voters up and %j, only a minority is in sight: %s", (counts, answer) => {
  expect(seesOnlyMinority({ ...NO_VOTERS, voters: 4, up: 2, ...counts })).toBe(answer);
});

test.each([
  [["", "", "unknown", "unknown", "unknown"], true],
  [["", "", "inactive", "unknown", "unknown"], false],
  [["", "", "inactive", "unknown", "unknown", "follower|learner"], false],
  [["", "", "inactive", "unknown", "unknown", "unknown|learner"], true],
  [["current", "inactive", "inactive"], true],
  [["current", "", "inactive", "inactive"], false],
])("the unseen members of %j may have a leader: %s", (states, expected) => {
  expect(mayHaveUnseenMajority(clusterOf(...states).counts)).toBe(expected);
});

it.each([
  ["the leader", ["0"], 2],
  ["all but one follower", ["0", "1", "2"], undefined],
])("counts spare voters only if each reaches a majority: one is cut from %s", (_, ends, spare) => {
  const nodes = nodesOf(["leader", "follower", "follower", "follower", "follower"]);
  const origin = { cuts: ends.map((to) => ({ from: "4", to })) };

  expect(assess(reduce(EMPTY_CLUSTER, { type: "state", nodes, origin }, instant(0))).spare).toBe(
    spare,
  );
});
