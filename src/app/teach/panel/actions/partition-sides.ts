/** Divides the nodes by a line that the viewer drew. */
import type { Point } from "../../../../core/base/index.ts";

export interface DrawnLine {
  readonly from: Point;
  readonly to: Point;
}

export interface PartitionSides<T> {
  /** To the left, looking along the line. */
  readonly left: readonly T[];
  readonly right: readonly T[];
}

/** A shorter stroke was drawn by accident. */
const MIN_LENGTH = 24;

export function isLongEnough({ from, to }: DrawnLine): boolean {
  return Math.hypot(to.x - from.x, to.y - from.y) >= MIN_LENGTH;
}

/** The line counts as endless, so that a short stroke through the middle is enough. */
export function sidesOf<T>(
  line: DrawnLine,
  places: readonly (Point & { readonly of: T })[],
): PartitionSides<T> {
  const left: T[] = [];
  const right: T[] = [];
  for (const place of places) (isLeft(line, place) ? left : right).push(place.of);
  return { left, right };
}

/** On the screen y grows downwards, so that left is where the cross product is negative. */
function isLeft({ from, to }: DrawnLine, { x, y }: Point): boolean {
  return (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) < 0;
}

/** The same line, long enough to leave a picture of any size. */
export function extendLine({ from, to }: DrawnLine): DrawnLine {
  const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  const beyond = 10_000 / length;
  const dx = (to.x - from.x) * beyond;
  const dy = (to.y - from.y) * beyond;
  return { from: { x: from.x - dx, y: from.y - dy }, to: { x: to.x + dx, y: to.y + dy } };
}
