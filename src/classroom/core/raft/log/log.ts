/** A node's log: the newest snapshot and the entries after it (paper, sections 5.3 and 7). */

import type { LogEntry, LogIndex, Snapshot, Term } from "./types.ts";

export interface Log {
  readonly snapshot: Snapshot;
  /** Starts right after the snapshot's index, without gaps. */
  readonly entries: readonly LogEntry[];
}

export function firstIndex(log: Log): LogIndex {
  return log.snapshot.index + 1;
}

export function lastIndex(log: Log): LogIndex {
  return log.snapshot.index + log.entries.length;
}

export function lastTerm(log: Log): Term {
  return log.entries.at(-1)?.term ?? log.snapshot.term;
}

export function entryAt(log: Log, index: LogIndex): LogEntry | undefined {
  return log.entries[index - log.snapshot.index - 1];
}

/** The term of the entry at `index`; undefined where the log has no such entry. */
export function termAt(log: Log, index: LogIndex): Term | undefined {
  return index === log.snapshot.index ? log.snapshot.term : entryAt(log, index)?.term;
}

/** The entries from `from` to `to`, both included, as far as they exist. */
export function entriesBetween(log: Log, from: LogIndex, to: LogIndex): readonly LogEntry[] {
  const { index } = log.snapshot;
  return log.entries.slice(Math.max(0, from - index - 1), Math.max(0, to - index));
}

/** Appends the entries, replacing any from the first one's index on. */
export function append(log: Log, entries: readonly LogEntry[]): Log {
  const [first] = entries;
  if (first === undefined) return log;
  const unchanged =
    first.index > lastIndex(log) ? log.entries : entriesBetween(log, 0, first.index - 1);
  return { snapshot: log.snapshot, entries: unchanged.concat(entries) };
}

/** The first of these entries that the log lacks, or has with another term. */
export function firstMissing(log: Log, entries: readonly LogEntry[]): LogEntry | undefined {
  return entries.find(({ index, term }) => termAt(log, index) !== term);
}

/**
 * Whether a log with this last entry is at least as up-to-date: the later last term wins, and with
 * equal terms the longer log (paper, section 5.4.1).
 */
export function isUpToDate(log: Log, lastLogIndex: LogIndex, lastLogTerm: Term): boolean {
  const own = lastTerm(log);
  return lastLogTerm > own || (lastLogTerm === own && lastLogIndex >= lastIndex(log));
}

/** The log after compaction: the snapshot replaces the entries up to its index. */
export function compacted(log: Log, snapshot: Snapshot): Log {
  return { snapshot, entries: entriesBetween(log, snapshot.index + 1, lastIndex(log)) };
}
