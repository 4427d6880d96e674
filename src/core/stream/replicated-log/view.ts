/** What the page reads of a stream's replicated log: cells or bars, and the facts of one write. */
import type { Instant } from "../../base/index.ts";
import type { EntryId, ReplicatedLogs } from "./logs.ts";

export interface LogBar {
  readonly uuid: string;
  readonly end: number;
  readonly commitIndex: number | undefined;
  /** How far `end` is below the highest commit index. */
  readonly behind: number;
  /** Its last entry has an older term than those who know the commit index, so its length misleads. */
  readonly endsInOlderTerm?: boolean;
  /** At its rate of the last 10 s, it would close the gap within a minute. */
  readonly isCatchingUp: boolean;
  /** When `end` last moved, or when it began to be behind. Absent while it isn't behind. */
  readonly stalledSince: Instant | undefined;
}

export interface LogBars {
  /** Which index the bars end at. */
  readonly measure: "lastLogIndex" | "matchIndex" | "commitIndex";
  /** The leaders first, then the furthest behind; nine at most. */
  readonly bars: readonly LogBar[];
  /** How many members have an index but no bar. */
  readonly omitted: number;
  /** The highest commit index, if the source gives any. */
  readonly commitIndex: number | undefined;
  /** The axis counts back from `head`, over `span` entries. */
  readonly head: number;
  readonly span: number;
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

/** A leader's call to `member`, with the entries `first` to `last`. A heartbeat has none. */
export interface LogCall extends MemberMoment {
  readonly leader: string;
  readonly term: number;
  readonly first: number;
  readonly last: number;
  readonly isDropped: boolean;
}

/** `call` is absent if only the member's own report shows it. */
export interface MemberStep extends MemberMoment {
  readonly call?: LogCall | undefined;
}

/** What was seen of one entry. Each list is in the order of the messages, with a member once. */
export interface WriteFacts extends EntryId {
  /** The leader of the entry's term. */
  readonly leader: string | undefined;
  /** `write`, `no-op`, `members` and so on, if the source says. */
  readonly kind: string | undefined;
  /** The source's own text for it, such as `x = 1`. */
  readonly label: string | undefined;
  /** The voters when it was first seen. Empty if the source hasn't named all members. */
  readonly voters: readonly string[];
  /** Who passed it to the leader. Absent if requests overlapped. */
  readonly request: MemberMoment | undefined;
  /** Absent if the entry was there before the stream began. */
  readonly appended: LogMoment | undefined;
  readonly sends: readonly LogCall[];
  /** Everybody who has had it, the leader included. With a `call`, the moment is the reply's. */
  readonly stored: readonly MemberStep[];
  /** The one of `stored` that made a majority. That alone doesn't commit it. */
  readonly majority: MemberStep | undefined;
  /** The first commit index that covered it. `withEntry`: a later leader's entry committed it. */
  readonly committed: (MemberMoment & { readonly withEntry: EntryId | undefined }) | undefined;
  /** The others, as they learnt of the commit. */
  readonly learnt: readonly MemberStep[];
  readonly applied: readonly MemberMoment[];
  /** A conflicting entry was committed, by `member`. `elected`: that entry's leader won its term. */
  readonly lost:
    | (MemberMoment & { readonly to: EntryId; readonly elected: MemberMoment | undefined })
    | undefined;
  /** The first member to refuse the entry's leader because of a newer term. */
  readonly refused: MemberStep | undefined;
  /** `by` is absent if the log was only cut, or the new term wasn't seen. */
  readonly overwritten: readonly (MemberStep & { readonly by: EntryId | undefined })[];
}

/** The first entry of the newest lost run that was overwritten; `at` is its last copy's end so far. */
export interface LostWrite extends EntryId {
  /** The index of the run's last entry. */
  readonly last: number;
  readonly at: Instant;
}

/** In the page, `replicatedLogOf(session)` of `app/store/replicated-log.ts` returns one. */
export interface ReplicatedLogHistory {
  /** Returns the same object while nothing changes. Without an instant, it returns the newest. */
  viewAt(at?: Instant): LogView;
  /** The logs after that instant or message, even while bars are shown. */
  logsAt(moment: Instant | LogMoment): ReplicatedLogs;
  /** All that is known of the entry, also after the playhead. */
  write(entry: EntryId): WriteFacts | undefined;
  lastLostWrite(at?: Instant): LostWrite | undefined;
}
