import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { describeSituation, assessSituation } from "#workbench/core/stream/analysis/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { shortLabel, withShortNames } from "./short-names.ts";

function clusterOf(nameOf: (number: number) => string) {
  const nodes = [1, 2, 3].map((number) => ({
    uuid: `${number}`,
    commonName: nameOf(number),
    state: number === 2 ? "leader" : "follower",
  }));
  return reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
}

it("says who leads by the part of the name that differs", () => {
  const cluster = clusterOf((number) => `raft-eu-central-1b-storage-and-ledger-${number}.example`);
  expect(describeSituation(assessSituation(withShortNames(cluster))).headline).toBe(
    "ledger-2 leads",
  );
  expect(shortLabel(cluster, "2")).toBe("ledger-2");
});

it("cuts what is too long for the header", () => {
  const cluster = clusterOf((number) => `${"abc"[number - 1]}-storage-and-ledger-${number}`);
  expect(describeSituation(assessSituation(withShortNames(cluster))).headline).toBe(
    "b-stor…ger-2 leads",
  );
});

it("leaves short names alone, and knows nodes that have left by their uuid", () => {
  const cluster = clusterOf((number) => `node-${number}`);
  expect(describeSituation(assessSituation(withShortNames(cluster))).headline).toBe("node-2 leads");
  expect(shortLabel(cluster, "gone")).toBe("gone");
});
