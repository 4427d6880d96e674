/** Says who has voted for whom, and which candidates can no longer win, live and in slow motion. */
import {
  type Cluster,
  type ClusterNode,
  isCandidate,
  majorityOf,
} from "#viewer/core/cluster/index.ts";
import type {
  CastVote,
  ShownStep,
  Stances,
  VoteTally,
} from "#viewer/core/picture/overlays/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { ReplayStep } from "./replay.ts";
import { findRounds } from "./rounds.ts";

/** A vote that a reply has granted. It is no pre-vote. */
interface Grant extends CastVote {
  readonly term?: number | undefined;
}

/**
 * Finds each member's vote in the election in view. A member's own report counts if it is of one of
 * the `terms` in view, and else its last grant does. `grants` are in the order of time.
 */
export function findVotes(
  { nodes }: Cluster,
  grants: readonly Grant[],
  terms: ReadonlySet<number | undefined>,
): readonly CastVote[] {
  return [...nodes.values()].flatMap((node) => {
    const { uuid: voter, role, raft: { term, votedFor = "" } = {} } = node;
    if (node.isInactive || node.isStale || role === "leader") return [];

    const grant = grants.findLast((each) => each.voter === voter);
    const isGrantNewer = (grant?.term ?? 0) > (term ?? Infinity);
    const isReported = term !== undefined && terms.has(term) && nodes.has(votedFor);
    if (isReported && !isGrantNewer && votedFor !== voter) return { voter, candidate: votedFor };

    // A voter that has gone on to a later term, or stands itself, has a new vote.
    const hasMovedOn = (term ?? 0) > (grant?.term ?? Infinity) || isCandidate(node);
    return grant && (isGrantNewer || !hasMovedOn) ? { voter, candidate: grant.candidate } : [];
  });
}

/** The other campaigns that compete for the same votes. */
export function findRivals(own: Campaign, all: readonly Campaign[]): readonly Campaign[] {
  const round = findRounds(all).find((each) => each.includes(own)) ?? [];
  return round.filter(({ node, skipsOwnVote }) => node !== own.node && !skipsOwnVote);
}

/** The voter as its grant shows it. A grant in a later term proves that it follows in that term. */
export function afterGrant(voter: ClusterNode, term: number, votedFor: string): ClusterNode {
  if (voter.isInactive || (voter.raft?.term ?? Infinity) >= term) return voter;
  const role = followsLeader(voter.role) ? voter.role : "follower";
  return { ...voter, role, raft: { ...voter.raft, term, votedFor } };
}

/** The candidates that so many have refused that the others are no majority, even if all came back. */
export function findRefused({ nodes }: Cluster, tallies: readonly VoteTally[]): readonly string[] {
  return tallies.flatMap(({ candidate, ballots, fraction }) => {
    const possible = ballots.filter(({ vote }) => vote !== "refused").length;
    const isLost = fraction !== undefined && possible < majorityOf({ voters: ballots.length });
    return isLost && nodes.get(candidate)?.role === "candidate" ? candidate : [];
  });
}

/**
 * The stances at a step of slow motion. Reports of votes count only at a win without a tally, since
 * a report may be of the election before, or be drawn before the step that tells its vote.
 */
export function findStancesOfStep(step: ShownStep & Pick<ReplayStep, "losingVotes">): Stances {
  const { cluster, tallies, changes, kind, write, losingVotes } = step;
  if (kind === "write" || write !== undefined) return { votes: [], out: [] };
  const { nodes } = cluster;

  const grants = tallies
    .filter(({ isPreVote }) => !isPreVote)
    .toSorted((a, b) => (a.term ?? 0) - (b.term ?? 0))
    .flatMap(({ candidate, term, ballots }) =>
      ballots.flatMap(({ voter, vote }) =>
        vote === "granted" && voter !== candidate ? { voter, candidate, term } : [],
      ),
    );
  const isWin = losingVotes !== undefined;
  const winners = changes.flatMap(({ node, status }) =>
    isWin && status === "leader" && tallies.length === 0 ? (nodes.get(node) ?? []) : [],
  );

  return {
    votes: findVotes(
      cluster,
      [...(losingVotes ?? []), ...grants],
      new Set(winners.map(({ raft }) => raft?.term)),
    ),
    out: findRefused(cluster, tallies),
  };
}
