/**
 * Counts nodes by what is known of them. The page's statements about a cluster follow from these
 * counts: whether anybody leads, whether there is a majority, and how many more voters may fail.
 * Each answer may be `unknown`.
 */
import {
  type ClusterNode,
  isLearner,
  isIsolated,
  isUnreachable,
  isUnasked,
  saysLeaderless,
  isDoubted,
  isMember,
} from "./cluster-node.ts";

export type YesNoUnknown = "yes" | "no" | "unknown";

export interface VoterCounts {
  /**
   * The number of members: described nodes, including learners, and ghosts that take part in
   * replication.
   */
  readonly members: number;
  /** Members that are known to take part, and those known to be down or cut off. */
  readonly membersUp: number;
  readonly membersDown: number;
  /** The corresponding counts for voters, which are all members except learners. */
  readonly voters: number;
  readonly up: number;
  readonly down: number;
  /** Nodes that are reported as leaders, and are neither down nor cut off. */
  readonly leaders: number;
  /** Leaders that were later reported as `unknown`; see `isDoubted`. */
  readonly doubted: number;
  /** Leaders for which the source doesn't know which followers reply. */
  readonly unasked: number;
  /** Voters whose role is unknown: one of them may lead. */
  readonly mayLead: number;
  /** Voters with an `absence`. The next two count those with `isLeftBehind` and `isLastLeader`. */
  readonly absent: number;
  readonly leftBehind: number;
  readonly lastLeaders: number;
  /** Running nodes for which the source reports that the whole cluster has no leader. */
  readonly leaderless: number;
  /** Nodes that appear in events but were never described. */
  readonly ghosts: number;
  /** Nodes in a complete `state` on this connection. If 0, the cluster may have unknown members. */
  readonly listed: number;
  /**
   * 1 if the stream is a single node's view. Then "down" means unreachable from that node, and "no
   * leader" means that it knows of none.
   */
  readonly exporters: number;
}

export const NO_VOTERS: VoterCounts = {
  members: 0,
  membersUp: 0,
  membersDown: 0,
  voters: 0,
  up: 0,
  down: 0,
  leaders: 0,
  doubted: 0,
  unasked: 0,
  mayLead: 0,
  absent: 0,
  leftBehind: 0,
  lastLeaders: 0,
  leaderless: 0,
  ghosts: 0,
  listed: 0,
  exporters: 0,
};

type MutableCounts = { -readonly [K in keyof VoterCounts]: VoterCounts[K] };

/** Adds a node to the counts if `by` is 1, or removes it if `by` is -1. */
export function countNode(counts: MutableCounts, node: ClusterNode, by: 1 | -1): void {
  if (node.isListed && !node.isStale) counts.listed += by;
  if (!node.isDescribed) counts.ghosts += by;
  if (!isMember(node)) return;

  if (isDoubted(node)) counts.doubted += by;
  const takesPart = isTakingPart(node);
  counts.members += by;
  if (takesPart === "yes") counts.membersUp += by;
  if (takesPart === "no") counts.membersDown += by;
  if (isSingleExporter(node)) counts.exporters += by;
  if (takesPart === "yes" && saysLeaderless(node)) counts.leaderless += by;

  // Count leaders before skipping learners: a leader that removes itself has no vote, but leads
  // until that is committed.
  if (takesPart === "yes" && node.role === "leader") {
    counts.leaders += by;
    if (isUnasked(node)) counts.unasked += by;
  }

  if (isLearner(node)) return;
  counts.voters += by;
  if (takesPart === "yes") counts.up += by;

  if (takesPart === "no") {
    counts.down += by;
  } else if ((node.role === "unknown" && node.inferred.takenFor !== "restarted") || node.isStale) {
    counts.mayLead += by;
  }

  countAbsence(counts, node, by);
}

function countAbsence(counts: MutableCounts, { inferred, isStale }: ClusterNode, by: 1 | -1): void {
  const { absence } = inferred;
  if (absence === undefined || isStale) return;
  counts.absent += by;
  if (absence.isLeftBehind) counts.leftBehind += by;
  if (absence.isLastLeader) counts.lastLeaders += by;
}

export function countVoters(nodes: Iterable<ClusterNode>): VoterCounts {
  const counts = { ...NO_VOTERS };
  for (const node of nodes) countNode(counts, node, 1);
  return counts;
}

/**
 * Whether the stream has only this node's view. If `ViewReader` hasn't decided that, it is assumed
 * of a `current` node without Raft facts.
 */
export function isSingleExporter(node: ClusterNode): boolean {
  return node.isExporter && !node.isStale && (node.inferred.view?.isOwn ?? node.raft === undefined);
}

/** Whether the node runs and is connected to the others. */
export function isTakingPart(node: ClusterNode): YesNoUnknown {
  if (!node.isDescribed || node.isStale) return "unknown";
  if (node.isInactive || isIsolated(node)) return "no";
  // An unreachable node is reported as leader only if others follow it, so it must be up.
  if (isUnreachable(node)) return node.role === "leader" ? "yes" : "unknown";
  const runs = node.role !== "unknown" || node.flags.includes("running") || saysLeaderless(node);
  return runs ? "yes" : "unknown";
}

export function majorityOf({ voters }: Pick<VoterCounts, "voters">): number {
  return Math.floor(voters / 2) + 1;
}

export function hasMajority({ voters, up, down, listed }: VoterCounts): YesNoUnknown {
  if (listed === 0) return "unknown";
  if (2 * up > voters) return "yes";
  return 2 * (voters - down) > voters ? "unknown" : "no";
}

/** Whether so many voters are absent that the visible ones have no majority. */
export function seesOnlyMinority(counts: VoterCounts): boolean {
  const { voters, down, absent, listed } = counts;
  return listed > 0 && hasMajority(counts) === "unknown" && 2 * (voters - down - absent) <= voters;
}

/**
 * Whether the voters that are out of sight are enough to elect a leader among themselves. In a
 * single node's view, that includes those which it calls down. Unseen learners count too, since
 * such a leader may have given them a vote.
 */
export function mayHaveUnseenMajority(counts: VoterCounts): boolean {
  if (hasMajority(counts) === "yes") return false;
  const { members, membersUp, membersDown, listed, exporters } = counts;
  const unseen = members - membersUp - (exporters > 0 ? 0 : membersDown);
  return listed === 0 || unseen >= majorityOf(counts);
}

/** Whether it takes every member to elect a leader, as in a cluster of two. */
export function needsEveryMember(counts: VoterCounts): boolean {
  return counts.listed > 0 && counts.members === majorityOf(counts);
}

/** How many more voters may fail; negative without a majority, undefined if it is not known. */
export function tolerableFailures(counts: VoterCounts): number | undefined {
  const { voters, up, down, listed } = counts;
  if (listed === 0 || up + down < voters) return undefined;
  const spare = up - majorityOf(counts);
  // Only the leader knows whose replies arrive, so a positive margin needs its view.
  return spare > 0 && counts.unasked > 0 ? undefined : spare;
}

/** Whether the cluster is known to lack a leader or a majority, although some voter may still run. */
export function isOutOfOrder(counts: VoterCounts): boolean {
  const isLacking = isLeaderless(counts) === "yes" || hasMajority(counts) === "no";
  return isLacking && counts.down < counts.voters;
}

/**
 * Whether nobody leads. A single node that reaches no majority can't tell: the others may have
 * elected a leader.
 */
export function isLeaderless(counts: VoterCounts): YesNoUnknown {
  if (counts.leaders > 0) return "no";
  if (counts.leaderless > 0) return "yes";
  if (counts.listed === 0 || counts.mayLead > counts.leftBehind || counts.voters === 0) {
    return "unknown";
  }
  return counts.exporters > 0 && hasMajority(counts) !== "yes" ? "unknown" : "yes";
}
