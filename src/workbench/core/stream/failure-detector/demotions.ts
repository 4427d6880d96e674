/**
 * Weighs the reports by which a list takes the lead from a member. Exporters list a dead leader as a
 * follower once there is a new one, so such a *demotion* is no sign of life: the member `isUnheard`
 * until it sends something itself.
 *
 * If its heartbeats had stopped well before, it fell silent with the last of them. Other calls may
 * end with the writes, and the exporter's own member may speak for itself. Such a silence is only
 * suspected, until the stream shows that it would have shown the member's messages.
 */
import type { Instant } from "../../../../viewer/core/base/index.ts";
import {
  type ClusterNode,
  type InterpretedChange,
  isSilentLeader,
  silentSince,
} from "../../../../viewer/core/cluster/index.ts";
import { LATE_REPORT_MS, followsLeader } from "../../../../viewer/core/protocol/index.ts";
import { EVIDENCE_MS } from "./interval-estimator.ts";
import {
  type Evidence,
  findLastCall,
  mayOnlyRest,
  showsReplies,
  wasHeard,
} from "./silence-rules.ts";

interface Suspicion {
  readonly uuid: string;
  readonly lastCallAt: Instant;
  readonly demotedAt: Instant;
  readonly mayRest: boolean;
}

export class Demotions {
  #suspicion: Suspicion | undefined;

  /** Call this when messages may have been missed. */
  reset(): void {
    this.#suspicion = undefined;
  }

  /** Marks the report that lists a leader, or a silent one, as a follower. */
  mark(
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

    this.#suspicion = { uuid, lastCallAt, demotedAt: at, mayRest: mayRest || !isExporter };
    // A daemon gives up on its leader only when it misses it.
    return isExporter || (mayRest && !isOwnView) ? marked : { ...marked, lastCallAt };
  }

  /** Returns the change that confirms a suspected silence, once the stream has proved it. */
  review(evidence: Evidence, isOwnView: boolean): InterpretedChange | undefined {
    if (this.#suspicion === undefined) return undefined;
    const { at, cluster, contacts } = evidence;
    const { uuid, lastCallAt, demotedAt, mayRest } = this.#suspicion;
    const node = cluster.nodes.get(uuid);
    const wasHeard = (contacts.of(uuid)?.sentAt ?? -Infinity) >= demotedAt;
    if (wasHeard || !followsLeader(node?.role) || node.isInactive || node.hearsay) {
      this.reset();
      return undefined;
    }

    if (cluster.counts.leaders !== 1 || (isOwnView && node.isExporter)) return undefined;
    if (mayRest && !showsReplies(evidence)) return undefined;

    this.reset();
    return { ...heardChange(uuid), isUnheard: true, ...silenceSince(lastCallAt, at) };
  }
}

/** The change by which a demoted leader is heard again. */
export function heardChange(uuid: string): InterpretedChange {
  const node = { uuid };
  return { type: "nodechange", action: "update", node, isInferred: true, isUnheard: false };
}

/** Dates the report that a member is down. A silent leader that was demoted may have run unheard. */
export function continueSilence(
  change: InterpretedChange,
  node: ClusterNode,
  evidence: Evidence,
): InterpretedChange {
  const lastCallAt = silentSince(node);
  if (lastCallAt === undefined) {
    // One that has never answered, while others do, may have been down for long.
    const contact = evidence.contacts.of(node.uuid);
    const isUnheard = node.isUnheard ?? (contact !== undefined && !wasHeard(contact));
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
