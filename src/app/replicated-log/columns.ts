/**
 * Chooses which log indexes the grid's columns show. These are usually the newest. If logs
 * conflict, the columns begin at the conflict; during a replay, they surround the replayed entry.
 */
import { type ReplicatedLogs, termInRuns } from "../../core/stream/replicated-log/index.ts";

export interface Column {
  readonly first: number;
  readonly last: number;
}

export const COLUMNS = 6;
/** An overwritten entry stays in view until the log has grown by this many. */
const OVERWRITTEN_KEPT = 20;

export function logColumnsOf(logs: ReplicatedLogs, followed?: number): readonly Column[] {
  const members = [...logs.members.values()];
  const newest = Math.max(1, ...members.map(({ lastIndex }) => lastIndex));
  const firstKnown = Math.min(
    followed ?? newest,
    ...members.flatMap(({ runs }) => runs[0]?.first ?? []),
  );
  const start = Math.max(
    1,
    firstKnown,
    (followed === undefined ? newest + 1 : followed + 3) - COLUMNS,
  );
  const conflict = followed === undefined ? firstConflict(logs, newest) : Infinity;
  if (conflict < start) return sharedColumns(logs, conflict, newest);
  return Array.from({ length: COLUMNS }, (_, at) => ({ first: start + at, last: start + at }));
}

/**
 * The lowest index at which two logs have different terms, or at which an entry was recently
 * overwritten; Infinity if there is none. Logs can only begin to differ where a run of entries with
 * one term begins, so only those indexes are checked.
 */
function firstConflict({ members }: ReplicatedLogs, newest: number): number {
  const logs = [...members.values()];
  const starts = new Set(logs.flatMap(({ runs }) => runs.map(({ first }) => first)));
  const differs = (index: number): boolean =>
    new Set(logs.flatMap(({ runs }) => termInRuns(runs, index) ?? [])).size > 1;
  const repaired = logs
    .flatMap(({ overwritten }) => overwritten?.at(-1) ?? [])
    .filter(({ last }) => last > newest - OVERWRITTEN_KEPT);
  return Math.min(...[...starts].filter(differs), ...repaired.map(({ first }) => first));
}

/**
 * Fits the indexes `from` to `to` into the columns. Adjacent entries that look alike in every log
 * share a column. If there are still too many columns, the middle ones are left out.
 */
function sharedColumns({ members, committed }: ReplicatedLogs, from: number, to: number): Column[] {
  const edges = [...members.values()].flatMap((log) => [
    ...[log.runs, log.labels ?? [], log.overwritten ?? [], committed]
      .flat()
      .flatMap(({ first, last }) => [first - 1, last]),
    log.lastIndex,
    log.commitIndex ?? 0,
    log.snapshotIndex ?? 0,
    log.incomingIndex ?? 0,
  ]);
  const ends = new Set(edges.filter((index) => index >= from && index <= to));
  for (let back = 0; back < COLUMNS && ends.size < COLUMNS; back += 1) ends.add(to - back);
  const sorted = [...ends].toSorted((a, b) => a - b);
  return sorted
    .map((last, at) => ({ first: (sorted[at - 1] ?? from - 1) + 1, last }))
    .toSpliced(COLUMNS / 2, sorted.length - COLUMNS);
}

/**
 * The heading of a column. A long index is cut to its last digits; the caption gives one in full.
 */
export function headingOf({ first, last }: Column): string {
  const end = last < 10_000 ? String(last) : `…${String(last).slice(-3)}`;
  if (first === last) return end;
  return last < 1_000 ? `${first}–${end}` : `to ${end}`;
}
