import { expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant, requireValue } from "#viewer/core/base/index.ts";
import { type ClusterNode, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { withNewTerms } from "./read-election.ts";

function nodeOf(report: string): ClusterNode {
  const { nodes } = reduce(EMPTY_CLUSTER, { type: "state", nodes: reportsOf(report) }, START);
  return requireValue(nodes.get("a"), "a is listed");
}

it.each([
  [5, [2]],
  [300, [1, 2]],
])("a candidate whose new term is reported %i ms after its role stood in %j", (laterMs, terms) => {
  const early = nodeOf("a:candidate:1");
  const changes = withNewTerms([
    { record: 0, at: START, node: "a", before: nodeOf("a:follower:1"), after: early },
    { record: 1, at: instant(laterMs), node: "a", before: early, after: nodeOf("a:candidate:2") },
  ]);
  expect(changes.map(({ after }) => after?.raft?.term)).toEqual(terms);
});
