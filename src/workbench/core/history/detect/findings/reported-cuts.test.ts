/** What follows from reported cuts is kept, but only while the cuts and the nodes stay the same. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import type { NodeReport } from "#viewer/core/protocol/index.ts";
import { cutNetworkOf } from "../../../stream/partitions/index.ts";
import { ReportedCuts } from "./reported-cuts.ts";

const AT = instant(0);

/** The leader `a` and its followers `b` and `c`, of which one is cut off. */
function cutOff(apart: string, before = EMPTY_CLUSTER): Cluster {
  const uuids = ["a", "b", "c"];
  const nodes = uuids.map((uuid) => ({ uuid, state: uuid === "a" ? "leader" : "follower" }));
  const others = uuids.filter((uuid) => uuid !== apart);
  const cuts = others.flatMap((uuid) => [
    { from: apart, to: uuid },
    { from: uuid, to: apart },
  ]);
  return reduce(before, { type: "state", nodes, origin: { kind: "pfsd", cuts } }, AT);
}

const changed = (cluster: Cluster, action: "update" | "delete", node: NodeReport): Cluster =>
  reduce(cluster, { type: "nodechange", action, node }, AT);

it("works out the sides again when the members or the cuts change", () => {
  const cluster = cutOff("a");
  expect(cutNetworkOf(cluster).sides).toEqual([["a"], ["b", "c"]]);
  expect(cutNetworkOf({ ...cluster })).toBe(cutNetworkOf(cluster));
  expect(cutNetworkOf(changed(cluster, "delete", { uuid: "c" })).sides).toEqual([["a"], ["b"]]);
  expect(cutNetworkOf(cutOff("b", cluster)).sides).toEqual([["b"], ["a", "c"]]);
});

it("works out the findings again when a role, a name or the cuts change", () => {
  const detector = new ReportedCuts();
  const split = cutOff("a");
  const elected = changed(split, "update", { uuid: "b", state: "leader" });
  const renamed = changed(elected, "update", { uuid: "b", commonName: "bee" });
  const moved = { ...renamed, cuts: cutOff("c").cuts };

  const told = [split, elected, renamed, moved].map((cluster, index) => {
    detector.scan({ cluster, at: instant(index * 10_000), isLeftToSource: false });
    const { members, remark } = detector.findings.at(-1) ?? {};
    return [members, remark];
  });

  expect(told).toEqual([
    [["a"], "a can't commit."],
    [["a"], "Only b can commit."],
    [["a"], "Only bee can commit."],
    [["c"], undefined],
  ]);
});
