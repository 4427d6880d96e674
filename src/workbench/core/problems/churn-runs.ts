/** Decides which changes of leader are churn, for streams, bridges and logs alike. */

/** Churn is at least `CHANGES` changes of leader within `WITHIN_MS`. */
const CHANGES = 3;
const WITHIN_MS = 900_000;
/**
 * Churn is over once a leader has stayed `times` as long as the `lastLeaders` usually did. The time
 * required lies between `leastMs` and `mostMs`.
 */
const HOLD = { times: 3, lastLeaders: 9, leastMs: 10_000, mostMs: 300_000 };

/** A period of churn, as the indexes of its first and last change. */
export interface ChurnRun {
  readonly first: number;
  last: number;
}

/**
 * Returns how long a leader must stay in office to end this churn, given the times of all changes.
 * It uses the median time in office, so that one calm spell doesn't keep the alarm on for minutes.
 */
export function holdThatEndsChurn(times: readonly number[], { first, last }: ChurnRun): number {
  const latest = times.slice(Math.max(first, last - HOLD.lastLeaders), last + 1);
  const holds = latest.slice(1).map((time, index) => time - (latest[index] ?? time));
  const usual = holds.toSorted((a, b) => a - b)[Math.floor((holds.length - 1) / 2)] ?? 0;
  return Math.min(HOLD.mostMs, Math.max(HOLD.leastMs, HOLD.times * usual));
}

/**
 * Brings `runs` up to date with the times of the changes. Those before the index `changedFrom` are
 * as they were at the last call, so only the end is read. Returns how many runs it left untouched.
 */
export function updateChurnRuns(
  runs: ChurnRun[],
  times: readonly number[],
  changedFrom: number,
): number {
  // A run may pass over a change that is not close to the two before it. Where it ends without the
  // later ones shows only by reading again from here.
  const from = Math.max(0, changedFrom - CHANGES + 1);
  runs.length = runs.findLastIndex(({ first }) => first + CHANGES <= from) + 1;
  const untouched = Math.max(0, runs.length - 1);
  let run = runs.at(-1);
  if (run !== undefined) run.last = Math.min(run.last, from - 1);

  for (let last = Math.max(from, CHANGES - 1); last < times.length; last++) {
    const first = last - CHANGES + 1;
    if ((times[last] ?? 0) - (times[first] ?? 0) > WITHIN_MS) continue;

    if (run === undefined || first > run.last) {
      run = { first, last };
      runs.push(run);
    }
    run.last = last;
  }

  return untouched;
}

/**
 * Groups changes of leader into periods of churn, and drops those that belong to none. Pass only
 * the changes that nothing explains, sorted by time.
 */
export function churnRuns<Change>(
  changes: readonly Change[],
  timeOf: (change: Change) => number,
): readonly (readonly Change[])[] {
  const runs: ChurnRun[] = [];
  updateChurnRuns(runs, changes.map(timeOf), 0);
  return runs.map(({ first, last }) => changes.slice(first, last + 1));
}
