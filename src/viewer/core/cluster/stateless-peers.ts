/**
 * A *stateless* peer is one that its exporter has listed, but has given no state. Its role is
 * unknown, except while it answers a leader: `answering-peers.ts` then makes it a follower, which
 * lasts until that leadership ends.
 */
import type { Instant } from "../base/index.ts";
import type { Message, NodeReport } from "../protocol/index.ts";
import type { Cluster } from "./cluster.ts";
import { type ClusterNode, isLeading } from "./cluster-node.ts";
import { withoutRole } from "./unreported-leader.ts";

type Nodes = Cluster["nodes"];

const NONE: readonly ClusterNode[] = [];

/** A keep-alive, or an update of one field, says nothing about the role. */
export function lacksOnlyState({ commonName = "", addr = "", state }: NodeReport): boolean {
  return state === undefined && commonName !== "" && addr !== "";
}

/** Whether the report is the node's first on this connection, and lists it without a state. */
export function isListedWithoutState(
  before: ClusterNode,
  report: NodeReport,
  isListed: boolean,
): boolean {
  const isFirst = !before.isDescribed || before.isStale;
  return isFirst && report.state === undefined && (isListed || lacksOnlyState(report));
}

/** The stateless peers that have not answered the present leader. */
export function unheardStatelessPeers(nodes: Nodes): readonly ClusterNode[] {
  return [...nodes.values()].filter(
    ({ isStateless, isStale, role }) => isStateless && !isStale && role === "unknown",
  );
}

/** Returns the leaders whose leadership this message may end. */
export function leadersAffectedBy(message: Message, nodes: Nodes): readonly ClusterNode[] {
  if (message.type === "event") return NONE;
  if (message.type === "state") return [...nodes.values()].filter(isLeading);
  const node = nodes.get(message.node.uuid);
  return node !== undefined && isLeading(node) ? [node] : NONE;
}

/**
 * If one of `formerLeaders` no longer leads, returns the stateless followers without their role.
 *
 * They keep it if the exporter's own node has stepped down, and blank states may be left out. That
 * exporter has reported what its peers send it, so it will report a new leader's calls too.
 */
export function followersLeftBy(
  formerLeaders: readonly ClusterNode[],
  { nodes, omitsBlanks }: Pick<Cluster, "nodes" | "omitsBlanks">,
  at: Instant,
): readonly ClusterNode[] {
  const hasGone = formerLeaders.some(({ uuid }) => {
    const node = nodes.get(uuid);
    if (node?.isExporter === true && omitsBlanks === "maybe") return false;
    return node === undefined || !isLeading(node);
  });
  if (!hasGone) return NONE;

  return [...nodes.values()]
    .filter(({ isStateless, role }) => isStateless && role === "follower")
    .map((node) => withoutRole(node, at));
}
