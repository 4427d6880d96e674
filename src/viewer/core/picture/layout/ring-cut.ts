/** Finds a straight cut through a ring of nodes, so that a split in two needn't move them. */
import type { Point } from "../../base/index.ts";
import type { NodePlace } from "./bounds.ts";

/** The points that lie `offset` along the unit vector `normal`. It points to the second side. */
export interface CutLine {
  readonly normal: Point;
  readonly offset: number;
}

const DIRECTIONS = 120;
/** The gap between the sides that leaves room for the arrows that end at the cut. */
const LEAST_GAP = { radii: 3.6, pixels: 110 };
/** The least distance from the cut to a node's centre, in radii. */
const CLEARANCE = 1.6;

export function offsetAlong(normal: Point, { x, y }: Point): number {
  return normal.x * x + normal.y * y;
}

/**
 * The cut in the widest gap between two sides, if that is wide enough. `sides` lists their nodes,
 * the smaller side first. A node on neither may lie on either side of the cut. If
 * `isTight`, the gap needs no room for arrows.
 */
export function findRingCut(
  places: readonly NodePlace[],
  [few = [], many = []]: readonly (readonly number[])[],
  isTight = false,
): CutLine | undefined {
  const radius = places[0]?.radius ?? 0;
  let widest = Math.max((isTight ? 2 * CLEARANCE : LEAST_GAP.radii) * radius, LEAST_GAP.pixels);
  let best: CutLine | undefined;

  for (let turn = 0; turn < DIRECTIONS; turn += 1) {
    const angle = (2 * Math.PI * turn) / DIRECTIONS;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const offsets = places.map((place) => offsetAlong(normal, place));
    const begin = Math.max(...offsets.filter((_, node) => few.includes(node)));
    const end = Math.min(...offsets.filter((_, node) => many.includes(node)));

    for (const from of offsets.filter((offset) => begin <= offset && offset < end)) {
      const gap = Math.min(...offsets.filter((offset) => offset > from)) - from;
      if (gap <= widest) continue;

      // In a narrow gap the smaller side gets the room, since all its arrows may end at the cut.
      const room = Math.min(gap - CLEARANCE * radius, LEAST_GAP.radii * radius);
      widest = gap;
      best = { normal, offset: from + Math.max(gap / 2, room) };
    }
  }

  return best;
}
