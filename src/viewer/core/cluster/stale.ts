/**
 * After a reconnect, a node is *stale* until it is reported again: it is drawn, but proves nothing.
 */
import { type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { withoutDoubt } from "./unreported-leader.ts";
import { countVoters } from "./voter-counts.ts";

/** Marks all nodes as stale: on a new connection nothing has been reported yet. */
export function markStale(cluster: Cluster): Cluster {
  if (cluster === EMPTY_CLUSTER) return cluster;
  const nodes = new Map<string, ClusterNode>();
  for (const [uuid, node] of cluster.nodes) {
    nodes.set(uuid, { ...withoutDoubt(node), isStale: true });
  }

  const counts = countVoters(nodes.values());
  const { nextOrder, cuts, voterChange } = cluster;

  return {
    nodes,
    isDescribed: false,
    nextOrder,
    counts,
    ...(cuts && { cuts }),
    ...(voterChange && { voterChange }),
  };
}

/** The cluster as it was before the connection was lost, which made its nodes stale. */
export function lastKnownCluster(cluster: Cluster): Cluster {
  if (![...cluster.nodes.values()].some(({ isStale }) => isStale)) return cluster;
  const nodes = new Map<string, ClusterNode>();
  for (const [uuid, node] of cluster.nodes) nodes.set(uuid, { ...node, isStale: false });
  return { ...cluster, nodes, counts: countVoters(nodes.values()) };
}
