/** Finds the stances of the instant in view, and who was the first to ask for votes. */
import { storedValueOf } from "#viewer/core/clients/index.ts";
import { type Cluster, type ClusterNode, isUnreachable } from "#viewer/core/cluster/index.ts";
import type { CastVote, Stances, VoteTally } from "#viewer/core/picture/overlays/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { Reading } from "./read-campaigns.ts";
import type { ChangeRecord, MessageRecord } from "./read-election.ts";
import { findRefused, findVotes } from "./stances.ts";

/**
 * `contenders` are the candidates and the new leaders. `sent` are votes that have left their voters,
 * but are not in the reading yet.
 */
export function findLiveStances(
  cluster: Cluster,
  contenders: readonly ClusterNode[],
  { watched, campaigns, changes }: Reading,
  tallies: readonly VoteTally[],
  sent: readonly MessageRecord[],
): Stances {
  const standing = contenders.filter(({ role }) => role !== "pre-candidate");
  const terms = new Set(standing.map(({ raft }) => raft?.term));

  // A vote for a loser stays beside those for the winner of its term.
  const isInView = (campaign: Campaign): boolean =>
    (campaign.term !== undefined && terms.has(campaign.term)) ||
    watched.some((each) => each.campaign === campaign && !each.isBeaten);
  const replies = [
    ...campaigns
      .filter(({ isPreVote }) => !isPreVote)
      .flatMap((campaign) =>
        campaign.answers.map(({ reply }) => ({
          ...reply,
          term: campaign.term,
          isShown: isInView(campaign),
        })),
      )
      .toSorted((a, b) => a.record - b.record),
    ...sent.map((reply) => {
      const candidate = standing.find(({ uuid }) => uuid === reply.target);
      return { ...reply, term: reply.term ?? candidate?.raft?.term, isShown: !!candidate };
    }),
  ].filter(({ vote, isPreVote }) => vote === "granted" && !isPreVote);

  // Each grant replaces its voter's earlier one, even if it goes to a campaign that is not in view.
  const latest = new Map(replies.map((reply) => [reply.source, reply]));
  const grants = [...latest.values()].flatMap(({ source, target, term, isShown }) =>
    isShown ? { voter: source, candidate: target, term } : [],
  );

  const beaten = watched.flatMap(({ campaign: { node }, isBeaten }) =>
    isBeaten && cluster.nodes.get(node)?.role === "candidate" ? node : [],
  );
  const votes = findVotes(cluster, grants, terms).map((vote) => withValue(vote, cluster, changes));

  return { votes, out: [...beaten, ...findRefused(cluster, tallies)] };
}

/** Compares the voter's value with the one that it had when it entered its term. */
function withValue(vote: CastVote, { nodes }: Cluster, changes: readonly ChangeRecord[]): CastVote {
  const voter = nodes.get(vote.voter);
  const then = changes.find(
    ({ node, after }) => node === vote.voter && after?.raft?.term === voter?.raft?.term,
  )?.before;
  const hasNewValue = voter && then && storedValueOf(voter) !== storedValueOf(then);
  return hasNewValue ? { ...vote, hasNewValue } : vote;
}

/**
 * Whether the campaign is known to be the first of its term. Only a stream that shows the role and
 * the term of every running member can tell, and only if nobody else was seen to stand in it.
 */
export function isFirstInTerm(
  { node, term, isPreVote }: Campaign,
  { nodes, origin }: Cluster,
  { campaigns, changes }: Reading,
): boolean {
  if (term === undefined || isPreVote || origin?.witnesses !== undefined) return false;
  if (![...nodes.values()].every(isInFullView)) return false;

  // A member that has gone on to a later term may have stood in this one long ago.
  const reports = [...nodes.values(), ...changes.flatMap(({ before }) => before ?? [])];
  const mayHaveStood = ({ uuid, role, raft: { term: own = 0 } = {} }: ClusterNode): boolean =>
    uuid !== node && (own > term || (own === term && role === "candidate"));
  const hasRival =
    reports.some(mayHaveStood) ||
    campaigns.some((its) => its.node !== node && its.term === term && !its.isPreVote);
  return !hasRival;
}

/** A member that one daemon lists as inactive may well be running. */
function isInFullView(node: ClusterNode): boolean {
  if (node.view !== undefined || node.isStale || isUnreachable(node)) return false;
  const isKnown = node.role !== "unknown" && node.hearsay === undefined;
  return node.isInactive || (isKnown && node.raft?.term !== undefined);
}
