/**
 * A node's log, as far as the node itself has shown it. Nothing is inferred from other nodes' logs,
 * because the program under test may break the rules that would allow that.
 */
import type { LogPosition } from "#viewer/core/protocol/index.ts";
import {
  type TermRun,
  joined,
  overlay,
  termInRuns,
  within,
} from "#workbench/core/stream/replicated-log/index.ts";

export { termInRuns };

export interface KnownLog {
  /** The known entries, sorted by index. The term of an entry between two runs is unknown. */
  readonly runs: readonly TermRun[];
  readonly length: number;
  /** The log's end is unknown: it may be longer than `length`. */
  readonly isOpen: boolean;
  /** Entries that a new leader or a restart may have changed unseen. They are not drawn. */
  readonly doubted: readonly TermRun[];
}

export const UNKNOWN_LOG: KnownLog = { runs: [], length: 0, isOpen: true, doubted: [] };

/** What is known of the node that holds a log. */
export interface LogOwner {
  /** The node is the leader, so its log grows only by entries that it creates itself. */
  readonly isLeading: boolean;
  readonly commitIndex: number;
  /**
   * The node reports where its log ends. Messages, which may be printed late, don't move that end.
   */
  readonly reportsEnd: boolean;
}

/** The log after the node has said that it ends with this entry. */
export function withEnd(log: KnownLog, index: number, term: number | undefined, owner: LogOwner) {
  if (!log.isOpen && index === log.length && (term ?? 0) === (termInRuns(log.runs, index) ?? 0)) {
    return log;
  }
  const shown = term === undefined || index === 0 ? log : put(log, [{ index, term }], owner);
  const runs = index < log.length ? within(shown.runs, 1, index) : shown.runs;
  return { ...shown, runs, length: index, isOpen: false };
}

/** The log after the node has sent or acknowledged these adjacent entries. */
export function withEntries(log: KnownLog, positions: readonly LogPosition[], owner: LogOwner) {
  const entries = positions.filter(({ index }) => index > 0);
  const isEndFixed = owner.reportsEnd && !log.isOpen;
  const isOther = ({ index, term }: LogPosition): boolean => termInRuns(log.runs, index) !== term;
  if (!entries.some(isOther)) return isEndFixed || log.isOpen ? log : { ...log, isOpen: true };
  if (!isEndFixed) return { ...put(log, entries, owner), isOpen: true };
  if (entries.some((entry) => conflicts(log, entry))) return log;
  return { ...put(log, entries, owner), length: log.length };
}

/** The log after a restart. All entries are in doubt, since the program may not have saved them. */
export function afterRestart({ runs, doubted }: KnownLog): KnownLog {
  return { ...UNKNOWN_LOG, doubted: overlay(doubted, runs) };
}

function conflicts({ runs }: KnownLog, { index, term }: LogPosition): boolean {
  return (termInRuns(runs, index) ?? term) !== term;
}

function put(log: KnownLog, entries: readonly LogPosition[], owner: LogOwner): KnownLog {
  const first = entries[0];
  const last = entries.at(-1);
  if (first === undefined || last === undefined) return log;

  let { runs, doubted, length } = log;
  if (entries.some((entry) => conflicts(log, entry))) {
    runs = within(runs, 1, last.index);
    length = 0;
  }

  const isNewTerm = first.index > log.length && first.term !== termInRuns(log.runs, log.length);
  if (conflicts(log, first) || (isNewTerm && !owner.isLeading)) {
    doubted = overlay(doubted, within(runs, owner.commitIndex + 1, Infinity));
    runs = within(runs, 1, owner.commitIndex);
  }

  if (termInRuns(doubted, first.index) === first.term) {
    runs = overlay(within(doubted, 1, first.index), runs);
    doubted = within(doubted, first.index + 1, Infinity);
  }

  const added = joined(entries.map(({ index, term }) => ({ first: index, last: index, term })));
  return { ...log, runs: overlay(runs, added), doubted, length: Math.max(length, last.index) };
}
