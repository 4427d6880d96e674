/** Finds the arrow or node under a point of the sequence view. */
import type { Point } from "#viewer/core/base/index.ts";
import { ARROW_FLAG, type Arrows, type SequenceScene, type Rect } from "./sequence-scene.ts";

/** The distance in pixels at which an arrow or a line is hit. */
const REACH_PX = 7;

function isIn({ x, y, width, height }: Rect, at: Point): boolean {
  return at.x >= x && at.x <= x + width && at.y >= y && at.y <= y + height;
}

export function laneUnder(
  {
    orientation,
    lanes,
    spacing,
    plot,
  }: Pick<SequenceScene, "orientation" | "lanes" | "spacing" | "plot">,
  at: Point,
): string | undefined {
  const position = orientation === "across" ? at.y : at.x;
  const low = orientation === "across" ? plot.y : plot.x;
  const extent = orientation === "across" ? plot.height : plot.width;
  if (position < low || position > low + extent) return undefined;
  // Inside the plot only the lane's line can be hit. In the margin with the names, the lane's whole
  // width counts.
  const reach = isIn(plot, at) ? Math.min(spacing / 2, REACH_PX) : spacing / 2;
  const near = lanes.find((lane) => Math.abs(lane.position - position) <= reach);
  return near?.uuid;
}

/**
 * Returns the index of the arrow nearest to a point, or undefined if none is close enough to be
 * hit.
 */
export function arrowUnder(arrows: Arrows, { x, y }: Point): number | undefined {
  let nearest: number | undefined;
  let nearestDistance = REACH_PX;
  for (let n = 0; n < arrows.count; n++) {
    const x1 = arrows.x1[n] ?? 0;
    const y1 = arrows.y1[n] ?? 0;
    const isSelf = ((arrows.flags[n] ?? 0) & ARROW_FLAG.self) !== 0;
    const distance = isSelf
      ? Math.hypot(x - x1, y - y1)
      : fromLine(x, y, x1, y1, arrows.x2[n] ?? 0, arrows.y2[n] ?? 0);
    if (distance > nearestDistance) continue;
    nearestDistance = distance;
    nearest = n;
  }

  return nearest;
}

function fromLine(x: number, y: number, x1: number, y1: number, x2: number, y2: number): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : ((x - x1) * dx + (y - y1) * dy) / length;
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(x - x1 - share * dx, y - y1 - share * dy);
}
