/**
 * Lays out a small cluster, of up to `CIRCLE_LIMIT` nodes, in the force simulation's units. The
 * nodes stand on one ring, or during a split on one ring for each side.
 */
import { type Point, distance, sumOf } from "../../base/index.ts";
import { type Body, STRENGTH, settle } from "./forces.ts";

export const CIRCLE_LIMIT = 15;

const RING = 150;
const TOTAL_CHARGE = -2_500;
/**
 * The ring of one side of a split has the radius `ring`, or `perNode` for each node if that is
 * more. `gap` is the total space between the sides.
 */
const SIDE = { ring: 100, perNode: 10, gap: 240 };

export interface RestingNode extends Body {
  /** The index of the node's side of a split, counted from the left. */
  readonly side: number;
  /**
   * The unit vector from the centre of the node's ring to the node; zero for a node that is alone.
   */
  readonly outwards: Point;
}

export interface Shape {
  readonly nodes: readonly RestingNode[];
  readonly charge: number;
  readonly sideCount: number;
}

type Slot = Pick<RestingNode, "anchor" | "side" | "outwards">;

/**
 * Lays out `count` nodes, indexed in the order of their names. `sides` lists the nodes on each side
 * of a split; those on none form an extra, last side.
 */
export function shapeOf(count: number, sides: readonly (readonly number[])[]): Shape {
  // Turn a ring of two nodes so that they stand side by side, which suits a wide stage.
  const first = count === 2 ? -0.5 : 0;
  const slots =
    sides.length > 1
      ? slotsOfSides(count, sides)
      : Array.from({ length: count }, (_, node) => slotAt(onRing(first + node, count), RING, 0, 0));

  const radius = Math.min(40, 120 * Math.sin(Math.PI / Math.max(2, count)));
  const charge = TOTAL_CHARGE / count;

  // Start a single ring at the size where the pull of the anchors balances the nodes' repulsion.
  // The simulation then ends sooner, and the page draws earlier.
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

/** The position of node `index` of `count` on the unit circle, clockwise from the top. */
function onRing(index: number, count: number): Point {
  const angle = (2 * Math.PI * index) / count;
  return count < 2 ? { x: 0, y: 0 } : { x: Math.sin(angle), y: -Math.cos(angle) };
}

/** The mean in thousandths. It is rounded, so that symmetric choices tie on every machine. */
function mean(numbers: readonly number[]): number {
  return Math.round((1_000 * sumOf(numbers)) / numbers.length);
}
