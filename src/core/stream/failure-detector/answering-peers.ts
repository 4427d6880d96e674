/**
 * Finds the followers among the peers that their exporter has listed without a state. Such a peer
 * follows the leader whose calls it answers. That says nothing about the exporter's other peers,
 * which may be down.
 */
import { type InterpretedChange, type KnownNodes, isLeading } from "../cluster/index.ts";
import { type EventMessage, originTraits } from "../protocol/index.ts";
import type { FailureDetector } from "./failure-detector.ts";

/** Returns the change of role that the event shows, if any. `detector` must have read the event. */
export function findAnsweringPeer(
  { source, target }: EventMessage,
  { nodes, counts, origin }: KnownNodes,
  detector: FailureDetector,
): InterpretedChange | undefined {
  if (counts.mayLead === 0) return undefined;

  const peer = nodes.get(source);
  const leader = nodes.get(target);
  const lacksRole = peer?.isStateless && peer.role === "unknown" && !peer.isStale;
  if (!lacksRole || leader === undefined || !isLeading(leader)) return undefined;
  if (!originTraits(origin).showsRealCalls) return undefined;
  if (detector.statusOf(source, target).kind !== "responding") return undefined;

  const node = { uuid: source, state: "follower" };
  return { type: "nodechange", action: "update", node, isInferred: true };
}
