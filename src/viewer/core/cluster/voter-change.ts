/**
 * Remembers the last change of the number of voters. Members learn of it through the log, so one
 * whose log is older counts other voters than we do.
 */
import type { Instant } from "../base/index.ts";
import {
  type LogPosition,
  type Message,
  isBehind,
  originTraits,
  positionOf,
} from "../protocol/index.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { Cluster, KnownNodes, VoterChange } from "./cluster.ts";

/** A larger cluster's logs are not searched, or each of many joins would visit every node. */
const NODES_LIMIT = 64;

export function voterChangeBy(message: Message, cluster: KnownNodes, at: Instant): VoterChange {
  const uuid = message.type === "nodechange" ? message.node.uuid : undefined;
  return { at, uuid, log: newestLog(cluster.nodes), reporter: findReporter(cluster) };
}

/** The member whose list of members the stream has. A merged stream or a demo has nobody's. */
function findReporter({ nodes, origin }: KnownNodes): string | undefined {
  const isMerged = (origin?.witnesses ?? origin?.reach) !== undefined;
  if (isMerged || originTraits(origin).isDemo || nodes.size > NODES_LIMIT) return undefined;

  const own = [...nodes.values()].filter(({ isExporter, isStale }) => isExporter && !isStale);
  return own.length === 1 ? own[0]?.uuid : undefined;
}

/** Whether the member's log may lack the last change of voters. */
export function mayLackVoterChange(member: ClusterNode, { voterChange, nodes }: Cluster): boolean {
  const own = logOf(member);
  if (own === undefined || voterChange?.log === undefined) return false;
  // If nobody has that log now, the change was lost, or the cluster has begun anew.
  return isBehind(own, voterChange.log) && !isBehind(newestLog(nodes) ?? own, voterChange.log);
}

function newestLog(nodes: Cluster["nodes"]): LogPosition | undefined {
  if (nodes.size > NODES_LIMIT) return undefined;
  let newest: LogPosition | undefined;
  for (const node of nodes.values()) {
    const log = logOf(node);
    if (log && (newest === undefined || isBehind(newest, log))) newest = log;
  }
  return newest;
}

function logOf({ raft }: ClusterNode): LogPosition | undefined {
  return positionOf(raft?.lastLogIndex, raft?.lastLogTerm);
}
