/** Decides which changes of leader are churn, for streams, bridges and logs alike. */

/** Churn is at least `CHANGES` changes of leader within `WITHIN_MS`. */
const CHANGES = 3;
const WITHIN_MS = 900_000;
/**
 * Churn is over once a leader has stayed `times` as long as the `lastLeaders` usually did. The time
 * required lies between `leastMs` and `mostMs`.
 */
const HOLD = { times: 3, lastLeaders: 9, leastMs: 10_000, mostMs: 300_000 };

/**
 * Returns how long a leader must stay in office to end churn, given the times of the changes. It
 * uses the median time in office, so that one calm spell doesn't keep the alarm on for minutes.
 */
export function holdThatEndsChurn(times: readonly number[]): number {
  const last = times.slice(-HOLD.lastLeaders - 1);
  const holds = last.slice(1).map((time, index) => time - (last[index] ?? time));
  const usual = holds.toSorted((a, b) => a - b)[Math.floor((holds.length - 1) / 2)] ?? 0;
  return Math.min(HOLD.mostMs, Math.max(HOLD.leastMs, HOLD.times * usual));
}

/**
 * Groups changes of leader into periods of churn, and drops those that belong to none. Pass only
 * the changes that nothing explains, sorted by time.
 */
export function churnRuns<Change>(
  changes: readonly Change[],
  timeOf: (change: Change) => number,
): readonly (readonly Change[])[] {
  const runs: Change[][] = [];
  let last = -Infinity;
  for (const [index, change] of changes.entries()) {
    const first = index - CHANGES + 1;
    const earliest = changes[first];
    if (earliest === undefined || timeOf(change) - timeOf(earliest) > WITHIN_MS) continue;
    if (first > last) runs.push([]);
    runs.at(-1)?.push(...changes.slice(Math.max(first, last + 1), index + 1));
    last = index;
  }

  return runs;
}
