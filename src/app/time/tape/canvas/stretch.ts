/** The marked stretch of time: its ends can be moved, and each has a grip in the page. */
import { clamp } from "../../../../core/base/index.ts";
import type { TimeBounds } from "../../../../core/picture/axis/time-window.ts";
import type { TapeScene, TimeRange } from "../../../../core/picture/tape/index.ts";

export type StretchEnd = "begin" | "end";

/** In CSS pixels from the tape's left edge; what is out of view is cut off. */
export interface StretchInView extends TimeRange {
  readonly x0: number;
  readonly x1: number;
}

export function isSameRange(a: TimeRange, b: TimeRange | undefined): boolean {
  return a.begin === b?.begin && a.end === b.end;
}

/** The ends never change places. */
export function withEndAt(
  stretch: TimeRange,
  end: StretchEnd,
  at: number,
  { from, to }: TimeBounds,
): TimeRange {
  const wanted = end === "begin" ? Math.min(at, stretch.end - 1) : Math.max(at, stretch.begin + 1);
  return { ...stretch, [end]: clamp(wanted, from, to) };
}

export function stretchInView(
  stretch: TimeRange | undefined,
  { stretch: pixels }: TapeScene,
  scale: number,
): StretchInView | undefined {
  if (stretch === undefined || pixels === undefined) return undefined;
  return { ...stretch, x0: pixels.x0 * scale, x1: pixels.x1 * scale };
}
