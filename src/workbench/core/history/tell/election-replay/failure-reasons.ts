/** Says in a few words why nobody won a round of an election, where the stream shows it. */
import { plural } from "#viewer/core/base/index.ts";
import { majorityOf } from "#viewer/core/cluster/index.ts";
import { habitsOf, originTraits } from "#viewer/core/protocol/index.ts";
import { type Election, isInMinority } from "../../explain/index.ts";
import type { Campaign } from "./campaigns.ts";
import { PFSD_FOLLOWERS } from "./refusals.ts";
import type { ReplayStep } from "./replay.ts";
import type { WordingContext } from "./step-text.ts";

export interface RoundReason extends Pick<ReplayStep, "withoutMajority"> {
  /** A short sentence; empty if the steps so far show no reason. */
  readonly reason: string;
}

/** `withoutMajority` is set if the candidates could not have won, whatever the voters had answered. */
export function explainFailure(term: number, context: WordingContext): RoundReason {
  const shortage = explainShortage(term, context);
  if (shortage === undefined) {
    return { reason: explainObstacle(term, context) ?? explainTallies(term, context) };
  }

  const campaigns = context.state.byTerm.get(term) ?? [];
  const withoutMajority = campaigns.map(({ node, first }) => ({ node, at: first.at }));
  return { reason: shortage, withoutMajority };
}

/** Why no candidate of the term could reach a majority; undefined if one may have. */
function explainShortage(term: number, { state, span }: WordingContext): string | undefined {
  const campaigns = state.byTerm.get(term) ?? [];
  const { counts } = state.cluster;
  const down = state.down.get(term) ?? 0;
  const needed = majorityOf(counts);
  if (counts.listed > 0 && counts.voters - down < needed) {
    return `${down} of ${counts.voters} voters ${plural(down, "was", "were")} down.`;
  }

  if (campaigns.length === 0) return undefined;
  const inReachOf = (campaign: Campaign): string[] => [...(state.inReach.get(campaign) ?? [])];

  const lacksMajority = (
    partition: Election["partitions"][number],
    campaign: Campaign,
  ): boolean => {
    const { node, first, answers } = campaign;
    if (first.at < partition.begin || first.at >= (partition.end ?? Infinity)) return false;
    const { sides } = partition.problem;
    const beyond = new Set(sides.filter((side) => !side.includes(node)).flat());
    // A partition is seen to end a moment after it has healed. An answer that crosses it knows better.
    if (answers.some(({ reply }) => !reply.isLost && beyond.has(reply.source))) return false;

    // The larger side has no majority either, once too many of its members are away.
    const left = inReachOf(campaign).filter((voter) => !beyond.has(voter));
    const isOnSide = sides.flat().includes(node);
    return isInMinority(partition, node) || (counts.listed > 0 && isOnSide && left.length < needed);
  };

  const split = span.partitions.find((each) => campaigns.every((one) => lacksMajority(each, one)));
  if (split?.problem.confidence === "proven") {
    return "The split left no candidate a majority.";
  }

  const { size } = new Set(campaigns.flatMap(inReachOf));
  if (counts.listed === 0 || size >= needed) return undefined;

  return `Only ${size} of ${counts.voters} ${plural(size, "was", "were")} in reach.`;
}

/** What else stood in the candidates' way; undefined if only the votes can say. */
function explainObstacle(term: number, { state, nameOf }: WordingContext): string | undefined {
  const campaigns = state.byTerm.get(term) ?? [];
  const { counts, origin } = state.cluster;
  const needed = majorityOf(counts);
  const isHopeless = ({ answers }: Campaign): boolean =>
    new Set(answers.flatMap(({ reply }) => (reply.isLost ? [] : reply.source))).size + 1 < needed;

  const showsAnswers =
    state.hasVotes &&
    originTraits(origin).isDirect &&
    campaigns.some(({ rounds }) => rounds.length > 0);
  if (counts.listed > 0 && showsAnswers && campaigns.every(isHopeless)) {
    return "Too few were seen to answer.";
  }

  const [only] = campaigns.length === 1 ? campaigns : [];
  if (only && state.ahead.has(only)) return `${nameOf(only.node)}’s log was behind.`;

  if (habitsOf(origin).votesOnlyAsCandidate && state.unjoined.has(term)) return PFSD_FOLLOWERS;
  if (campaigns.some(({ skipsOwnVote }) => skipsOwnVote)) return undefined;
  if (campaigns.length < 2 || (state.hasVotes && state.isLost(term))) return undefined;

  return "Each candidate voted for itself.";
}

function explainTallies(term: number, { state, nameOf }: WordingContext): string {
  const campaigns = state.byTerm.get(term) ?? [];
  const tallies = campaigns.flatMap((campaign) => state.tally(campaign) ?? []);
  const [best] = tallies.toSorted((a, b) => b.granted - a.granted);
  const needed = majorityOf(state.cluster.counts);
  if (best?.fraction === undefined || best.granted >= needed || !state.isLost(term)) return "";
  return tallies.length > 1
    ? "The votes were split."
    : `${nameOf(best.candidate)} did not get ${needed} votes.`;
}
