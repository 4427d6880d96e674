/**
 * Decides whether a member that is frozen or cut off may lead. It can't report its role, but a
 * leader needs a majority, so the reports of the others can rule it out.
 *
 * For example, a leads b and c, and becomes unreachable. It gets an `absence` with `isLastLeader`,
 * and whether anybody leads is unknown. Then b and c become candidates. a can have no majority
 * without them, so it `isLeftBehind`, and the cluster is known to have no leader.
 */
import type { Instant } from "../base/index.ts";
import { followsLeader } from "../protocol/index.ts";
import {
  type MemberAbsence,
  type ClusterNode,
  isCandidate,
  isDoubted,
  isLeading,
  isLearner,
  isUnreachable,
  withInferred,
} from "./cluster-node.ts";
import { type Cluster, JUDGED_NODES_LIMIT } from "./cluster.ts";
import { withoutRole } from "./unreported-leader.ts";
import {
  hasMajority,
  isTakingPart,
  majorityOf,
  mayHaveUnseenMajority,
  seesOnlyMinority,
} from "./voter-counts.ts";

type CountedNodes = Pick<Cluster, "nodes" | "counts">;

const NONE: readonly ClusterNode[] = [];

/**
 * Returns the node's absence after a report, or undefined if it is not absent. A new one begins at
 * `since`.
 */
export function absenceAfter(
  before: ClusterNode,
  after: ClusterNode,
  since: Instant,
): MemberAbsence | undefined {
  if (after.role !== "unknown" || after.isStale || isLearner(after)) return undefined;
  if (isTakingPart(after) === "no") return undefined;
  if (!before.isStale && (before.inferred.absence !== undefined || isUnreachable(before))) {
    return before.inferred.absence;
  }
  if (!isUnreachable(after) && !after.flags.includes("silent")) return undefined;
  return { since, isLastLeader: isLeading(before), isLeftBehind: false };
}

/** The absent leader that has no successor yet. */
export function lastLeaderOf({ nodes, counts }: CountedNodes): ClusterNode | undefined {
  if (counts.lastLeaders === 0 || nodes.size > JUDGED_NODES_LIMIT) return undefined;
  return [...nodes.values()].find(
    ({ inferred, isStale }) => !isStale && inferred.absence?.isLastLeader,
  );
}

/** Re-evaluates the absent nodes, and returns updated copies of those that changed. */
export function reviewAbsences(cluster: CountedNodes, at: Instant): readonly ClusterNode[] {
  const { nodes, counts } = cluster;
  const { absent, leftBehind, lastLeaders, leaders, doubted } = counts;
  if (absent + doubted === 0 || nodes.size > JUDGED_NODES_LIMIT) return NONE;

  // The visible voters can rule a leader out only if it would need one of them.
  if (hasMajority(counts) === "no" || mayHaveUnseenMajority(counts)) {
    const isOver = hasMajority(counts) === "no" || seesOnlyMinority(counts) || leaders > doubted;
    if (leftBehind === 0 && !(isOver && lastLeaders > 0)) return NONE;
    return changeAbsences(cluster, { isLeftBehind: false, ...(isOver && { isLastLeader: false }) });
  }

  // A visible node leads, so the absent leader has a successor.
  if (leaders > doubted) {
    const isFollowed = leftBehind < absent && isLeaderFollowed(cluster);
    if (!isFollowed && lastLeaders === 0) return NONE;
    return changeAbsences(cluster, {
      isLastLeader: false,
      ...(isFollowed && { isLeftBehind: true }),
    });
  }

  // No visible node is known to lead. An election among enough voters rules out the absent ones
  // too.
  if ((leftBehind === absent && doubted === 0) || !isMajorityElecting(cluster)) return NONE;
  const absence = { since: at, isLastLeader: true, isLeftBehind: true };
  const deposed = [...nodes.values()]
    .filter(isDoubted)
    .map((node) => withInferred(withoutRole(node, at), { absence }));

  return [...changeAbsences(cluster, { isLeftBehind: true }), ...deposed];
}

function changeAbsences({ nodes }: CountedNodes, change: Partial<MemberAbsence>): ClusterNode[] {
  return [...nodes.values()].flatMap((node) =>
    node.inferred.absence === undefined || node.isStale
      ? []
      : withInferred(node, { absence: { ...node.inferred.absence, ...change } }),
  );
}

/**
 * Whether no follower has a newer term than the present leader. After a partition, members may come
 * back with the newer term of a leader that is still absent.
 */
function isLeaderFollowed({ nodes }: CountedNodes): boolean {
  const present = [...nodes.values()].filter((node) => isTakingPart(node) === "yes");
  const term = Math.max(...present.filter(isLeading).map(({ raft }) => raft?.term ?? Infinity));
  return present.every(({ role, raft }) => !followsLeader(role) || (raft?.term ?? 0) <= term);
}

/** Whether enough voters are candidates, or in a candidate's term, to rule out any leader. */
function isMajorityElecting({ nodes, counts }: CountedNodes): boolean {
  const voters = [...nodes.values()].filter((node) => node.isDescribed && !isLearner(node));
  const isAway = (node: ClusterNode | undefined): boolean =>
    node !== undefined && (node.inferred.absence !== undefined || isDoubted(node));
  const oldTerm = Math.max(0, ...voters.filter(isAway).map(({ raft }) => raft?.term ?? Infinity));
  const present = voters.filter((node) => isTakingPart(node) === "yes" && !isAway(node));
  const terms = new Set(
    present.flatMap(({ role, raft }) => (role === "candidate" ? raft?.term : [])),
  );

  const electing = present.filter((node) => {
    const { term = 0, votedFor = "" } = node.raft ?? {};
    return isCandidate(node) || (term > oldTerm && terms.has(term) && !isAway(nodes.get(votedFor)));
  });

  return counts.voters - counts.down - electing.length < majorityOf(counts);
}
