/** The summary's sentences about a leader, or the node that reports to us, that has no majority. */
import { absenceClause, type Situation } from "#workbench/core/stream/analysis/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { type SummarySentence, summaryText as text } from "./summary.text.ts";

/**
 * The sentence for a leader that is cut off while no other node leads. It begins with that node,
 * because the graph still draws it as the leader.
 */
export function describeCutOffLeader({
  cluster,
  cutOffLeader: leader,
  viewer,
}: Situation): SummarySentence | undefined {
  if (leader === undefined) return undefined;
  return {
    lead: text.cutOffLeader(shortLabel(cluster, leader.uuid)),
    rest: viewer === undefined ? text.noOtherLeader : text.noOtherLeaderSeen,
  };
}

/**
 * The sentence for a lost quorum, when the one node that reports to us lists so many voters as
 * inactive that the rest are no majority.
 */
export function describeMinority(
  { kind, cluster, minority, claimants }: Situation,
  headline: string,
): SummarySentence | undefined {
  if (kind !== "no-majority" || minority === undefined) return undefined;
  const names = minority.inactive.map(({ uuid }) => shortLabel(cluster, uuid));
  const missing = absenceClause(names, "inactive");
  if (minority.mayBeCutOff) return { lead: `${headline}.`, rest: text.mayBeCutOff(missing) };

  const { counts } = cluster;
  const [leader] = claimants;

  return {
    lead: leader ? text.leadsBut(shortLabel(cluster, leader.uuid), missing) : `${missing}:`,
    rest: text.noMajority(counts.up, counts.voters),
  };
}
