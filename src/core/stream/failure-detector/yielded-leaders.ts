/**
 * Finds former leaders that are still listed, because their exporter announces only the winners. One
 * has *yielded* if it answers a later leader's calls, and makes none of its own. It is shown as a
 * follower until it calls again.
 */
import {
  type ClusterNode,
  type InterpretedChange,
  type KnownNodes,
  UNREPORTED_MS,
  isLeading,
  nodeStateText,
} from "../cluster/index.ts";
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
  /** The last of them that a `nodechange` has called leader again. That may have been a new win. */
  #claimant: string | undefined;

  reset(): void {
    this.#since.clear();
  }

  /** Returns the change of role that comes before this message, if any. */
  findRoleChange(
    message: Message,
    at: number,
    cluster: KnownNodes,
    detector: FailureDetector,
  ): InterpretedChange | undefined {
    if (cluster.counts.leaders < 2 && this.#since.size === 0) return undefined;
    if (message.type === "state") return undefined;
    if (message.type === "nodechange") return this.#claimAfter(message, cluster);

    const { source: uuid } = message;
    const node = cluster.nodes.get(uuid);
    if (node === undefined) return undefined;

    const since = this.#since.get(uuid);
    const callsAgain = (detector.callsOf(uuid)?.ledUntil ?? -Infinity) > (since ?? Infinity);
    if (callsAgain) {
      this.#since.delete(uuid);
    } else if (hasYielded(message, cluster, detector)) {
      this.#since.set(uuid, at);
    } else {
      return undefined;
    }

    return roleChange(node, callsAgain ? "leader" : "follower");
  }

  /** Believes a repeated claim once the leader that stood against it is gone. */
  #claimAfter(
    { action, node: report }: NodeChangeMessage,
    { nodes, counts }: KnownNodes,
  ): InterpretedChange | undefined {
    if (this.#since.has(report.uuid) && claimsToLead(report)) this.#claimant = report.uuid;
    const rival = nodes.get(report.uuid);
    const endsLead = action === "delete" || (report.state !== undefined && !claimsToLead(report));
    if (!rival || !isLeading(rival) || !endsLead || counts.leaders > 1) return undefined;
    const claimant = nodes.get(this.#claimant ?? "");
    this.#claimant = undefined;
    return claimant && this.#since.delete(claimant.uuid)
      ? roleChange(claimant, "leader")
      : undefined;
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

function roleChange(node: ClusterNode, role: "leader" | "follower"): InterpretedChange {
  const report = { uuid: node.uuid, state: nodeStateText({ ...node, role }) };
  return { type: "nodechange", action: "update", node: report, isInferred: true };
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
