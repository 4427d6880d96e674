/**
 * Finds former leaders that are still listed, because their exporter announces only the winners. One
 * has *yielded* if it answers a later leader's calls, and makes none of its own. It is shown as a
 * follower until it calls again.
 */
import { type KnownNodes, UNREPORTED_MS, isLeading, nodeStateText } from "../cluster/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeChangeMessage,
  type NodeReport,
  originTraits,
  parseNodeState,
} from "../protocol/index.ts";
import type { FailureDetector } from "./failure-detector.ts";

/** A leader has stopped calling once it has been quiet for so many of the leaders' longest pauses. */
const PAUSES = 3;

export class YieldedLeaders {
  /** When each of them was found to have yielded. */
  readonly #since = new Map<string, number>();

  reset(): void {
    this.#since.clear();
  }

  /** Returns the change of its sender's role that an event reveals, if any. */
  changeBy(
    event: EventMessage,
    at: number,
    cluster: KnownNodes,
    detector: FailureDetector,
  ): NodeChangeMessage | undefined {
    if (cluster.counts.leaders < 2 && this.#since.size === 0) return undefined;
    const { source: uuid } = event;
    const node = cluster.nodes.get(uuid);
    if (node === undefined) return undefined;
    const since = this.#since.get(uuid);
    const callsAgain = (detector.callsOf(uuid)?.ledUntil ?? -Infinity) > (since ?? Infinity);
    if (callsAgain) this.#since.delete(uuid);
    else if (hasYielded(event, cluster, detector)) this.#since.set(uuid, at);
    else return undefined;
    const state = nodeStateText({ ...node, role: callsAgain ? "leader" : "follower" });
    return { type: "nodechange", action: "update", node: { uuid, state }, isInferred: true };
  }

  /** Returns the message without the old claims that it repeats beside another leader's. */
  amend(message: Message, { nodes, counts }: KnownNodes): Message {
    if (this.#since.size === 0 || message.type === "event") return message;
    const hasOtherLeader =
      message.type === "state"
        ? message.nodes.some((each) => claimsToLead(each) && !this.#since.has(each.uuid))
        : counts.leaders > 0 && message.action !== "delete";
    const amended = (report: NodeReport): NodeReport => {
      const node = this.#since.has(report.uuid) ? nodes.get(report.uuid) : undefined;
      if (node === undefined || report.state === undefined) return report;
      if (hasOtherLeader && claimsToLead(report)) return { ...report, state: nodeStateText(node) };
      this.#since.delete(report.uuid);
      return report;
    };
    for (const uuid of this.#since.keys()) if (!nodes.has(uuid)) this.#since.delete(uuid);
    return message.type === "state"
      ? { ...message, nodes: message.nodes.map(amended) }
      : { ...message, node: amended(message.node) };
  }
}

function claimsToLead({ state = "" }: NodeReport): boolean {
  const { role, isInactive } = parseNodeState(state);
  return role === "leader" && !isInactive;
}

function hasYielded(
  { source, target }: EventMessage,
  { nodes, origin }: KnownNodes,
  detector: FailureDetector,
): boolean {
  const former = nodes.get(source);
  const later = nodes.get(target);
  if (!former || !later || !isLeading(former) || !isLeading(later)) return false;
  // Terms settle this better, and a new leader answers an old one too: it refuses its calls.
  if (former.raft?.term !== undefined && later.raft?.term !== undefined) return false;
  if ((former.changedAt ?? -Infinity) > (later.changedAt ?? -Infinity)) return false;
  const own = detector.callsOf(source);
  const rival = detector.callsOf(target);
  if (!own || !rival || !originTraits(origin).showsRealCalls) return false;
  const quietMs = rival.ledUntil - Math.max(rival.ledFrom, own.ledUntil);
  const pauseMs = Math.max(own.longestPauseMs, rival.longestPauseMs);
  return (
    quietMs >= Math.max(UNREPORTED_MS, PAUSES * pauseMs) &&
    detector.statusOf(source, target).kind === "responding"
  );
}
