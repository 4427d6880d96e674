/**
 * Computes the dashed lines that separate the groups of a partitioned network in the classroom's
 * ring of servers. No line crosses a connection within a group.
 */
import { type Point, distance } from "../../base/index.ts";

export interface GroupedNode extends Point {
  /** Nodes with the same number reach each other. */
  readonly group: number;
}

interface NetworkCut {
  readonly lines: readonly (readonly [from: Point, to: Point])[];
}

/**
 * Returns one line between two groups, or lines that meet in the middle between more. Returns
 * undefined if there is only one group, or if the groups are interleaved so that no line could
 * separate them. `beyond` is how far the lines extend outside the ring of nodes.
 */
export function networkCut(nodes: readonly GroupedNode[], beyond: number): NetworkCut | undefined {
  const center = middleOf(nodes);
  const around = nodes.toSorted((a, b) => angleOf(center, a) - angleOf(center, b));

  const gaps = around.flatMap((node, index) => {
    const next = around[(index + 1) % around.length] ?? node;
    return node.group === next.group ? [] : [middleOf([node, next])];
  });

  const [first, second] = gaps;
  if (first === undefined || second === undefined) return undefined;
  if (gaps.length !== new Set(nodes.map(({ group }) => group)).size) return undefined;

  const [one, other] = around;
  if (around.length === 2 && one !== undefined && other !== undefined) {
    const across = { x: first.x + one.y - other.y, y: first.y + other.x - one.x };
    return { lines: [[between(first, across, -0.5), between(first, across, 0.5)]] };
  }

  // The lines meet here, because all connections within a group lie further out than this point.
  const meeting = middleOf(gaps);
  if (gaps.length === 2) {
    const line = [longer(second, first, beyond), longer(first, second, beyond)] as const;
    return { lines: [line] };
  }

  const lines = gaps.map((gap) => [meeting, longer(meeting, gap, beyond)] as const);
  return { lines };
}

function angleOf(center: Point, { x, y }: Point): number {
  return Math.atan2(y - center.y, x - center.x);
}

function middleOf(points: readonly Point[]): Point {
  const count = Math.max(1, points.length);
  return {
    x: points.reduce((sum, { x }) => sum + x, 0) / count,
    y: points.reduce((sum, { y }) => sum + y, 0) / count,
  };
}

function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Extends the line by `more` beyond `to`, and returns its new end. */
function longer(from: Point, to: Point, more: number): Point {
  return between(from, to, 1 + more / (distance(from, to) || 1));
}
