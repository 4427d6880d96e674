/**
 * Dates the report by which a leader loses its role, and weighs it. A leader was lost between its last
 * call and the next that was due. Where the calls don't show that time, the report is only a bound.
 *
 * Exporters list a dead leader as a follower once there is a new one, so such a *demotion* is no sign
 * of life: the member `isUnheard` until it sends something itself.
 *
 * If its heartbeats had stopped well before, it fell silent with the last of them. Other calls may
 * end with the writes, and the exporter's own member may speak for itself. Such a silence is only
 * suspected, until the stream shows that it would have shown the member's messages.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  type InterpretedChange,
  isLeading,
  isSilentLeader,
  silentSince,
} from "#viewer/core/cluster/index.ts";
import {
  LATE_REPORT_MS,
  followsLeader,
  listsLate,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import {
  type Evidence,
  claimsToLead,
  isFollowing,
  isJudged,
  reportsItself,
  showsReplies,
  wasHeard,
} from "./evidence.ts";
import { EVIDENCE_MS } from "./interval-estimator.ts";
import { findLastCall, hasFallenQuiet, isOnTime, mayOnlyRest, wasJustHeard } from "./last-call.ts";

interface Suspicion {
  readonly uuid: string;
  readonly lastCallAt: Instant;
  readonly demotedAt: Instant;
  readonly mayRest: boolean;
}

export class Losses {
  #suspicion: Suspicion | undefined;

  /** Call this when messages may have been missed. */
  reset(): void {
    this.#suspicion = undefined;
  }

  /** Marks a report on a leader, or on a former one that has not been heard since. */
  mark(
    change: InterpretedChange,
    node: ClusterNode,
    evidence: Evidence,
    isOwnView: boolean,
  ): InterpretedChange {
    const { cluster } = evidence;
    const goesDown = parseNodeState(change.node.state ?? "").isInactive;
    const hasTerm = reportsItself(node, cluster) || change.node.raft?.term !== undefined;
    if (hasTerm || change.action === "delete" || !isJudged(cluster)) {
      if (!isLeading(node)) return change;
      // A leader with a term reports its own step-down, but never its own death.
      const dated = withLastCall(change, node, evidence);
      return goesDown ? withBound(dated, node, evidence) : dated;
    }

    if (isLeading(node)) {
      const dated = isFollowing(change.node)
        ? this.#markDemotion(change, node, evidence, isOwnView)
        : withLastCall(change, node, evidence);
      return withBound(dated, node, evidence);
    }

    if (isSilentLeader(node) && isFollowing(change.node)) {
      return this.#markDemotion(change, node, evidence, isOwnView);
    }
    return goesDown ? continueSilence(change, node, evidence) : change;
  }

  #markDemotion(
    change: InterpretedChange,
    node: ClusterNode,
    evidence: Evidence,
    isOwnView: boolean,
  ): InterpretedChange {
    const { at, contacts } = evidence;
    const { uuid, isExporter } = node;
    const lastCallAt = silentSince(node) ?? findLastCall(node, evidence);
    const isOwnWord = isExporter && (isOwnView || lastCallAt === undefined);
    const marked = isOwnWord ? change : { ...change, isUnheard: true };
    if (lastCallAt === undefined) return marked;

    const mayRest = mayOnlyRest(node, evidence);
    const isLongQuiet = at - (contacts.of(uuid)?.sentAt ?? lastCallAt) > LATE_REPORT_MS;
    const isSilent = isSilentLeader(node) ? change.ledUntil === undefined : isLongQuiet && !mayRest;
    if (isSilent && !isOwnWord) return { ...marked, ...silenceSince(lastCallAt, at) };

    this.#suspicion = { uuid, lastCallAt, demotedAt: at, mayRest };
    // A daemon gives up on its leader only when it misses it.
    return isExporter || (mayRest && !isOwnView) ? marked : { ...marked, lastCallAt };
  }

  /** Returns the change that confirms a suspected silence, once the stream has proved it. */
  review(evidence: Evidence, isOwnView: boolean): InterpretedChange | undefined {
    if (this.#suspicion === undefined) return undefined;
    const { at, cluster, contacts } = evidence;
    const { uuid, lastCallAt, demotedAt, mayRest } = this.#suspicion;
    const node = cluster.nodes.get(uuid);
    const isBack = (contacts.of(uuid)?.sentAt ?? -Infinity) >= demotedAt;
    if (isBack || !followsLeader(node?.role) || node.isInactive || node.inferred.hearsay) {
      this.reset();
      return undefined;
    }

    if (cluster.counts.leaders !== 1 || (isOwnView && node.isExporter)) return undefined;
    // An exporter that has reported the campaign against its own member was not frozen with it.
    const hasOutlived = node.isExporter && contacts.of(uuid)?.calls?.challengedAt !== undefined;
    if ((mayRest || !hasOutlived) && !showsReplies(evidence)) return undefined;

    this.reset();
    return { ...heardChange(uuid), isUnheard: true, ...silenceSince(lastCallAt, at) };
  }
}

/** The change by which a demoted leader is heard again. */
export function heardChange(uuid: string): InterpretedChange {
  const node = { uuid };
  return { type: "nodechange", action: "update", node, isInferred: true, isUnheard: false };
}

/** Dates the report that ends a leadership, since a daemon learns of a death only by a timeout. */
function withLastCall(
  message: InterpretedChange,
  node: ClusterNode,
  evidence: Evidence,
): InterpretedChange {
  const { role, isInactive } = parseNodeState(message.node.state ?? "leader");
  const isGone = message.action === "delete" || isInactive;
  if (!isGone && (role === undefined || role === "leader")) return message;

  // One that steps down runs, so its calls may have ended with the writes. If it runs the exporter
  // too, both may have been frozen while others led.
  if (!isGone && (node.isExporter || mayOnlyRest(node, evidence))) return message;

  const lastCallAt =
    isGone && isOnTime(node, evidence) ? evidence.at : findLastCall(node, evidence);
  return lastCallAt === undefined ? message : { ...message, lastCallAt };
}

/** Marks an undated loss as late, unless the leader's own messages show that it has only just gone. */
function withBound(
  change: InterpretedChange,
  node: ClusterNode,
  evidence: Evidence,
): InterpretedChange {
  const endsLead = change.node.state !== undefined && !claimsToLead(change.node);
  const isUndated = change.lastCallAt === undefined && listsLate(evidence.cluster.origin);
  if (!endsLead || !isUndated) return change;

  const isPrompt = wasJustHeard(node, evidence) && !hasFallenQuiet(node, evidence);
  return isPrompt ? change : { ...change, isLate: true };
}

/** Dates the report that a member is down. A silent leader that was demoted may have run unheard. */
function continueSilence(
  change: InterpretedChange,
  node: ClusterNode,
  evidence: Evidence,
): InterpretedChange {
  const lastCallAt = silentSince(node);
  if (lastCallAt === undefined) {
    // One that has never answered, while others do, may have been down for long.
    const contact = evidence.contacts.of(node.uuid);
    const isUnheard = node.inferred.isUnheard ?? (contact !== undefined && !wasHeard(contact));
    return isUnheard && showsReplies(evidence) ? { ...change, isLate: true } : change;
  }

  // It takes a timeout to find a member down, so a prompt report leaves no time for a return.
  const isPrompt = evidence.at - (node.changedAt ?? -Infinity) < EVIDENCE_MS;
  const isMissed = isSilentLeader(node) || isPrompt || showsReplies(evidence);
  return isMissed ? { ...change, lastCallAt } : { ...change, isLate: true };
}

function silenceSince(lastCallAt: Instant, at: Instant): Partial<InterpretedChange> {
  return { lastCallAt, hearsay: "silent", quietMs: at - lastCallAt };
}
