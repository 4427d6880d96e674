/** Counts a candidate's votes, for slow motion and for the live picture. */
import { countOf } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isLearner,
  majorityOf,
  mayLackVoterChange,
  isMember,
} from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { Campaign } from "./campaigns.ts";
import { knowsOfJoin } from "./known-join.ts";
import type { StepMessage, VoteOutcome, VoteTally } from "#viewer/core/picture/overlays/index.ts";

/** Notes the answer of a reply that arrives. A vote that was granted stays so. */
export function addBallot(
  ballots: Map<string, VoteOutcome>,
  { source, vote, isLost }: StepMessage,
): void {
  if (vote !== undefined && !isLost && ballots.get(source) !== "granted") ballots.set(source, vote);
}

/**
 * Whether the answers may belong to several elections, and so must not be added up. Without a term,
 * that shows when a voter changes its answer.
 */
export function mayMixElections({ term, answers }: Campaign): boolean {
  if (term !== undefined) return false;
  const refusals = answers.filter(({ reply }) => reply.vote === "refused");
  const refusers = new Set(refusals.map(({ reply }) => reply.source));
  return answers.some(({ reply }) => reply.vote === "granted" && refusers.has(reply.source));
}

/** A candidate's vote for itself, which no message shows. */
export function ownBallot({ node, skipsOwnVote }: Campaign): Map<string, VoteOutcome> {
  return new Map(skipsOwnVote ? [] : [[node, "granted"]]);
}

/**
 * Counts a campaign's votes so far, beginning with the candidate's own. There is a total only if
 * the voters are known.
 */
export function tallyOf(
  campaign: Campaign,
  ballots: Iterable<readonly [string, VoteOutcome]>,
  cluster: Cluster,
  eventLog: EventLog,
  hasWon: boolean,
): VoteTally {
  const { node: candidate, term, isPreVote } = campaign;
  const { nodes, counts } = cluster;
  const voters = [...nodes.values()].filter(isVoter).map(({ uuid }) => uuid);
  const isWhole = counts.listed > 0 && !hasOtherVoters(campaign, voters, cluster, eventLog);
  const votes = ownBallot(campaign);
  for (const [voter, vote] of ballots) votes.set(voter, vote);
  const answered = [...votes]
    .filter(([voter]) => !isWhole || isVoter(nodes.get(voter)))
    .map(([voter, vote]) => ({ voter, vote }));
  const granted = answered.filter(({ vote }) => vote === "granted").length;
  const noun = isPreVote ? "pre-vote" : "vote";
  const about = { candidate, term, granted, ...(isPreVote && { isPreVote }) };
  if (!isWhole) return { ...about, ballots: answered, text: `${countOf(granted, noun)} seen` };

  // If the winner seems to lack a majority, the source has missed some of its votes.
  const isPart = hasWon && granted < majorityOf(counts);
  const silent = voters.filter((voter) => !votes.has(voter)).map((voter) => ({ voter }));

  return {
    ...about,
    ballots: [...answered, ...silent],
    text: `${granted} of ${countOf(voters.length, noun)}${isPart ? " seen" : ""}`,
    ...(!isPart && { fraction: `${granted}/${voters.length}` }),
  };
}

/**
 * Whether the candidate may have missed a change of members, and so count other voters than we do.
 * Only a simulation reports every request. Elsewhere the only sign is an unasked newcomer, of whom
 * the candidate may not have learnt.
 */
function hasOtherVoters(
  campaign: Campaign,
  voters: readonly string[],
  cluster: Cluster,
  eventLog: EventLog,
): boolean {
  const { node, first, rounds, answers } = campaign;
  const { nodes, origin, voterChange } = cluster;
  const candidate = nodes.get(node);
  const knowsOfChange = voterChange?.reporter === node && voterChange.at <= first.at;
  if (candidate && !knowsOfChange && mayLackVoterChange(candidate, cluster)) return true;

  const counted = new Set([node, ...(rounds[0]?.keys() ?? [])]);
  if ([...counted].some((uuid) => isOutsider(nodes.get(uuid)))) return true;

  // Without its requests, any change since the campaign began may have been missed.
  if (rounds.length === 0) return voterChange !== undefined && voterChange.at > first.at;
  if (originTraits(origin).isSimulation) {
    return counted.size !== voters.length || voters.some((uuid) => !counted.has(uuid));
  }

  const newcomer = voters.find((uuid) => uuid === voterChange?.uuid);
  if (!voterChange || newcomer === undefined || nodes.get(newcomer)?.isInactive) return false;
  if (counted.has(newcomer) || answers.some(({ reply }) => reply.source === newcomer)) return false;

  return !knowsOfChange && !knowsOfJoin(campaign, eventLog, newcomer, voterChange.at);
}

function isOutsider(node: ClusterNode | undefined): boolean {
  return !isKnown(node) || node.otherWords.includes("no member");
}

export function isVoter(node: ClusterNode | undefined): boolean {
  return isKnown(node) && !isLearner(node);
}

function isKnown(node: ClusterNode | undefined): node is ClusterNode {
  return node !== undefined && isMember(node);
}
