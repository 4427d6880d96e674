/** The sentence about a split is as certain as the problem that reports it. */
import { expect, test } from "vitest";
import { clusterOf } from "#tests/support/core/layout-fixture.ts";
import { START, requireValue } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { partitionAmong, partitionSentence } from "./index.ts";

const PARTITION = {
  id: "cut",
  kind: "unreachable",
  effect: "risk",
  members: ["c"],
  sides: [["a", "b"], ["c"]],
  from: 0,
  count: 1,
  title: "",
  brief: "",
  label: "",
  sentence: "",
  next: { check: "" },
  evidence: [],
  links: [],
  lastSigns: [],
} as const;

test.each([
  ["proven", "c is cut off from the others."],
  ["probable", "c is probably cut off from the others."],
] as const)("a %s partition reads: %s", (confidence, sentence) => {
  const cluster = clusterOf("a", "b", "c");
  const split = requireValue(partitionAmong([{ ...PARTITION, confidence }], cluster), "a split");
  expect(partitionSentence(split, cluster).rest).toBe(sentence);
});

test.each([
  [24, "Only a can commit."],
  [5, "c can't commit."],
])("with the majority's leader in term %i, and the other in term 23: %s", (term, words) => {
  const nodes = [
    { uuid: "a", state: "leader", raft: { term } },
    { uuid: "b", state: "follower", raft: { term: 23 } },
    { uuid: "c", state: "leader", raft: { term: 23 } },
  ];
  const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, START);
  const split = requireValue(
    partitionAmong([{ ...PARTITION, confidence: "proven" }], cluster),
    "one",
  );
  expect(partitionSentence(split, cluster).rest).toContain(words);
});
