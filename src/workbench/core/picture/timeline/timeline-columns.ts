/** Divides a time window into columns of one pixel, and finds the runs of one status in them. */
import { topPriorityCode } from "./read-timeline.ts";
import type { Track } from "../../history/detect/tracks/index.ts";
import { type TimeWindow, spanOf } from "../axis/time-window.ts";

export interface TimelineColumns {
  readonly begin: number;
  /** The width of a column in milliseconds. */
  readonly step: number;
  readonly count: number;
  /** The columns with known data: from `first` up to, not including, `last`. */
  readonly first: number;
  readonly last: number;
}

export function columnsOf(
  window: TimeWindow,
  count: number,
  from: number,
  liveTime: number,
): TimelineColumns {
  const begin = window.from;
  const step = spanOf(window) / Math.max(1, count);
  const inside = (x: number): number => Math.min(count, Math.max(0, x));
  const first = inside(Math.floor((from - begin) / step));
  const last = Math.max(first, inside(Math.ceil((liveTime - begin) / step)));
  return { begin, step, count, first, last };
}

/** The column of an instant, with its fraction. */
export function xOf({ begin, step }: TimelineColumns, at: number): number {
  return (at - begin) / step;
}

/**
 * Calls `run` for each run of columns with one code, from left to right. `index` is the run's
 * segment, or -1 for a column with several segments, which gets the code with the highest priority.
 */
export function forEachRun(
  track: Track<unknown>,
  columns: TimelineColumns,
  run: (x0: number, x1: number, code: number, index: number) => void,
): void {
  const { begin, step, first, last } = columns;
  let x = first;
  let index = track.indexAt(begin + x * step);
  while (x < last) {
    // Skip the segments that end at or before the start of this column.
    while (index + 1 < track.length && track.beginOf(index + 1) <= begin + x * step) index += 1;
    const end = track.lastBefore(begin + (x + 1) * step, index);
    if (end !== index) {
      // The column holds several segments. `index` is -1 if it begins before the track, and that
      // part is ignored.
      run(x, x + 1, topPriorityCode(track.codesIn(Math.max(0, index), end)), -1);
      index = end;
      x += 1;
      continue;
    }

    const isLast = index + 1 >= track.length;
    const until = isLast ? last : Math.floor((track.beginOf(index + 1) - begin) / step);
    const x1 = Math.min(last, Math.max(x + 1, until));
    if (index >= 0) run(x, x1, track.codeOf(index), index);
    x = x1;
  }
}
