/** Maps time to positions along a `LeaderStrip`. Lengths are in layout units (see `useSize`). */
import { clamp, firstIndexWhere } from "#viewer/core/base/index.ts";
import { em } from "./ring-layout.ts";

export interface StripStop {
  readonly at: number;
  /** The row of the strip, counted from 0. */
  readonly lane: number;
  /** The room that `stretchedScale` leaves before the next stop in the same lane. */
  readonly width?: number;
}

export interface StripScale {
  readonly width: number;
  /** Left edge of each stop, in input order. */
  readonly lefts: readonly number[];
  readonly xOf: (at: number) => number;
  readonly toCss: (length: number) => string;
}

/** Spreads the time from 0 to `until` evenly over the strip, which therefore never scrolls. */
export function evenScale(
  stops: readonly StripStop[],
  until: number,
  visibleWidth: number,
): StripScale {
  const width = Math.max(1, visibleWidth);
  const xOf = (at: number): number => (at * width) / until;
  return {
    width,
    lefts: stops.map(({ at }) => xOf(at)),
    xOf,
    // Percentages follow a resize at once, before the strip has been measured again.
    toCss: (length) => `${(100 * length) / width}%`,
  };
}

/**
 * Lets time run evenly where it can, and stretches it where a label needs room, so that every label
 * can be read. The result exceeds `visibleWidth` only if the labels need that. `stops` must be
 * sorted by time.
 */
export function stretchedScale(
  stops: readonly StripStop[],
  [from, until]: readonly [number, number],
  visibleWidth: number,
): StripScale & { readonly timeOf: (x: number) => number } {
  const times = [from, ...stops.map(({ at }) => at), until];
  const place = (perMs: number): number[] => {
    const free: number[] = [];
    const xs = [0];
    for (const [index, at] of times.slice(1).entries()) {
      const stop = stops[index];
      const even = (xs[index] ?? 0) + (at - (times[index] ?? at)) * perMs;
      const x = Math.max(even, ...(stop ? [free[stop.lane] ?? 0] : free.filter(Boolean)));
      if (stop) free[stop.lane] = x + (stop.width ?? 0);
      xs.push(x);
    }

    return xs;
  };

  // Search for the largest time scale that fits. Time always gets at least a quarter of the width,
  // so that even a crowded strip shows which pauses were long.
  let low = visibleWidth / 4;
  let high = visibleWidth;
  const span = Math.max(1, until - from);
  for (let round = 0; round < 12; round += 1) {
    const middle = (low + high) / 2;
    if ((place(middle / span).at(-1) ?? 0) > visibleWidth) {
      high = middle;
    } else {
      low = middle;
    }
  }

  const xs = place(low / span);
  return {
    width: xs.at(-1) ?? 0,
    lefts: xs.slice(1, -1),
    xOf: (at) => interpolate(times, xs, at),
    timeOf: (x) => interpolate(xs, times, x),
    toCss: em,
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
