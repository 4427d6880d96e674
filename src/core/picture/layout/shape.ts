/**
 * Lays out up to `CIRCLE_LIMIT` nodes in simulation units: on one ring, or one per side of a split.
 */
import { type Point, distance, sumOf } from "../../base/index.ts";
import { type Body, STRENGTH, settle } from "./forces.ts";

export const CIRCLE_LIMIT = 15;

const RING = 150;
const TOTAL_CHARGE = -2_500;
/** A side's ring grows once it has more than ten nodes. `gap` is divided among the dividers. */
const SIDE = { ring: 100, perNode: 10, gap: 240 };

export interface RestingNode extends Body {
  /** The number of its side, from the left. */
  readonly side: number;
  /** The unit vector from the middle of its ring; zero for a node that is alone. */
  readonly outwards: Point;
}

export interface Shape {
  readonly nodes: readonly RestingNode[];
  readonly charge: number;
  readonly sideCount: number;
}

type Slot = Pick<RestingNode, "anchor" | "side" | "outwards">;

/** Nodes are indexed in name order. Nodes on none of the `sides` form an extra, last side. */
export function shapeOf(count: number, sides: readonly (readonly number[])[]): Shape {
  // Two nodes stand side by side, as text is read and as most stages are shaped.
  const first = count === 2 ? -0.5 : 0;
  const slots =
    sides.length > 1
      ? slotsOfSides(count, sides)
      : Array.from({ length: count }, (_, node) => slotAt(onRing(first + node, count), RING, 0, 0));
  const radius = Math.min(40, 120 * Math.sin(Math.PI / Math.max(2, count)));
  const charge = TOTAL_CHARGE / count;
  // A single ring starts where anchors and charge balance, which speeds up the first picture.
  const push = (-charge * (count - 1)) / (2 * STRENGTH.anchor * RING ** 2);
  const out = sides.length > 1 ? 1 : 0.5 + Math.sqrt(0.25 + push);
  const bodies = slots.map(({ anchor, side, outwards }) => {
    return { anchor, side, outwards, radius, x: anchor.x * out, y: anchor.y * out };
  });
  const rest = settle(bodies, charge);
  const nodes = bodies.map((body, node) => ({ ...body, ...rest[node] }));
  return { nodes, charge, sideCount: Math.max(0, ...slots.map(({ side }) => side)) + 1 };
}

/** Puts the sides in a row, ordered and rotated so that their nodes move as little as possible. */
function slotsOfSides(count: number, sides: readonly (readonly number[])[]): readonly Slot[] {
  const meanX = (side: readonly number[]): number => mean(side.map((i) => onRing(i, count).x));
  const row = sides.toSorted((a, b) => meanX(a) - meanX(b) || Math.min(...a) - Math.min(...b));
  const rest = [...Array(count).keys()].filter((node) => !sides.flat().includes(node));
  if (rest.length > 0) row.push(rest);
  const slots: Slot[] = [];
  let left = 0;
  for (const [index, side] of row.entries()) {
    const ring = Math.max(SIDE.ring, SIDE.perNode * side.length);
    const travel = side.map((_, turn) =>
      mean(side.map((node, k) => distance(onRing(node, count), onRing(k + turn, side.length)))),
    );
    const turn = travel.indexOf(Math.min(...travel));
    for (const [k, node] of side.entries()) {
      slots[node] = slotAt(onRing(k + turn, side.length), ring, left + ring, index);
    }
    left += 2 * ring + SIDE.gap / (row.length - 1);
  }
  return slots;
}

function slotAt(outwards: Point, ring: number, middle: number, side: number): Slot {
  return { anchor: { x: middle + ring * outwards.x, y: ring * outwards.y }, outwards, side };
}

/** Clockwise from the top of the unit circle. */
function onRing(index: number, count: number): Point {
  const angle = (2 * Math.PI * index) / count;
  return count < 2 ? { x: 0, y: 0 } : { x: Math.sin(angle), y: -Math.cos(angle) };
}

/** Rounded, so that symmetric choices tie on every machine. */
function mean(numbers: readonly number[]): number {
  return Math.round((1_000 * sumOf(numbers)) / numbers.length);
}
