/** Finds a place for the client's box: near the server that it asked, and clear of all else. */
import { type Point, distance } from "../../../../core/base/index.ts";
import { type RingLayout, type Segment, firstCrossing, pointBetween } from "../../picture/index.ts";

/** A rectangle in layout units. `x` and `y` are its centre. */
export interface ClientArea extends Point {
  readonly width: number;
  readonly height: number;
}

interface Obstacles {
  /** The areas that servers, labels, crosses and buttons occupy. */
  readonly taken: readonly ClientArea[];
  /** The lines of network cuts. The client should be on the same side of them as its server. */
  readonly cut: readonly Segment[];
}

export const CLIENT_SIZE = { width: 114, height: 43 };

const GRID = 4;
const GAP = 4;
const BEST_ARROW = 36;
const SHORTEST_ARROW = 14;
/**
 * The penalty for each flaw of a place. For scale, each unit by which the arrow misses its best
 * length costs 1.
 */
const COSTS = {
  coveredUnit: 4,
  crossing: 80,
  noArrow: 2_000,
  onWires: 150,
  overCut: 400,
  move: 60,
};

/** The client's arrow, from the edge of its box to the edge of the server. */
export function clientArrow(box: Point, server: Point, { timerRadius }: RingLayout): Segment {
  const toSide = (CLIENT_SIZE.width / 2 + GAP) / Math.abs(server.x - box.x);
  const toTop = (CLIENT_SIZE.height / 2 + GAP) / Math.abs(server.y - box.y);
  const toServer = 1 - (timerRadius + GAP) / Math.max(1, distance(box, server));
  const start = pointBetween(box, server, Math.min(toSide, toTop, toServer));
  return [start, pointBetween(box, server, toServer)];
}

/**
 * Finds the place with the lowest cost on a grid. Moving away from the previous place, `before`,
 * has a cost too, so that the box rarely jumps.
 */
export function clientPlace(
  layout: RingLayout,
  server: Point,
  { taken, cut }: Obstacles,
  before?: Point,
): Point {
  const { width, height } = CLIENT_SIZE;
  const others = taken.filter((area) => distance(area, server) > GAP);
  let best = layout.center;
  let lowest = Infinity;
  for (let x = width / 2 + GAP; x <= layout.width - width / 2; x += GRID) {
    for (let y = height / 2; y <= layout.height - height / 2; y += GRID) {
      const box = { x, y, width: width + GAP, height: height + GAP };
      let cost = x === before?.x && y === before.y ? 0 : COSTS.move;
      for (const area of taken) cost += COSTS.coveredUnit * overlap(box, area);
      if (cost >= lowest) continue;
      if (liesOnWires(box, layout)) cost += COSTS.onWires;
      if (cut.some((line) => crosses(line, box))) cost += COSTS.overCut;
      if (firstCrossing([box, server], cut) !== undefined) cost += COSTS.overCut;
      cost += arrowCost(clientArrow(box, server, layout), others);
      if (cost >= lowest) continue;
      lowest = cost;
      best = { x, y };
    }
  }
  return best;
}

function arrowCost(arrow: Segment, taken: readonly ClientArea[]): number {
  const length = distance(...arrow);
  if (length < SHORTEST_ARROW) return COSTS.noArrow;
  const crossed = taken.filter((area) => crosses(arrow, area));
  return Math.abs(length - BEST_ARROW) + COSTS.crossing * crossed.length;
}

function liesOnWires(box: ClientArea, { servers }: RingLayout): boolean {
  const next = (index: number, step: number) => servers[(index + step) % servers.length] ?? box;
  const steps = [1, Math.floor(servers.length / 2)];
  return servers.some((at, index) => steps.some((step) => crosses([at, next(index, step)], box)));
}

/** Whether a segment crosses a rectangle, by the separating axis test. */
function crosses([from, to]: Segment, area: ClientArea): boolean {
  const middle = pointBetween(from, to, 0.5);
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const across = Math.abs(dx * (area.y - middle.y) - dy * (area.x - middle.x));
  return (
    2 * Math.abs(area.x - middle.x) < area.width + Math.abs(dx) &&
    2 * Math.abs(area.y - middle.y) < area.height + Math.abs(dy) &&
    2 * across < Math.abs(dx) * area.height + Math.abs(dy) * area.width
  );
}

function overlap(one: ClientArea, other: ClientArea): number {
  const width = (one.width + other.width) / 2 - Math.abs(one.x - other.x);
  const height = (one.height + other.height) / 2 - Math.abs(one.y - other.y);
  return Math.max(0, width) * Math.max(0, height);
}
