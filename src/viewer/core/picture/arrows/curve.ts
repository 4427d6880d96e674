/** The line that an arrow and its packets follow from one node to another, in screen pixels. */
import type { Point } from "../../base/index.ts";
import type { Box } from "../layout/index.ts";

export interface Curve extends Point {
  /**
   * The vector from the curve's start to its end. For a loop, `x` and `y` are the centre and
   * `spanX` is the radius.
   */
  readonly spanX: number;
  readonly spanY: number;
  /**
   * How far the curve's middle lies to the right of the straight line, as a fraction of its length.
   */
  readonly bow: number;
  readonly isLoop: boolean;
}

/**
 * Returns a point on the curve; `share` is 0 at the start and 1 at the end. A loop runs clockwise
 * from its lowest point.
 */
export function pointOn({ x, y, spanX, spanY, bow, isLoop }: Curve, share: number): Point {
  if (isLoop) {
    const angle = share * 2 * Math.PI;
    return { x: x - spanX * Math.sin(angle), y: y + spanX * Math.cos(angle) };
  }
  const aside = 4 * bow * share * (1 - share);
  return { x: x + spanX * share - spanY * aside, y: y + spanY * share + spanX * aside };
}

/** Returns the curve's direction at a fraction of its length, as a unit vector. */
export function headingOn(curve: Curve, share: number): Point {
  const from = pointOn(curve, share - 0.01);
  const to = pointOn(curve, share + 0.01);
  const x = to.x - from.x;
  const y = to.y - from.y;
  const length = Math.sqrt(x * x + y * y) || 1;
  return { x: x / length, y: y / length };
}

/** Returns the approximate length, which is never 0. */
export function lengthOf({ spanX, spanY, bow, isLoop }: Curve): number {
  const squared = (spanX * spanX + spanY * spanY) * (1 + 4.5 * bow * bow);
  return (isLoop ? 2 * Math.PI * spanX : Math.sqrt(squared)) || 1;
}

/** The sampling step, which is smaller than the height of any text. */
const STEP = 12;

/** Whether the curve passes through the box, or within `margin` of it. */
export function touches(curve: Curve, { left, top, right, bottom }: Box, margin: number): boolean {
  const length = lengthOf(curve);
  for (let along = 0; ;) {
    const { x, y } = pointOn(curve, Math.min(1, along / length));
    const away = Math.max(left - x, x - right, top - y, y - bottom) - margin;
    if (away < 0) return true;
    if (!(along < length)) return false;
    along += Math.max(STEP, away) / 2;
  }
}
