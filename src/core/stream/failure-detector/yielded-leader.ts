/**
 * Finds a former leader that is still listed, because its exporter announces only the winners. It
 * has yielded if it answers the later leader's calls, and makes none of its own.
 */
import { type KnownNodes, UNREPORTED_MS, isLeading, nodeStateText } from "../cluster/index.ts";
import { type Message, type NodeChangeMessage, originTraits } from "../protocol/index.ts";
import type { FailureDetector } from "./failure-detector.ts";

/** Returns the change that makes the message's sender a follower, if it has yielded. */
export function yieldedLeader(
  message: Message,
  { nodes, counts, origin }: KnownNodes,
  detector: FailureDetector,
): NodeChangeMessage | undefined {
  if (counts.leaders < 2 || message.type !== "event") return undefined;
  const { source: uuid, target } = message;
  const former = nodes.get(uuid);
  const later = nodes.get(target);
  if (!former || !later || !isLeading(former) || !isLeading(later)) return undefined;
  // Terms settle this better, and a new leader answers an old one too: it refuses its calls.
  if (former.raft?.term !== undefined && later.raft?.term !== undefined) return undefined;
  if ((former.changedAt ?? -Infinity) > (later.changedAt ?? -Infinity)) return undefined;
  const hasYielded =
    originTraits(origin).showsRealCalls &&
    detector.soleLeadMs(target, uuid) >= UNREPORTED_MS &&
    detector.statusOf(uuid, target).kind === "responding";
  if (!hasYielded) return undefined;
  const state = nodeStateText({ ...former, role: "follower" });
  return { type: "nodechange", action: "update", node: { uuid, state }, isInferred: true };
}
