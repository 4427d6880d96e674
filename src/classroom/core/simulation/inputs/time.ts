/** Virtual time: whole microseconds since the world began, which avoids rounding errors. */

/** An instant or a duration; a non-negative safe integer. */
export type Microseconds = number;

/** Later than any instant, for things that are never due. Unlike Infinity it survives JSON. */
export const NEVER: Microseconds = Number.MAX_SAFE_INTEGER;

const MILLISECOND: Microseconds = 1_000;
const SECOND: Microseconds = 1_000_000;

export function milliseconds(count: number): Microseconds {
  return count * MILLISECOND;
}

export function seconds(count: number): Microseconds {
  return count * SECOND;
}

/** Converts to milliseconds, the unit of the rest of Raftglass. The result can be a fraction. */
export function inMilliseconds(time: Microseconds): number {
  return time / MILLISECOND;
}
