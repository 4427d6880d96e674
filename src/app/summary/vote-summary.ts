/** The summary's sentences about an election that nobody has won yet. */
import { describeCount, explainCount } from "../../core/history/tell/election-replay/index.ts";
import type { Situation } from "../../core/stream/analysis/index.ts";
import { isIsolated, majorityOf } from "../../core/stream/cluster/index.ts";
import { LATE_REPORT_MS } from "../../core/stream/protocol/index.ts";
import type { AppState } from "../store/index.ts";
import { votesInView } from "../store/votes-in-view.ts";
import { shortLabel } from "../ui/controls/index.ts";
import type { SummarySentence } from "./summary.text.ts";

/**
 * Gives the count of the candidate with the best chance, and why it lacks the other votes. Undefined
 * if the votes are unknown, or a split's majority has its leader.
 */
export function describeVotes(
  state: AppState,
  { cluster, claimants, leaders, split, kind, at }: Situation,
): SummarySentence | undefined {
  if (split?.working) return undefined;
  const nameOf = (uuid: string): string => shortLabel(cluster, uuid);
  const isInMinority = (uuid: string): boolean => {
    const node = cluster.nodes.get(uuid);
    const side = split?.sides.find(({ members }) => members.includes(uuid));
    return side?.standing === "minority" || (node !== undefined && isIsolated(node));
  };
  const ledTerm = Math.max(0, ...claimants.map(({ raft }) => raft?.term ?? Infinity));
  const [best] = votesInView(state)
    .counts.filter(({ tally: { term = 0, fraction } }) => fraction !== undefined && term > ledTerm)
    .toSorted(
      ({ tally: a }, { tally: b }) =>
        Number(isInMinority(a.candidate)) - Number(isInMinority(b.candidate)) ||
        (b.term ?? 0) - (a.term ?? 0) ||
        b.granted - a.granted,
    );
  if (best === undefined || best.tally.granted >= majorityOf(cluster.counts)) return undefined;
  const { candidate, ballots } = best.tally;
  const lead = describeCount(best, cluster, nameOf);
  const areArriving = at - best.campaign.first.at < LATE_REPORT_MS;
  const count = { lead, rest: "", votes: { count: lead, areArriving } };
  // The sentence before it already tells of the split.
  if (kind !== "no-majority" && isInMinority(candidate)) return count;
  // A new candidate's answers may still be on their way.
  const isNew = at - (cluster.nodes.get(candidate)?.changedAt ?? 0) < LATE_REPORT_MS;
  if (isNew && ballots.every(({ vote }) => vote !== "refused"))
    return leaders.length > 0 ? undefined : count;
  const apart = split?.sides.flatMap(({ members }) => (members.includes(candidate) ? [] : members));
  return { ...count, rest: explainCount(best, cluster, apart ?? [], nameOf) };
}
