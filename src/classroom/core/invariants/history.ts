/** The history of a run that the checks need and no single node remembers. */

import {
  type LogEntry,
  type LogIndex,
  type NodeId,
  type Term,
  entryAt,
  lastIndex,
  termAt,
} from "../raft/index.ts";
import { type CheckedStep, hasBecomeLeader } from "./checked-step.ts";

export interface CheckHistory {
  /** The leader of each term. */
  readonly leaders: Map<Term, NodeId>;
  /** Every entry that was ever in a log, by `entryKey`. */
  readonly entries: Map<number, KnownEntry>;
  /** Every entry that a node considered committed, by index. */
  readonly committed: Map<LogIndex, CommittedEntry>;
  lastCommitted: LogIndex;
}

export interface KnownEntry {
  readonly entry: LogEntry;
  /** The term of the preceding entry. */
  readonly previousTerm: Term;
  /** The first node that had the entry. */
  readonly node: NodeId;
}

export interface CommittedEntry {
  readonly entry: LogEntry;
  /** The term in which the entry was committed. */
  readonly inTerm: Term;
  /** The first node that considered the entry committed. */
  readonly node: NodeId;
}

/** The most entries that the history remembers. Beyond that, the older half is dropped. */
const MAX_ENTRIES = 200_000;
const TERMS = 2 ** 20;

export function emptyHistory(): CheckHistory {
  return { leaders: new Map(), entries: new Map(), committed: new Map(), lastCommitted: 0 };
}

export function entryKey(index: LogIndex, term: Term): number {
  return index * TERMS + term;
}

/** Adds the step to the history. Existing records stay. */
export function recordStep(history: CheckHistory, step: CheckedStep): void {
  const { after } = step;
  if (hasBecomeLeader(step) && !history.leaders.has(after.term)) {
    history.leaders.set(after.term, after.id);
  }
  if (step.before?.log !== after.log) rememberEntries(history, step);
  if (step.before === undefined || after.commitIndex > step.before.commitIndex) {
    rememberCommits(history, step);
  }
}

function rememberEntries(history: CheckHistory, { before, after }: CheckedStep): void {
  for (const entry of after.log.entries) {
    if (before !== undefined && entryAt(before.log, entry.index) === entry) continue;
    const key = entryKey(entry.index, entry.term);
    if (history.entries.has(key)) continue;
    const previousTerm = termAt(after.log, entry.index - 1) ?? 0;
    history.entries.set(key, { entry, previousTerm, node: after.id });
  }
  forgetOldest(history.entries);
}

function rememberCommits(history: CheckHistory, { before, after }: CheckedStep): void {
  const from = Math.max(before?.commitIndex ?? 0, after.log.snapshot.index) + 1;
  const to = Math.min(after.commitIndex, lastIndex(after.log));
  for (let index = from; index <= to; index++) {
    const entry = entryAt(after.log, index);
    if (entry === undefined || history.committed.has(index)) continue;
    history.committed.set(index, { entry, inTerm: after.term, node: after.id });
    history.lastCommitted = Math.max(history.lastCommitted, index);
  }
  forgetOldest(history.committed);
}

function forgetOldest(memories: Map<number, unknown>): void {
  if (memories.size <= MAX_ENTRIES) return;
  let left = MAX_ENTRIES / 2;
  for (const key of memories.keys()) {
    if (left <= 0) return;
    left -= 1;
    memories.delete(key);
  }
}
