/**
 * The types through which the page reads the replicated log: each member's log as cells or as a
 * bar, the facts of one write, and those of a member's return.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { EntryId, ReplicatedLogs } from "./logs.ts";

export interface LogBar {
  readonly uuid: string;
  readonly end: number;
  readonly commitIndex: number | undefined;
  /** How far `end` is below the highest commit index. */
  readonly behind: number;
  /**
   * The member's last entry has an older term than the logs of the members that know the commit
   * index. Its entries may be overwritten, so the bar's length misleads.
   */
  readonly endsInOlderTerm?: boolean;
  /** Whether the member would catch up within a minute, at its rate of the last 10 s. */
  readonly isCatchingUp: boolean;
  /** When `end` last moved, or when it began to be behind. Absent while it isn't behind. */
  readonly stalledSince: Instant | undefined;
}

export interface LogBars {
  /** Which index the bars end at. */
  readonly measure: "lastLogIndex" | "matchIndex" | "commitIndex";
  /** At most nine bars: the leaders first, and then the members that are furthest behind. */
  readonly bars: readonly LogBar[];
  /** How many members have an index but no bar. */
  readonly omitted: number;
  /** The highest commit index, if the source gives any. */
  readonly commitIndex: number | undefined;
  /** The axis counts back from `head`, over `span` entries. */
  readonly head: number;
  readonly span: number;
  /** A majority's indexes are in sight. Otherwise the others may have committed beyond `head`. */
  readonly isHeadCurrent: boolean;
  readonly entriesPerSecond: number;
}

export type LogView =
  | { readonly type: "none" }
  | ({ readonly type: "cells" } & ReplicatedLogs)
  | ({ readonly type: "bars" } & LogBars);

/** When a message arrived, and its time at the source. `order` counts messages, and breaks ties. */
export interface LogMoment {
  readonly at: Instant;
  readonly ts: number | undefined;
  readonly order: number;
}

export interface MemberMoment extends LogMoment {
  readonly member: string;
}

/** A member's role in a term. */
export interface Standing {
  readonly role: "leader" | "candidate" | "follower";
  readonly term: number;
}

/** What a report or a message shows: the member has reached this term, and its log this index. */
export interface Evidence extends MemberMoment {
  readonly term: number;
  readonly lastIndex: number;
  /** No entry up to there has a later term. */
  readonly lastTerm: number;
  /** Set for a message. A leader sends calls, and a follower accepts them. */
  readonly role?: "leader" | "follower";
}

/** A leader's call to `member`, with the entries `first` to `last`. A heartbeat has none. */
export interface LogCall extends MemberMoment {
  readonly leader: string;
  readonly term: number;
  readonly first: number;
  readonly last: number;
  readonly isDropped: boolean;
}

/**
 * A member's step in a write, with the call that caused it. `call` is absent if only the member's
 * own report shows the step.
 */
export interface MemberStep extends MemberMoment {
  readonly call?: LogCall | undefined;
  /** The member accepted a call that builds on the entry, just as its copy was first seen. */
  readonly proof?: MemberStep;
}

/** When a member's log first showed these of an entry, be it by a report or by a reply. */
export interface FirstSeen {
  readonly stored?: LogMoment;
  readonly committed?: LogMoment;
  readonly overwritten?: LogMoment;
  /** In this time it only seemed to have a copy: it accepted the entry, and then said that it lacks it. */
  readonly withdrawn?: { readonly from: LogMoment; readonly to: LogMoment };
}

/**
 * What was seen of one entry on its way through the cluster. Each list is in the order of the
 * messages, and has each member at most once.
 */
export interface WriteFacts extends EntryId {
  /** The leader of the entry's term. */
  readonly leader: string | undefined;
  /** Who led each later term, and when that was first seen. A term's leader is its entries' author. */
  readonly leaders: ReadonlyMap<number, MemberMoment>;
  /** The kind of entry, if the source says so: `write`, `no-op`, `members` and so on. */
  readonly kind: string | undefined;
  /** The source's own text for the entry, such as `x = 1`. */
  readonly label: string | undefined;
  /** The 2 in "M2", for a write whose letter was taken. */
  readonly ordinal?: number | undefined;
  /** The voters when the entry was first seen. Empty if the source hasn't named all members. */
  readonly voters: readonly string[];
  /** The member that passed the write to the leader. Absent if several requests overlapped. */
  readonly request: MemberMoment | undefined;
  /** When the leader appended the entry. Absent if that was before the stream began. */
  readonly appended: LogMoment | undefined;
  readonly sends: readonly LogCall[];
  /**
   * The members that have stored the entry, including the leader. If a step has a `call`, its time
   * is that of the reply.
   */
  readonly stored: readonly MemberStep[];
  /** The step in `stored` that completed a majority. That alone doesn't commit the entry. */
  readonly majority: MemberStep | undefined;
  /**
   * When a commit index first reached the entry. `withEntry` is set if it was committed along with
   * an entry of a later leader.
   */
  readonly committed: (MemberMoment & { readonly withEntry: EntryId | undefined }) | undefined;
  /** When each of the other members learnt that the entry was committed. */
  readonly learnt: readonly MemberStep[];
  readonly applied: readonly MemberMoment[];
  readonly firstSeen: ReadonlyMap<string, FirstSeen>;
  /** Set if the write was lost, because `member` committed the conflicting entry `to`. */
  readonly lost: (MemberMoment & { readonly to: EntryId }) | undefined;
  /** The first member to refuse the entry's leader because of a newer term. */
  readonly refused: MemberStep | undefined;
  /**
   * The members whose copy of the entry was removed. `by` is the entry that replaced it, unless the
   * log was only truncated or the new term wasn't seen.
   */
  readonly overwritten: readonly (MemberStep & { readonly by: EntryId | undefined })[];
}

/**
 * A series of entries of one term that were lost or committed, identified by its first entry.
 * `at` is when a copy of it was last overwritten, or when it was committed.
 */
export interface SettledWrites extends EntryId {
  /** The index of the last entry in the series. */
  readonly last: number;
  readonly at: Instant;
}

/** A leader's call, and the reply to it. */
export interface AnsweredCall {
  readonly call: LogCall;
  readonly reply: LogMoment & { readonly term: number };
}

/** A consistency check: the call asks for the entry before its own, `first - 1`, with this term. */
export interface Check extends AnsweredCall {
  readonly previousTerm: number;
  /** Where the member's log ended when the call was sent, and where the leader's did. */
  readonly end: number;
  readonly leadersEnd: number;
  /** The term under which the member stored that entry. */
  readonly storedTerm: number | undefined;
}

interface Return {
  readonly member: string;
  /** When the reply came that completes the return. It identifies the return. */
  readonly at: Instant;
  /** When the member was reported again, if it had been down or unreachable. */
  readonly backAt: Instant | undefined;
  /** Another member was already in a later term than the leader. */
  readonly isChallenged: boolean;
}

/** A follower gets the entries that it has missed. */
export interface CatchUp extends Return {
  readonly type: "catch-up";
  /** The first check that failed. */
  readonly refused: Check | undefined;
  readonly accepted: Check;
}

/** A leader that has been replaced without knowing it hears its successor. */
export interface OldLeader extends Return {
  readonly type: "old leader";
  /** The term that it had led. */
  readonly term: number;
  /** When it last claimed to lead, or else sent the call that was refused. */
  readonly claimed: LogMoment;
  readonly refused: AnsweredCall | undefined;
  /** It became a candidate, in a term below its successor's. */
  readonly stood: (LogMoment & { readonly term: number }) | undefined;
  readonly heard: AnsweredCall;
}

export type MemberReturn = CatchUp | OldLeader;

/** A write that waits this long for its commit is late: its client may have given up. */
export const LATE_COMMIT_MS = 3_000;

/**
 * Gives the members' logs at any instant. The page gets one from `replicatedLogOf(session)` in
 * `app/store/replicated-log.ts`.
 */
export interface ReplicatedLogHistory {
  /**
   * The cells or bars to show at `at`, or the newest by default. It returns the same object while
   * nothing changes.
   */
  viewAt(at?: Instant): LogView;
  /** The logs after that instant or message, even while bars are shown. */
  logsAt(moment: Instant | LogMoment): ReplicatedLogs;
  /** The moment after all the messages up to this instant. */
  momentAt(at: Instant): LogMoment;
  /** What the reports and messages after `from`, and up to `to`, show of their members. */
  evidenceBetween(from: Instant, to: Instant): readonly Evidence[];
  /** All that is known of the entry, also after the playhead. */
  write(entry: EntryId): WriteFacts | undefined;
  lastLostWrite(at?: Instant): SettledWrites | undefined;
  /** The newest writes that were committed after `LATE_COMMIT_MS` or more. */
  lastLateCommit(at: Instant): SettledWrites | undefined;
  /** The entries that were last committed, if they are a short burst in a quiet cluster. */
  lastBurst(at: Instant): SettledWrites | undefined;
  /** The last few members that had found their way back by then, oldest first. */
  returnsUntil(at: Instant): readonly MemberReturn[];
  /** The writes that were lost so far, oldest first. It is the same list until that changes. */
  lostWrites(): readonly SettledWrites[];
}
