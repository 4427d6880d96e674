/**
 * Encodes a cluster as one frame, for viewers who join late and recordings that start mid-stream.
 */
import { type NodeReport, type Origin, type StateMessage, encode } from "../protocol/index.ts";
import type { Cluster } from "./cluster.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { nodeStateText } from "./node-state-text.ts";
import { copyFields } from "./reported-node.ts";

type KnownCluster = Pick<Cluster, "nodes" | "counts"> & { readonly origin?: Origin | undefined };

/**
 * Encodes the cluster as a `state` frame. `origin` is used if the stream has none, and `carried`
 * adds the ongoing problems.
 */
export function snapshotFrame(
  cluster: KnownCluster,
  origin?: Origin,
  carried?: Pick<StateMessage, "ts" | "problems">,
): string {
  return encode({ ...snapshotOf(cluster, origin), ...carried });
}

export function snapshotOf(cluster: KnownCluster, origin?: Origin): StateMessage {
  // Nodes that were only mentioned are left out: the next event names them again.
  const described = [...cluster.nodes.values()].filter((node) => node.isDescribed);
  const isPartial = described.length > 0 && cluster.counts.listed === 0;
  const said = cluster.origin ?? origin;
  return {
    type: "state",
    nodes: described.map(reportOf),
    ...(isPartial && { partial: true }),
    ...(said && { origin: said }),
  };
}

function reportOf(node: ClusterNode): NodeReport {
  const { uuid, raft } = node;
  const requests = node.requests?.map(({ request }) => request);
  const report: NodeReport = { uuid, ...(requests && { requests }) };
  copyFields(node, report);
  // After a lost connection only the members are known, not their states.
  if (node.isStale) return Object.assign(report, { state: "unknown" });
  return Object.assign(report, { state: nodeStateText(node) }, raft && { raft });
}
