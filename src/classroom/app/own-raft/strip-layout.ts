/**
 * Places a test's steps and leaders along the timeline. Time runs evenly where it can, and is
 * stretched where a label needs room: so each step can be read, however many there are.
 */
import { clamp, firstIndexWhere } from "../../../core/base/index.ts";

export interface StripStop {
  readonly at: number;
  /** Stops of one lane do not overlap. */
  readonly lane: number;
  readonly width: number;
}

export interface StripScale {
  readonly width: number;
  /** Left edge of each stop, in input order. */
  readonly lefts: readonly number[];
  readonly xOf: (at: number) => number;
  readonly timeOf: (x: number) => number;
}

/** `stops`: sorted by time. The result is wider than `visibleWidth` only if the labels need that. */
export function stripScale(
  stops: readonly StripStop[],
  [from, until]: readonly [number, number],
  visibleWidth: number,
): StripScale {
  const times = [from, ...stops.map(({ at }) => at), until];
  const place = (perMs: number): number[] => {
    const free: number[] = [];
    const xs = [0];
    for (const [index, at] of times.slice(1).entries()) {
      const stop = stops[index];
      const even = (xs[index] ?? 0) + (at - (times[index] ?? at)) * perMs;
      const x = Math.max(even, ...(stop ? [free[stop.lane] ?? 0] : free.filter(Boolean)));
      if (stop) free[stop.lane] = x + stop.width;
      xs.push(x);
    }
    return xs;
  };
  // Even a crowded timeline shows which pauses were long.
  let low = visibleWidth / 4;
  let high = visibleWidth;
  const span = Math.max(1, until - from);
  for (let round = 0; round < 12; round += 1) {
    const middle = (low + high) / 2;
    if ((place(middle / span).at(-1) ?? 0) > visibleWidth) high = middle;
    else low = middle;
  }
  const xs = place(low / span);
  return {
    width: xs.at(-1) ?? 0,
    lefts: xs.slice(1, -1),
    xOf: (at) => interpolate(times, xs, at),
    timeOf: (x) => interpolate(xs, times, x),
  };
}

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const next = firstIndexWhere(0, from.length, (index) => (from[index] ?? 0) > value);
  const before = Math.max(0, next - 1);
  const [start = 0, end = start] = from.slice(before, before + 2);
  const [first = 0, last = first] = to.slice(before, before + 2);
  return end === start
    ? first
    : first + (last - first) * clamp((value - start) / (end - start), 0, 1);
}
