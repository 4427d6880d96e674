import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import {
  compareClusters,
  hasCommonNodes,
  OngoingDifferences,
  SETTLING_MS,
} from "./compare-clusters.ts";

type NodeStates = readonly (readonly [uuid: string, state: string])[];

function clusterOf(nodes: NodeStates): Cluster {
  const all = nodes.map(([uuid, state]) => ({ uuid, commonName: uuid, state }));
  return reduce(EMPTY_CLUSTER, { type: "state", nodes: all }, instant(0));
}

const A = clusterOf([
  ["n1", "leader"],
  ["n2", "follower"],
  ["n10", "follower"],
]);

describe("comparing what exporters report", () => {
  it("has an entry for each node, by name, without a difference when all agree", () => {
    const { nodes, leaders, leadersDiffer } = compareClusters([A, A], 10);
    expect(nodes.map(({ name }) => name)).toEqual(["n1", "n2", "n10"]);
    expect(nodes.some(({ differs }) => differs)).toBe(false);
    expect(leaders).toEqual([["n1"], ["n1"]]);
    expect(leadersDiffer).toBe(false);
  });

  it("finds another role, another leader, and a node that only one of them has", () => {
    const other = clusterOf([
      ["n1", "candidate"],
      ["n2", "leader"],
    ]);

    const { nodes, leaders, leadersDiffer } = compareClusters([A, other], 10);
    expect(nodes.map(({ reports }) => reports.map((said) => said?.status))).toEqual([
      ["leader", "candidate"],
      ["follower", "leader"],
      ["follower", "missing"],
    ]);

    expect(nodes.map(({ differs }) => differs)).toEqual([true, true, true]);
    expect(leaders).toEqual([["n1"], ["n2"]]);
    expect(leadersDiffer).toBe(true);
  });

  it.each([
    [["unknown", "unknown", "unknown"], undefined],
    [["leader", "inactive", "inactive"], undefined],
    [["leader|isolated", "follower", "follower"], []],
  ])("names the leaders as the header does: %j", (states, expected) => {
    const other = clusterOf(["n1", "n2", "n10"].map((uuid, index) => [uuid, states[index] ?? ""]));
    const { leaders, leadersDiffer } = compareClusters([A, other], 10);
    expect([leaders[1], leadersDiffer]).toEqual([expected, expected !== undefined]);
  });

  it("ignores exporters that report nothing, or nothing of the node", () => {
    const silent = clusterOf([["n1", "weird"]]);
    const { nodes, leadersDiffer } = compareClusters([A, undefined, EMPTY_CLUSTER], 10);
    expect(nodes[0]?.reports).toEqual([{ status: "leader" }, undefined, undefined]);
    expect(nodes.some(({ differs }) => differs)).toBe(false);
    expect(leadersDiffer).toBe(false);
    // A node without a role is listed, and nothing is said of its role.
    expect(compareClusters([A, silent], 10).nodes[0]).toMatchObject({ differs: false });
  });

  it("limits the nodes, and counts the omitted ones", () => {
    const { nodes, omittedNodes } = compareClusters([A], 2);
    expect([nodes.length, omittedNodes]).toEqual([2, 1]);
  });

  it("can't be of two clusters that share no node", () => {
    expect(hasCommonNodes(A, clusterOf([["x", "leader"]]))).toBe(false);
    expect(hasCommonNodes(A, clusterOf([["n2", "leader"]]))).toBe(true);
    expect(hasCommonNodes(A, EMPTY_CLUSTER)).toBe(true);
  });
});

describe("a difference", () => {
  it("is settling first, lasts, and is over when they agree", () => {
    const other = clusterOf([
      ["n1", "leader"],
      ["n2", "candidate"],
      ["n10", "follower"],
    ]);

    const differences = new OngoingDifferences();
    differences.update(compareClusters([A, other], 10), instant(100));
    expect(differences.onNode("n2", instant(100))).toEqual({ lastedMs: 0, isSettling: true });
    differences.update(compareClusters([A, other], 10), instant(100 + SETTLING_MS));
    const persistent = { lastedMs: SETTLING_MS, isSettling: false };
    expect(differences.onNode("n2", instant(100 + SETTLING_MS))).toEqual(persistent);
    expect(differences.onNode("n1", instant(100 + SETTLING_MS))).toBeUndefined();
    expect(differences.onLeaders(instant(100 + SETTLING_MS))).toBeUndefined();
    differences.update(compareClusters([A, A], 10), instant(900));
    expect(differences.onNode("n2", instant(900))).toBeUndefined();
    differences.update(compareClusters([A, other], 10), instant(1_000));
    expect(differences.onNode("n2", instant(1_000))).toMatchObject({ lastedMs: 0 });

    // A node that is gone is forgotten.
    differences.update(compareClusters([undefined], 10), instant(1_100));
    expect(differences.onNode("n2", instant(1_200))).toBeUndefined();
  });
});
