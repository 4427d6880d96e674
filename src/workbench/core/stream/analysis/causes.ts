/**
 * Finds why a cluster is in trouble, as far as its present state tells.
 *
 * A *claimant* is a node that reports the role of leader, whether or not it can act as one.
 */
import {
  type Cluster,
  type ClusterNode,
  hasMajority,
  isIsolated,
  isUnreachable,
  lastLeaderOf,
  isFromLogs,
} from "#viewer/core/cluster/index.ts";
import type { ClusterState, Problem } from "#viewer/core/protocol/index.ts";
import { causesFirst, worstFirst } from "./problem-order.ts";

/** What became of the last leader, or what tells rival leaders apart. */
export type Cause =
  | {
      readonly type:
        | "down"
        | "unreachable"
        | "silent"
        | "deposed"
        | "cut-off"
        | "cut-off-rival"
        | "older-term";
      readonly node: ClusterNode;
    }
  | { readonly type: "successor-down"; readonly node: ClusterNode }
  | { readonly type: "same-term"; readonly term: number }
  | { readonly type: "rivals" };

/** What became of the last leader, if the members' states show it. */
export function fateOfLeader(
  cluster: Cluster,
  claimants: readonly ClusterNode[],
  isLeaderless: boolean,
): Cause | undefined {
  const absent = lastLeaderOf(cluster);
  if (absent) return { type: isUnreachable(absent) ? "unreachable" : "silent", node: absent };
  if (!isLeaderless) return undefined;

  const cutOff = claimants.find(isIsolated);
  if (cutOff) return { type: "cut-off", node: cutOff };

  const nodes = [...cluster.nodes.values()];
  const deposed = nodes.find(
    ({ inferred: { deposedBy } }) => deposedBy && deposedBy.at === cluster.leaderlessSince,
  );
  if (deposed) return { type: "deposed", node: deposed };

  const node = nodes.find(
    ({ role, isInactive, changedAt }) =>
      role === "leader" && isInactive && changedAt === cluster.leaderlessSince,
  );

  return node && { type: "down", node };
}

/**
 * Finds which of several leaders can't commit. A leader of an older term can't, because a majority
 * knows the newer term.
 */
export function rivalryOf(claimants: readonly ClusterNode[]): Cause {
  const [cutOff, another] = claimants.filter(isIsolated);
  if (cutOff && !another) return { type: "cut-off-rival", node: cutOff };
  const [older] = claimants.toSorted((a, b) => (a.raft?.term ?? -1) - (b.raft?.term ?? -1));
  if (older?.raft?.term === undefined) return { type: "rivals" };
  const { term } = older.raft;
  if (claimants.every(({ raft }) => raft?.term === term)) return { type: "same-term", term };
  return claimants.length === 2 ? { type: "older-term", node: older } : { type: "rivals" };
}

/** Picks the current problems that cause the cluster's state, the most telling first. */
export function causesOf(
  state: ClusterState,
  cluster: Cluster,
  ongoing: readonly Problem[],
): readonly Problem[] {
  const ofEffect = (wanted: Problem["effect"]): readonly Problem[] =>
    causesFirst(ongoing.filter(({ effect }) => effect === wanted));

  // If writes fail although the Raft group that a bridge shows has a majority, the cause is other
  // groups without a leader.
  const isOfOtherGroups =
    state === "no-writes" && !isFromLogs(cluster) && hasMajority(cluster.counts) === "yes";
  const leaderless = isOfOtherGroups ? ofEffect("no-leader") : [];

  // The first of these lists that isn't empty is the answer.
  const choices = [
    state === "unknown" ? ongoing.filter((problem) => saysAllUnreachable(problem, cluster)) : [],
    state === "split" ? ofEffect("split") : [],
    // The reason for a lost majority says more than the loss itself.
    state === "no-writes" ? ofEffect("no-writes").filter(({ kind }) => kind !== "no-majority") : [],
    [...leaderless, ...ofEffect("no-vote")],
  ];

  return choices.find(({ length }) => length > 0) ?? worstFirst(ongoing);
}

/**
 * Whether the problem says that the source reaches no member. Its other problems are then out of
 * date.
 */
export function saysAllUnreachable(
  { kind, effect, members }: Problem,
  { counts }: Cluster,
): boolean {
  return kind === "unreachable" && effect === "risk" && members.length >= counts.members;
}
