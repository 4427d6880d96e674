/**
 * Tracks *deposed* leaders: those that have got a reply with a higher term. Some systems, such as
 * pfsd, go on reporting such a node as leader.
 */
import { type Instant, entryOf } from "#viewer/core/base/index.ts";
import type { HigherTerm, KnownNodes } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  type NodeReport,
  LATE_REPORT_MS,
  habitsOf,
  isLeaderKind,
  isReply,
  parseNodeState,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";

interface Deposal {
  /** A reply with a higher term, which deposes this leader unless it goes on sending as leader. */
  by?: HigherTerm | undefined;
  /** The `ts` of that reply. */
  ts?: number | undefined;
  /** The first recent reply with the highest term. It may come before the report that the member has won. */
  highestReply?: HigherTerm;
  /** The last term in which it asked for votes. */
  stoodIn?: number;
}

export class Deposals {
  readonly #members = new Map<string, Deposal>();

  of(uuid: string): HigherTerm | undefined {
    return this.#members.get(uuid)?.by;
  }

  forget(uuid: string): void {
    this.#members.delete(uuid);
  }

  keepOnly(isKept: (uuid: string) => boolean): void {
    for (const uuid of this.#members.keys()) if (!isKept(uuid)) this.forget(uuid);
  }

  /** Whether the report claims to lead a term that a reply has ended. */
  isOutdated({ uuid, state = "", raft }: NodeReport): boolean {
    const isOlder = (raft?.term ?? Infinity) < (this.of(uuid)?.term ?? 0);
    return isOlder && parseNodeState(state).role === "leader";
  }

  /**
   * Notes a leader's call, and returns whether it is void. A deposed leader that has lost its role
   * gets it back neither by its last calls nor by those of a new term.
   */
  readCall(event: EventMessage, at: Instant, { nodes }: KnownNodes, hasLostRole: boolean): boolean {
    const member = this.#members.get(event.source);
    if (member?.by === undefined) return false;

    // A call that was read late shows by its `ts` that it was among the last.
    const { term, at: deposedAt } = member.by;
    const sinceMs = Math.min(at - deposedAt, (event.ts ?? Infinity) - (member.ts ?? -Infinity));
    // A cut may have held up a call for long, so one to a member of a newer term shows nothing.
    const isLast = sinceMs <= LATE_REPORT_MS || (nodes.get(event.target)?.raft?.term ?? 0) >= term;

    const isVoid = hasLostRole && (isLast || Number(event.payload?.["term"]) > term);
    if (!isVoid && !isLast) member.by = undefined;
    return isVoid;
  }

  /** Remembers the term of a vote request, since a leader may stand and win between two reports. */
  readVoteRequest({ source, details, payload }: EventMessage): void {
    const term = payload?.["term"];
    if (details !== "request-vote" || typeof term !== "number") return;
    entryOf(this.#members, source, (): Deposal => ({})).stoodIn = term;
  }

  /** Remembers a reply whose term is higher than its receiver's, since that deposes a leader. */
  readReply(event: EventMessage, at: Instant, { nodes }: KnownNodes): void {
    const { source, target, details, payload, outcome = "delivered" } = event;
    const term = payload?.["term"];
    if (typeof term !== "number" || outcome !== "delivered") return;

    const node = nodes.get(target);
    if (term <= (node?.raft?.term ?? term) || !isLeaderKind(requestKindOf(details))) return;

    const leader = entryOf(this.#members, target, (): Deposal => ({}));
    const reply = { uuid: source, term, at };
    const { term: highest = 0, at: firstAt = at } = leader.highestReply ?? {};
    if (term > highest || at - firstAt > LATE_REPORT_MS) leader.highestReply = reply;
    if (leader.by === undefined) leader.ts = event.ts;
    if (node?.role === "leader") leader.by ??= reply;
  }

  /** Notes a report. If it says that the member has stepped down, returns the reply that caused that. */
  readReport({ uuid, state = "", raft }: NodeReport, at: Instant): HigherTerm | undefined {
    const member = this.#members.get(uuid);
    if (member === undefined) return undefined;

    const { by, highestReply: reply } = member;
    const { role, isInactive } = parseNodeState(state);
    if (by !== undefined) {
      // It may take the reply's term a moment before it gives up its role, without having won that.
      const term = raft?.term ?? 0;
      const isReelected =
        role === "leader" && (term > by.term || (term === by.term && term === member.stoodIn));
      const hasOtherRole = role !== undefined && role !== "leader";
      if (isReelected || hasOtherRole || isInactive) member.by = undefined;
      if (hasOtherRole && !isInactive) return by;
    }

    // The reply that deposes a leader may arrive just before the report of its win.
    const isRecent = reply !== undefined && at - reply.at <= LATE_REPORT_MS;
    if (isRecent && role === "leader" && reply.term > (raft?.term ?? Infinity)) {
      member.by ??= { ...reply, at };
    }
    return undefined;
  }

  /** Whether a deposed leader answers in the higher term, while the report of its role is overdue. */
  hasSteppedDown(event: EventMessage, at: Instant, { origin }: KnownNodes): boolean {
    const by = this.of(event.source);
    if (by === undefined || habitsOf(origin).keepsRoleWhenDeposed) return false;
    const isOverdue = at - by.at > LATE_REPORT_MS;
    return isOverdue && isReply(event.details) && Number(event.payload?.["term"]) >= by.term;
  }
}
