/** What the summary and a screen reader say of the votes of a leader that has just won. */
import { compareNames } from "#viewer/core/base/index.ts";
import { isLearner, majorityOf } from "#viewer/core/cluster/index.ts";
import { losersText, namesText } from "#workbench/core/history/detect/incidents/index.ts";
import { findStancesOfStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { type AppState, stepInView } from "../store/index.ts";
import { votesInView } from "../store/votes-in-view.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { summaryText as text } from "./summary.text.ts";

/** Such as “with 3 of 5 votes”, while the graph shows them. It is empty unless they are a majority. */
export function describeMajority(state: AppState, winner: string): string {
  const { tallies, winners } = votesInView(state);
  if (!winners.includes(winner)) return "";

  const tally = tallies.find(({ candidate }) => candidate === winner);
  if (tally) return tally.fraction ? text.withVotes(tally.granted, tally.ballots.length) : "";

  // Without replies that state a vote, the members' own reports count.
  const { nodes, counts } = state.cluster;
  const term = nodes.get(winner)?.raft?.term;
  const { length } = [...nodes.values()].filter(
    (node) => node.raft?.votedFor === winner && node.raft.term === term && !isLearner(node),
  );
  const isMajority = term !== undefined && counts.listed > 0 && length >= majorityOf(counts);
  return isMajority ? text.withVotes(length, counts.voters) : "";
}

/** Such as “d lost, with the vote of e.”, while the graph shows the winner's votes. */
export function describeLosers(state: AppState, winner: string): string {
  const { stances, rivals } = votesInView(state);
  const nameOf = (uuid: string): string => shortLabel(state.cluster, uuid);
  return losersText(rivals.get(winner) ?? [], stances.votes, nameOf);
}

/** Such as “c and d voted for b.” It is empty unless a leader has just won, or wins in the step. */
export function describeVoters(state: AppState): string {
  const step = stepInView(state);
  const winner = step
    ? step.changes.find(({ status }) => status === "leader")?.node
    : votesInView(state).winners.at(-1);
  const { votes } = step ? findStancesOfStep(step) : votesInView(state).stances;
  const names = votes
    .filter(({ candidate }) => candidate === winner)
    .map(({ voter }) => shortLabel(state.cluster, voter));
  if (winner === undefined || names.length === 0) return "";
  return text.votedFor(namesText(names.toSorted(compareNames)), shortLabel(state.cluster, winner));
}
