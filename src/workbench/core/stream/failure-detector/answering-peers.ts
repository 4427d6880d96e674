/**
 * Finds the followers among the peers that their exporter has listed without a state, or that have
 * lost their role by acting as leaders. Such a peer follows the leader whose calls it answers. That
 * says nothing about the exporter's other peers, which may be down.
 */
import {
  type InterpretedChange,
  type KnownNodes,
  JUDGED_NODES_LIMIT,
  isLeading,
  actsAsLeader,
} from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  isLeaderReply,
  namesFailure,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import type { FailureDetector } from "./failure-detector.ts";

/** Returns the change of role that the event shows, if any. `detector` must have read the event. */
export function findAnsweringPeer(
  event: EventMessage,
  { nodes, counts, origin }: KnownNodes,
  detector: FailureDetector,
): InterpretedChange | undefined {
  if (counts.mayLead === 0) return undefined;

  const { source, target } = event;
  const peer = nodes.get(source);
  const leader = nodes.get(target);
  const mayFollow = peer && (peer.isStateless ?? actsAsLeader(peer));
  const lacksRole = mayFollow && peer.role === "unknown" && !peer.isStale;
  if (!lacksRole || leader === undefined || !isLeading(leader)) return undefined;
  if (!originTraits(origin).showsRealCalls) return undefined;

  // The detector doesn't follow large clusters, in which only the protocol's own replies count.
  const isTracked = nodes.size <= JUDGED_NODES_LIMIT;
  const answers = isTracked ? isTrackedAnswer(event, detector) : isReplyToLeader(event);
  if (!answers) return undefined;

  const node = { uuid: source, state: "follower" };
  return { type: "nodechange", action: "update", node, isInferred: true };
}

/** A complaint about a failed call follows it just as an answer does, so the first few don't count. */
function isTrackedAnswer(
  { source, target, details }: EventMessage,
  detector: FailureDetector,
): boolean {
  if (detector.statusOf(source, target).kind === "responding") return true;
  return detector.hasAnswered(source, target) && !namesFailure(details);
}

function isReplyToLeader({ details, outcome = "delivered" }: EventMessage): boolean {
  return outcome === "delivered" && isLeaderReply(details);
}
