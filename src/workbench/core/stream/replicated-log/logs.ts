/** The members' logs at one instant, and what they say about one entry. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { EntryName } from "#viewer/core/protocol/index.ts";
import type { LogColumn } from "./log-columns.ts";
import { type TermRun, termInRuns } from "./term-runs.ts";

/** Identifies an entry by its index and the term of the leader that appended it. */
export interface EntryId {
  readonly index: number;
  readonly term: number;
}

export interface ShownName extends EntryName {
  /** The 2 in "M2", for a write whose letter was taken. */
  readonly ordinal?: number;
}

/** A snapshot that a leader sends or has sent. It stands for the entries up to `index`. */
export interface SentSnapshot {
  readonly leader: string;
  readonly index: number;
  /** The member's last index before it got the snapshot. */
  readonly formerEnd: number;
  /** When the member installed the snapshot. Absent while it is on its way. */
  readonly installedAt?: Instant;
}

export interface MemberLog {
  /** The member's entries, as runs with the term of the leader that appended them. */
  readonly runs: readonly TermRun[];
  readonly lastIndex: number;
  /** The log is known only up to `lastIndex`, and may go on. */
  readonly isPartial?: true;
  /** The member is down, and this is its log from before a gap. It may have changed since. */
  readonly isOld?: true;
  /** The member's own commit index, which may trail the others' and may fall at a restart. */
  readonly commitIndex: number | undefined;
  /** The commit index that it reports after a restart, if it has applied more than that. */
  readonly resetCommitIndex?: number;
  /**
   * The terms under which the member stores its entries, if they may differ from `runs`, as in
   * pfsd.
   */
  readonly labels?: readonly TermRun[];
  /** The entries that the member once had, and that were overwritten. */
  readonly overwritten?: readonly TermRun[];
  /** Entries up to this index are in a snapshot. */
  readonly snapshotIndex?: number;
  /** The snapshot that is being sent to the member, or else the last one that it installed. */
  readonly sentSnapshot?: SentSnapshot;
  /** The entries up to this index are being sent to the member. */
  readonly incomingIndex?: number;
}

export interface ReplicatedLogs {
  /** Each member's log, by uuid. A member whose present log is unknown is left out. */
  readonly members: ReadonlyMap<string, MemberLog>;
  /** The entries that any member has ever committed, as far as their terms are known. */
  readonly committed: readonly TermRun[];
  /** What the source calls the newest entries. Read it with `nameIn`. */
  readonly names?: ReadonlyMap<string, ShownName>;
  /** The entries, by `nameKey`, that were sent with different ids, so that their copies may differ. */
  readonly contested?: readonly string[];
  /** The entries that were appended before the stream began, or in a gap of it. */
  readonly unwatched?: readonly LogColumn[];
}

export interface LogSlot {
  /**
   * The state of the entry. `present` means stored, where the source gives no commit index.
   * `incoming` means not stored yet, but on its way.
   */
  readonly state: "absent" | "incoming" | "snapshot" | "present" | "stored" | "committed";
  /** The term to show, unless it wasn't seen. */
  readonly term: number | undefined;
  /** The entry in this cell, which identifies the write to replay. */
  readonly entry: EntryId | undefined;
  /** The entry that was here before. */
  readonly overwritten: EntryId | undefined;
  /** A conflicting entry is committed, so this one will be overwritten. */
  readonly isDoomed: boolean;
}

export function cellAt(log: MemberLog, index: number, committed: readonly TermRun[]): LogSlot {
  const state = stateAt(log, index, committed);
  const entry = entryAt(log.runs, index);
  return {
    state,
    term: termInRuns(log.labels ?? log.runs, index),
    entry,
    overwritten: entryAt(log.overwritten ?? [], index),
    isDoomed: state === "stored" && entry !== undefined && isRuledOut(entry, committed),
  };
}

/** Whether the committed entries leave no room for this one: terms never fall along a log. */
function isRuledOut({ index, term }: EntryId, committed: readonly TermRun[]): boolean {
  return committed.some((run) =>
    run.term > term ? run.first <= index : run.term < term && run.last >= index,
  );
}

function entryAt(runs: readonly TermRun[], index: number): EntryId | undefined {
  const term = termInRuns(runs, index);
  return term === undefined ? undefined : { index, term };
}

function stateAt(log: MemberLog, index: number, committed: readonly TermRun[]): LogSlot["state"] {
  if (index <= (log.snapshotIndex ?? 0)) return "snapshot";
  if (index > log.lastIndex) return index <= (log.incomingIndex ?? 0) ? "incoming" : "absent";

  const term = termInRuns(log.runs, index);
  if (
    index <= (log.commitIndex ?? 0) ||
    (term !== undefined && term === termInRuns(committed, index))
  ) {
    return "committed";
  }

  return log.commitIndex === undefined && committed.length === 0 ? "present" : "stored";
}
