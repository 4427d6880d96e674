/** Finds the stances of the instant in view. */
import { storedValueOf } from "#viewer/core/clients/index.ts";
import type { Cluster, ClusterNode } from "#viewer/core/cluster/index.ts";
import type { CastVote, Stances, VoteTally } from "#viewer/core/picture/overlays/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { Reading } from "./read-campaigns.ts";
import type { ChangeRecord, MessageRecord } from "./read-election.ts";
import { findRefused, findRivals, findVotes } from "./stances.ts";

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

  // A vote for a loser stays beside those for the winner of its round.
  const running = new Set(
    watched.flatMap(({ campaign, isBeaten }) =>
      isBeaten ? [] : [campaign, ...findRivals(campaign, campaigns)],
    ),
  );
  const isInView = (campaign: Campaign): boolean =>
    (campaign.term !== undefined && terms.has(campaign.term)) || running.has(campaign);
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
