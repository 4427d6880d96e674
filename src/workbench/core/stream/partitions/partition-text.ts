/** Says in words how a cluster has split, and no more than the evidence shows. */
import {
  type ClusterNode,
  type KnownNodes,
  isIsolated,
  isLeading,
  isLearner,
  majorityOf,
  nameOf,
  isLinkCut,
} from "#viewer/core/cluster/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";

/** The leader on a side without a majority, and the one on the side that has it. */
export interface PartitionLeaders {
  readonly minorityLeader: ClusterNode | undefined;
  readonly working: ClusterNode | undefined;
}

export function partitionLeaders({ sides }: Partition, cluster: KnownNodes): PartitionLeaders {
  const leaderOf = (wanted: "majority" | "minority"): ClusterNode | undefined =>
    sides
      .flatMap(({ members, share }) => (share === wanted ? members : []))
      .flatMap((uuid) => cluster.nodes.get(uuid) ?? [])
      .find(isLeading);

  const minorityLeader = leaderOf("minority");
  const working = leaderOf("majority");

  // The majority's leader can't commit either if its term is the older one: a majority has voted in
  // the newer term, so every majority has a member that refuses it.
  const isReplaced = (working?.raft?.term ?? Infinity) < (minorityLeader?.raft?.term ?? 0);
  const canCommit = working !== undefined && !isReplaced && reachesMajority(working, cluster);
  return { minorityLeader, working: canCommit ? working : undefined };
}

/** A side's majority is of no use to a leader whose own links to it are cut. */
function reachesMajority(leader: ClusterNode, cluster: KnownNodes): boolean {
  const reached = [...cluster.nodes.values()].filter(
    (node) => !node.isInactive && !isLearner(node) && !isLinkCut(cluster, leader.uuid, node.uuid),
  );
  return !isIsolated(leader) && reached.length >= majorityOf(cluster.counts);
}

/** Says who can commit, while a leader is on a side without a majority. Otherwise it is empty. */
export function commitText(partition: Partition, cluster: KnownNodes): string {
  const { minorityLeader, working } = partitionLeaders(partition, cluster);
  if (minorityLeader === undefined) return "";
  return working
    ? `Only ${nameOf(working)} can commit.`
    : `${nameOf(minorityLeader)} can't commit.`;
}
