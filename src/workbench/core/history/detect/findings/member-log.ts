/**
 * Tracks what is known of one member's log: from the member's reports, from its replies, and from
 * the requests that it sends as the leader. ledger.ts keeps one such record for each member.
 */
import type { JsonObject } from "#viewer/core/base/index.ts";
import type { MessageTime } from "../../../stream/failure-detector/index.ts";
import { wholeNumber } from "../../../stream/journal/index.ts";
import type { RaftFacts } from "#viewer/core/protocol/index.ts";

/** Where a member's log ends, by the best evidence. */
export interface LogEnd {
  readonly index: number;
  /** The term of that entry, if the member has reported it. */
  readonly term?: number | undefined;
  /** Where the index comes from: a reported field, or a reply. Findings quote this as evidence. */
  readonly field: "lastLogIndex" | "matchIndex" | "commitIndex" | "accepted" | "refused";
  /**
   * The last time at which the log is known to have reached no further than `index`. Absent if the
   * index is only a lower bound.
   */
  readonly heldAt?: MessageTime | undefined;
}

/** A snapshot that the leader is sending to the member, in one call or in many. */
export interface SnapshotTransfer {
  readonly since: MessageTime;
  called: MessageTime;
  /** When its newest call was answered. */
  answered: MessageTime | undefined;
  hasFailed: boolean;
}

/** What a member has said in its calls as the leader of one term. */
interface Calls {
  readonly term: number;
  /** The highest index that the leader has sent. Its own log reaches at least that far. */
  last: number;
  /** Whether the entry at `last` is known to be of this term. */
  isOfOwnTerm: boolean;
  /** When a call last carried its commit index. */
  toldCommit?: MessageTime;
}

/** The most unanswered calls kept for one member. hashicorp/raft has up to 128 under way. */
const UNANSWERED_LIMIT = 256;
const ID_LIMIT = 128;
const REPLY = "-reply";

export class MemberLog {
  /** The member's last report that had indexes. */
  report: { readonly raft: RaftFacts; readonly time: MessageTime } | undefined;
  /**
   * Since when all reports of the member's state have included Raft facts, such as its term. Absent
   * if the last one had none.
   */
  reportsSince: MessageTime | undefined;
  /** When its reported log last grew, and the term that it was in. */
  grew: { readonly time: MessageTime; readonly term: number | undefined } | undefined;
  /** The report in which its commit index last rose within one term. */
  advanced: MemberLog["report"];
  /** The commit index that it gave last, in a report or a call. */
  committed = -1;
  /**
   * Its commit index when that was found to lie beyond the leader's log. While this is set, the
   * index is of another history, and the ledger leaves it out.
   */
  ahead: { readonly index: number; readonly time: MessageTime } | undefined;
  /** When it was last sent entries. */
  offeredAt: MessageTime | undefined;
  snapshot: SnapshotTransfer | undefined;
  calls: Calls | undefined;
  /**
   * Whether the member has refused entries that it had accepted before, and not accepted them
   * again. pfsd does so when it fails to store them.
   */
  hasWithdrawn = false;
  /** By the call's id, the last index of each call to it that awaits a reply. */
  readonly #unanswered = new Map<string, number>();
  #accepted: LogEnd | undefined;
  /**
   * The index after which the member has refused entries. Cleared once it accepts a later entry.
   */
  #refused: LogEnd | undefined;

  /**
   * Takes in a report about the member. If it has a state (`hasState`) but no Raft facts, the
   * member's own reports have stopped.
   */
  onReport(raft: RaftFacts | undefined, hasState: boolean, now: MessageTime): void {
    if (raft === undefined) {
      if (hasState) this.reportsSince = undefined;
      return;
    }

    this.reportsSince ??= now;
    if ((raft.lastLogIndex ?? raft.matchIndex ?? raft.commitIndex) === undefined) return;

    // Without `lastLogIndex`, a rising commit index shows that the leader's calls arrive.
    const field = raft.lastLogIndex === undefined ? "commitIndex" : "lastLogIndex";
    if ((raft[field] ?? 0) > (this.report?.raft[field] ?? Infinity)) {
      this.grew = { time: now, term: raft.term ?? raft.lastLogTerm };
      this.#refused = undefined;
    }

    const before = this.report?.raft;
    this.report = { raft, time: now };
    const hasAdvanced = (raft.commitIndex ?? 0) > (before?.commitIndex ?? Infinity);
    if (hasAdvanced && raft.term === before?.term) this.advanced = this.report;
  }

  onSnapshotCall(now: MessageTime): void {
    this.snapshot ??= { since: now, called: now, answered: undefined, hasFailed: false };
    this.snapshot.called = now;
    this.snapshot.answered = undefined;
  }

  onSnapshotReply(payload: JsonObject | undefined, now: MessageTime): void {
    if (this.snapshot === undefined) return;
    this.snapshot.answered = now;
    this.snapshot.hasFailed = payload?.["success"] === false;
  }

  /** Remembers that the member was sent a call whose last entry has the index `last`. */
  onCall(id: string | undefined, last: number): void {
    if (id === undefined || id.length > ID_LIMIT) return;
    this.#unanswered.set(id, last);
    if (this.#unanswered.size <= UNANSWERED_LIMIT) return;
    const [oldest = ""] = this.#unanswered.keys();
    this.#unanswered.delete(oldest);
  }

  /** Returns the last index of the call that this reply answers, and forgets that call. */
  takeCall(replyId: string | undefined): number | undefined {
    if (this.#unanswered.size === 0 || replyId?.endsWith(REPLY) !== true) return undefined;
    const id = replyId.slice(0, -REPLY.length);
    const last = this.#unanswered.get(id);
    this.#unanswered.delete(id);
    return last;
  }

  /** Notes that the member has accepted entries, up to `index` if that is known. */
  onAccepted(index: number | undefined): void {
    // Only a success beyond the refused index ends the refusal. A leader that searches for the end
    // of a log also resends entries that are already there.
    if ((index ?? Infinity) > (this.#refused?.index ?? Infinity)) {
      this.#refused = undefined;
      this.hasWithdrawn = false;
    }
    if (index !== undefined && index > (this.#accepted?.index ?? -1)) {
      this.#accepted = { index, field: "accepted" };
    }
  }

  /**
   * Notes that the member has refused a call: its log matches the leader's at most up to `index`.
   */
  onRefused(index: number, now: MessageTime): void {
    const lowest = Math.min(index, this.#refused?.index ?? Infinity);
    this.#refused = { index: lowest, field: "refused", heldAt: now };
    if (!this.hasAccepted(lowest + 1)) return;
    this.#accepted = undefined;
    this.hasWithdrawn = true;
  }

  hasAccepted(index: number): boolean {
    return (this.#accepted?.index ?? -1) >= index;
  }

  /**
   * Forgets open calls, refusals and snapshots after a gap: the replies that ended them may be
   * lost.
   */
  forgetReplies(): void {
    this.#unanswered.clear();
    this.#refused = undefined;
    this.snapshot = undefined;
  }

  /**
   * Where the member's log ends. A current report wins; otherwise a newer refusal or a higher
   * accepted index does. Pass `now` only if the source reports each change of this member's
   * indexes, which makes the last report current.
   */
  end(now: MessageTime | undefined, trustsOwnIndex: boolean): LogEnd | undefined {
    const reported = this.#reportedEnd(now, trustsOwnIndex);
    const isCurrent = now !== undefined && reported?.heldAt === now;
    if (isCurrent) return reported;
    const refusedAt = this.#refused?.heldAt?.at ?? -Infinity;
    if (refusedAt > (reported?.heldAt?.at ?? -Infinity)) return this.#refused;
    return (this.#accepted?.index ?? -1) > (reported?.index ?? -1) ? this.#accepted : reported;
  }

  #reportedEnd(now: MessageTime | undefined, trustsOwnIndex: boolean): LogEnd | undefined {
    if (this.report === undefined) return undefined;
    const { raft, time } = this.report;
    const heldAt = this.reportsSince === undefined ? time : (now ?? time);
    const own = trustsOwnIndex ? wholeNumber(raft.lastLogIndex) : undefined;
    if (own !== undefined) {
      return { index: own, term: raft.lastLogTerm, field: "lastLogIndex", heldAt };
    }

    // A `matchIndex` of 0 says nothing, because a new leader begins with 0 for everybody.
    const matched = wholeNumber(raft.matchIndex);
    if (matched) return { index: matched, field: "matchIndex", heldAt };

    const committed = trustsOwnIndex ? wholeNumber(raft.commitIndex) : undefined;
    return committed === undefined ? undefined : { index: committed, field: "commitIndex" };
  }
}
