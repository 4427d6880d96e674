/** Types for how exactly a conclusion is dated, and how firmly the source supports it. */

/** The bounds of when a change happened. Either may be infinite; equal bounds are an exact time. */
export interface When {
  readonly earliest: number;
  readonly latest: number;
}

/** Follows the words for a problem that lasted on both sides of a gap. */
export const UNWATCHED = "Nothing is known of the time without data.";

/**
 * The support for a conclusion: a log line states it, it is inferred from several lines, or a line
 * only hints at it.
 */
export type Basis = "stated" | "inferred" | "hinted";

/**
 * Dates a change between the last evidence of the old state and the first of the new (Rule 3 of
 * docs/reference/diagnosis-rules.md). The time is exact only with `isEvent`, when the log line is
 * the event itself: a win, a shutdown, a connection that closes.
 */
export function changeBetween(lastOld: number, firstNew: number, isEvent = false): When {
  return { earliest: isEvent ? firstNew : Math.min(lastOld, firstNew), latest: firstNew };
}

/** Dates a change that happened at `firstNew` or earlier, with no evidence of the old state. */
export function changeBy(firstNew: number, isEvent = false): When {
  return changeBetween(-Infinity, firstNew, isEvent);
}
