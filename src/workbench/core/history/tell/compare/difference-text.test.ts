import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { compareClusters } from "./compare-clusters.ts";
import { describeDifferences, describeDivergence } from "./difference-text.ts";

type NodeStates = readonly (readonly [uuid: string, state: string, term?: number])[];

function cluster(nodes: NodeStates): Cluster {
  const all = nodes.map(([uuid, state, term]) => ({
    uuid,
    commonName: uuid,
    state,
    ...(term !== undefined && { raft: { term } }),
  }));
  return reduce(EMPTY_CLUSTER, { type: "state", nodes: all }, instant(0));
}

function differences(a: NodeStates, b: NodeStates, most = 100): readonly string[] {
  return describeDifferences(compareClusters([cluster(a), cluster(b)], most));
}

describe("the texts of differences", () => {
  it("are empty when both agree", () => {
    expect(differences([["n1", "leader"]], [["n1", "leader"]])).toEqual([]);
  });

  it("name the leaders, once", () => {
    const a: NodeStates = [
      ["node-2", "leader"],
      ["node-3", "follower"],
    ];

    const b: NodeStates = [
      ["node-2", "follower"],
      ["node-3", "leader"],
    ];

    expect(differences(a, b)).toEqual(["node-2 leads in A, node-3 in B"]);
    const none: NodeStates = [
      ["node-2", "candidate"],
      ["node-3", "follower"],
    ];

    expect(differences(none, b)).toEqual([
      "nobody leads in A, node-3 in B",
      "node-2 is a candidate in A, a follower in B",
    ]);

    expect(differences([...a, ["node-4", "leader"]], [...b, ["node-4", "leader"]])).toEqual([
      "node-2 and node-4 lead in A, node-3 and node-4 in B",
    ]);
  });

  it("is a role, and a node that only one has", () => {
    const a: NodeStates = [
      ["n1", "leader"],
      ["n2", "inactive|follower"],
      ["n3", "follower"],
    ];

    const b: NodeStates = [
      ["n1", "leader"],
      ["n2", "follower"],
    ];

    expect(differences(a, b)).toEqual([
      "n2 is down in A, a follower in B",
      "n3 is a follower in A, no node in B",
    ]);
  });

  it("name the term, once for all nodes in it", () => {
    const inTerm = (term: number): NodeStates => [
      ["n1", "leader", term],
      ["n2", "follower", term],
      ["n3", "follower", term],
      ["n4", "follower", term],
    ];
    expect(differences(inTerm(4), inTerm(5))).toEqual([
      "n1, n2 and 2 more are in term 4 in A, 5 in B",
    ]);
  });

  it("are limited, and the others are counted", () => {
    const many = (state: string): NodeStates =>
      Array.from({ length: 12 }, (_, index) => [`n${index + 1}`, state] as const);
    const all = differences(many("follower"), many("candidate"), 10);
    expect(all).toHaveLength(8);
    expect(all.slice(-2)).toEqual(["and in 4 more things", "2 more nodes are not compared"]);
  });
});

describe("the text of a divergence", () => {
  const matrix = compareClusters(
    [
      cluster([
        ["n1", "leader", 3],
        ["n2", "follower", 3],
        ["n3", "follower"],
      ]),
      cluster([
        ["n1", "leader", 4],
        ["n2", "follower", 3],
      ]),
    ],
    100,
  );

  const of = (uuids: readonly string[], more = 0, hasLeaderChange = false): string =>
    describeDivergence(matrix, { uuids, more, hasLeaderChange });

  it("names a term, a node that only one has, and a node that is the same again, by name", () => {
    expect(of(["n1", "n2", "n3"])).toBe(
      "n1: in term 3 in A, 4 in B; n2: the same in both again; n3: a follower in A, no node in B",
    );
  });

  it("is counted where it is more, or of nodes that neither has any more", () => {
    expect(of(["n1"], 7)).toBe("n1: in term 3 in A, 4 in B; and 7 more");
    expect(of(["gone"])).toBe("1 node in neither any more");
    expect(of(["n2", "gone"], 1)).toBe("n2: the same in both again; and 2 more");
  });

  it("names the leaders when no node's own difference changed", () => {
    expect(of([], 0, true)).toBe("the same lead in both again");
  });
});
