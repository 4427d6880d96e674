/**
 * Encodes a cluster as one frame, for viewers who join late and recordings that start mid-stream.
 */
import { type NodeReport, type Origin, type StateMessage, encode } from "../protocol/index.ts";
import type { Cluster } from "./cluster.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { nodeStateText } from "./node-state-text.ts";
import { withoutBlanks } from "./omitted-blanks.ts";
import { copyFields } from "./reported-node.ts";

type KnownCluster = Pick<Cluster, "nodes" | "counts" | "omitsBlanks"> & {
  readonly origin?: Origin | undefined;
};

/**
 * Encodes the cluster as a `state` frame. Its `origin` names the system that the data comes from,
 * and is `defaultOrigin` if the stream has named none.
 */
export function snapshotFrame(
  cluster: KnownCluster,
  defaultOrigin?: Origin,
  ongoingProblems?: Pick<StateMessage, "ts" | "problems">,
): string {
  return encode({ ...snapshotOf(cluster, defaultOrigin), ...ongoingProblems });
}

export function snapshotOf(cluster: KnownCluster, defaultOrigin?: Origin): StateMessage {
  // Nodes that were only mentioned are left out: the next event names them again.
  const described = [...cluster.nodes.values()].filter((node) => node.isDescribed);
  // Without a complete member list from this connection, there may be members that we don't know.
  const isPartial = described.length > 0 && cluster.counts.listed === 0;
  const origin = cluster.origin ?? defaultOrigin;

  return {
    type: "state",
    nodes: withoutBlanks(cluster, described.map(reportOf)),
    ...(isPartial && { partial: true }),
    ...(origin && { origin }),
  };
}

function reportOf(node: ClusterNode): NodeReport {
  const { uuid, raft } = node;
  const requests = node.requests?.map(({ request }) => request);
  const report: NodeReport = { uuid, ...(requests && { requests }) };
  copyFields(node, report);
  // After a lost connection only the members are known, not their states.
  if (node.isStale) return Object.assign(report, { state: "unknown" });
  // A stateless peer stays so, or the viewer could not tell it from one that was called `unknown`.
  const state = !node.isStateless && { state: nodeStateText(node) };
  return Object.assign(report, state, raft && { raft });
}
