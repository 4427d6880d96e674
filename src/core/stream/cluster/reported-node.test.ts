import { expect, it } from "vitest";
import { instant } from "../../base/index.ts";
import { parseNodeState } from "../protocol/index.ts";
import { EMPTY_CLUSTER, reduce } from "./index.ts";

/** The term that is known after these reports; `follower 3`: with its term. */
function termAfter(...reports: readonly string[]): number | undefined {
  let cluster = EMPTY_CLUSTER;
  for (const [index, report] of reports.entries()) {
    const [state = "", term] = report.split(" ");
    expect(parseNodeState(state).isUnknown).toBe(false);
    const raft = term === undefined ? {} : { raft: { term: Number(term), commitIndex: 7 } };
    const node = { uuid: "a", state, ...raft };
    cluster = reduce(cluster, { type: "nodechange", action: "update", node }, instant(index));
  }

  const raft = cluster.nodes.get("a")?.raft;
  expect(raft?.commitIndex).toBe(7);
  return raft?.term;
}

it.each([
  [["follower 3", "candidate"], undefined],
  [["follower 3", "leader"], undefined],
  [["follower 3", "candidate 4"], 4],
  [["follower 3", "candidate", "candidate 4", "leader"], 4],
  [["leader 3", "inactive"], 3],
  [["leader 3", "follower"], 3],
])("a node's term, after it was %j, is %s", (reports, term) => {
  expect(termAfter(...reports)).toBe(term);
});

it.each([
  ["inactive|starting", 0],
  ["inactive", 1],
  ["inactive|frozen", 1],
])("a node that runs after it was %s counts as %i possible leaders", (before, mayLead) => {
  let cluster = EMPTY_CLUSTER;
  for (const [index, state] of [before, "running"].entries()) {
    const node = { uuid: "a", state };
    cluster = reduce(cluster, { type: "nodechange", action: "update", node }, instant(index));
  }
  expect(cluster.counts.mayLead).toBe(mayLead);
});
