/** The marked time range: its ends can be moved, and each has a grip in the page. */
import { clamp } from "#viewer/core/base/index.ts";
import type { TimeBounds } from "#workbench/core/picture/axis/time-window.ts";
import type { TimelineScene, TimelineRange } from "#workbench/core/picture/timeline/index.ts";

export type TimeRangeEnd = "begin" | "end";

/**
 * The marked time range, with the positions of its ends in CSS pixels from the timeline's left
 * edge. The positions are limited to the visible part.
 */
export interface TimeRangeInView extends TimelineRange {
  readonly x0: number;
  readonly x1: number;
}

export function isSameRange(a: TimelineRange, b: TimelineRange | undefined): boolean {
  return a.begin === b?.begin && a.end === b.end;
}

/** Moves one end of the time range to `at`, but not beyond the other end or the bounds. */
export function withEndAt(
  timeRange: TimelineRange,
  end: TimeRangeEnd,
  at: number,
  { from, to }: TimeBounds,
): TimelineRange {
  const wanted =
    end === "begin" ? Math.min(at, timeRange.end - 1) : Math.max(at, timeRange.begin + 1);
  return { ...timeRange, [end]: clamp(wanted, from, to) };
}

export function timeRangeInView(
  timeRange: TimelineRange | undefined,
  { timeRange: pixels }: TimelineScene,
  scale: number,
): TimeRangeInView | undefined {
  if (timeRange === undefined || pixels === undefined) return undefined;
  return { ...timeRange, x0: pixels.x0 * scale, x1: pixels.x1 * scale };
}
