/** Says how many votes a candidate has, and why it lacks the others, as far as the stream shows. */
import { countOf, groupBy, plural } from "../../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isUnreachable,
  leadersOf,
  majorityOf,
} from "../../../stream/cluster/index.ts";
import { habitsOf, positionOf } from "../../../stream/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { VoteCount } from "./live-votes.ts";
import { PFSD_FOLLOWERS, PFSD_LEADERS, explainRefusal } from "./refusals.ts";
import { listNames } from "./step-text.ts";
import { isVoter } from "./tally.ts";

/** What keeps some voters from voting for the candidate. */
interface Hindrance {
  readonly voters: readonly string[];
  readonly sentence: string;
}

const IGNORED = "Unlike in Figure 2, etcd ignores a candidate while it hears from a leader.";

/** "b has 2 votes of the 3 it needs." */
export function describeCount(
  { campaign, tally }: VoteCount,
  { counts }: Cluster,
  nameOf: NameOfUuid,
): string {
  const votes = countOf(tally.granted, campaign.isPreVote ? "pre-vote" : "vote");
  return `${nameOf(campaign.node)} has ${votes} of the ${majorityOf(counts)} it needs.`;
}

/**
 * The reason that costs the most votes. Too few voters in reach outweigh whatever those answer.
 * The voters that are `apart`, on another side of a split, are not expected to answer.
 */
export function explainCount(
  count: VoteCount,
  cluster: Cluster,
  apart: readonly string[],
  nameOf: NameOfUuid,
): string {
  const { counts } = cluster;
  const unreached = unreachedBy(count.campaign, cluster).map(({ uuid }) => uuid);
  if (counts.voters - unreached.length < majorityOf(counts))
    return `It has no answer from ${listNames(unreached, nameOf)}.`;
  const silent = count.tally.ballots
    .filter(
      ({ voter, vote }) =>
        vote === undefined && !unreached.includes(voter) && !apart.includes(voter),
    )
    .map(({ voter }) => voter);
  const all = [...refusalsOf(count, cluster, nameOf), silenceOf(silent, count, cluster, nameOf)];
  const [worst] = all.toSorted((a, b) => b.voters.length - a.voters.length);
  return worst !== undefined && worst.voters.length > 0 ? worst.sentence : "";
}

function refusalsOf(
  { campaign, tally }: VoteCount,
  { nodes, origin }: Cluster,
  nameOf: NameOfUuid,
): readonly Hindrance[] {
  const reasonOf = (voter: string): string => {
    const answer = campaign.answers.findLast(({ reply }) => reply.source === voter);
    if (answer === undefined) return "";
    const { role, raft = {} } = nodes.get(voter) ?? {};
    const isWaiting = (answer.reply.term ?? Infinity) < (campaign.term ?? 0);
    if (isWaiting && habitsOf(origin).votesOnlyAsCandidate)
      return role === "leader" ? PFSD_LEADERS : PFSD_FOLLOWERS;
    const chosen = raft.votedFor || (role === "candidate" ? voter : undefined);
    const votedFor = raft.term === campaign.term ? chosen : undefined;
    const log = positionOf(raft.lastLogIndex, raft.lastLogTerm);
    return explainRefusal(answer, campaign, { votedFor, log }, nameOf);
  };
  const refusers = tally.ballots.filter(({ vote }) => vote === "refused").map(({ voter }) => voter);
  return [...groupBy(refusers, reasonOf)].map(([reason, voters]) => {
    if (reason === PFSD_FOLLOWERS || reason === PFSD_LEADERS) return { voters, sentence: reason };
    const why = reason && `, as ${plural(voters.length, "it", "each")} ${reason}`;
    return { voters, sentence: `${listNames(voters, nameOf)} refused${why}.` };
  });
}

function silenceOf(
  voters: readonly string[],
  { campaign }: VoteCount,
  cluster: Cluster,
  nameOf: NameOfUuid,
): Hindrance {
  const ledTerms = new Set(leadersOf(cluster).map(({ raft }) => raft?.term));
  const loyal = voters.filter((voter) => {
    const term = cluster.nodes.get(voter)?.raft?.term ?? Infinity;
    const wasAsked = campaign.rounds.some((round) => round.has(voter));
    return wasAsked && term < (campaign.term ?? 0) && ledTerms.has(term);
  });
  if (loyal.length > 0 && habitsOf(cluster.origin).ignoresCandidatesWhileLed)
    return { voters: loyal, sentence: IGNORED };
  return { voters, sentence: `It has no answer from ${listNames(voters, nameOf)}.` };
}

/** The voters without an answer that are down or unreachable, or whose request or reply was lost. */
function unreachedBy(
  { node, rounds, answers }: Campaign,
  { nodes }: Cluster,
): readonly ClusterNode[] {
  const replies = answers.map(({ reply }) => reply);
  const sent = new Set(replies.map(({ source }) => source));
  const arrived = new Set(replies.filter(({ isLost }) => !isLost).map(({ source }) => source));
  return [...nodes.values()].filter((voter) => {
    const { uuid, isInactive } = voter;
    if (uuid === node || !isVoter(voter) || arrived.has(uuid)) return false;
    const request = rounds.findLast((round) => round.has(uuid))?.get(uuid);
    return isInactive || isUnreachable(voter) || sent.has(uuid) || request?.isLost === true;
  });
}
