/**
 * Chooses which log indexes the grid's columns show. The newest entries have their own, except that
 * equal entries from before the viewer came share one. If logs conflict, the columns begin at the
 * conflict; during a replay, they surround the replayed entry.
 */
import {
  type LogColumn,
  type ReplicatedLogs,
  endsAround,
  joinColumns,
  nameIn,
  nameText,
  termInRuns,
} from "#workbench/core/stream/replicated-log/index.ts";

export const COLUMNS = 6;
/** This many of the newest entries share no column during a conflict. */
const NEWEST = 3;
/** An overwritten entry keeps a column until the log has grown by this many entries, or terms. */
const OVERWRITTEN_KEPT = { entries: 20, terms: 3 };

export function logColumnsOf(logs: ReplicatedLogs, followed?: number): readonly LogColumn[] {
  const members = [...logs.members.values()];
  const newest = Math.max(1, ...members.map(({ lastIndex }) => lastIndex));

  const firstKnown = Math.min(
    followed ?? newest,
    ...(logs.unwatched ?? []).map(({ last }) => last),
    ...members.flatMap(({ runs }) => runs[0]?.first ?? []),
  );

  const start = Math.max(
    1,
    firstKnown,
    (followed === undefined ? newest + 1 : followed + 3) - COLUMNS,
  );
  if (followed !== undefined) return columnsFrom(logs, start, followed);

  const overwritten = latestOverwritten(logs, newest);
  const conflicts = [firstConflict(logs), Math.min(...overwritten.map(({ first }) => first))];
  const from = Math.min(...conflicts);
  if (from < start) return columnsAcross(logs, conflicts, newest);

  // An overwritten log may have been longer than any is now.
  const formerEnd = Math.max(...overwritten.map(({ last }) => last));
  return columnsFrom(
    logs,
    Math.max(start, Math.min(formerEnd + 1 - COLUMNS, from, newest + 1 - NEWEST)),
  );
}

/** The entries that were overwritten last, while that is still news. */
function latestOverwritten({ members }: ReplicatedLogs, newest: number): readonly LogColumn[] {
  const recent = [...members.values()].flatMap(({ overwritten, runs }) => {
    const lost = overwritten?.at(-1);
    if (lost === undefined || lost.last <= newest - OVERWRITTEN_KEPT.entries) return [];
    const termsSince = runs.filter(({ first }) => first > lost.last).length;
    return termsSince < OVERWRITTEN_KEPT.terms ? lost : [];
  });
  const latest = Math.max(...recent.map(({ first }) => first));
  return recent.filter(({ last }) => last >= latest);
}

/** One column for each entry from `start` on, and one for each run of equal, unwatched entries. */
function columnsFrom(logs: ReplicatedLogs, start: number, followed?: number): readonly LogColumn[] {
  const { members, unwatched = [] } = logs;
  const standsOut = (index: number): boolean =>
    index === followed ||
    [...members.values()].some(({ runs }) =>
      nameText(logs, { index, term: termInRuns(runs, index) ?? 0 }),
    );
  const inView = Array.from({ length: COLUMNS }, (_, at) => start + at);
  const ends = [...edgesOf(logs), ...endsAround([...unwatched, ...inView.filter(standsOut)])];

  let next = start;
  return inView.map(() => {
    const column = unwatched.some(({ first, last }) => first <= next && next <= last)
      ? {
          first: Math.max(...ends.filter((end) => end < next)) + 1,
          last: Math.min(...ends.filter((end) => end >= next)),
        }
      : { first: next, last: next };
    next = column.last + 1;
    return column;
  });
}

/**
 * The lowest index at which two logs have different terms; Infinity if there is none. Logs can only
 * begin to differ where a run of entries with one term begins, so only those indexes are checked.
 */
function firstConflict({ members }: ReplicatedLogs): number {
  const logs = [...members.values()];
  const starts = new Set(logs.flatMap(({ runs }) => runs.map(({ first }) => first)));
  const differs = (index: number): boolean =>
    new Set(logs.flatMap(({ runs }) => termInRuns(runs, index) ?? [])).size > 1;
  return Math.min(...[...starts].filter(differs));
}

/**
 * Fits the indexes from the first conflict up to `to` into the columns. Older entries that look
 * alike in every log share a column. If there are still too many, only the entries that matter most
 * are shown.
 */
function columnsAcross(
  logs: ReplicatedLogs,
  conflicts: readonly number[],
  to: number,
): LogColumn[] {
  const from = Math.min(...conflicts);
  const inRange = (indexes: readonly number[]) =>
    new Set(indexes.filter((index) => index >= from && index <= to));
  const latest = Array.from({ length: COLUMNS }, (_, back) => to - back);
  const newest = latest.slice(0, NEWEST);
  const writes = lastWrites(logs, 1);
  const ownEnds = endsAround([...newest, ...writes]);
  const ends = inRange([...ownEnds, ...edgesOf(logs)]);
  const isCrowded = ends.size > COLUMNS;
  const wanted = isCrowded
    ? [...newest, ...conflicts, ...writes, ...lastWrites(logs, COLUMNS)]
    : ends;
  const columns = joinColumns([...inRange([...wanted, ...latest])].slice(0, COLUMNS), from);

  return isCrowded ? columns.map(({ last }) => ({ first: last, last })) : columns;
}

/** The indexes of up to `count` known writes among each log's last entries; newest first. */
function lastWrites(logs: ReplicatedLogs, count: number): readonly number[] {
  const found = [...logs.members.values()].flatMap(({ runs, lastIndex }) => {
    const isWrite = (index: number): boolean =>
      nameIn(logs, { index, term: termInRuns(runs, index) ?? 0 })?.kind === "write";
    return Array.from({ length: COLUMNS }, (_, back) => lastIndex - back)
      .filter(isWrite)
      .slice(0, count);
  });
  return found.toSorted((a, b) => b - a);
}

/** The indexes after which some log's cells change their look. */
function edgesOf({ members, committed }: ReplicatedLogs): readonly number[] {
  return [...members.values()].flatMap((log) => [
    ...endsAround([log.runs, log.labels ?? [], log.overwritten ?? [], committed].flat()),
    log.lastIndex,
    log.commitIndex ?? 0,
    log.snapshotIndex ?? 0,
    log.incomingIndex ?? 0,
  ]);
}

/**
 * The heading of a column. A long index is cut to its last digits; the caption gives one in full.
 */
export function headingOf({ first, last }: LogColumn): string {
  const end = last < 10_000 ? String(last) : `…${String(last).slice(-3)}`;
  if (first === last) return end;
  return last < 1_000 ? `${first}–${end}` : `to ${end}`;
}
