/** Runs d3-force's simulation to its end. The same input always gives the same positions. */
import {
  type SimulationNodeDatum,
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
} from "d3-force";
import type { Point } from "../../base/index.ts";

/** A node at its starting position. */
export interface Body extends Point {
  readonly anchor: Point;
  readonly radius: number;
  readonly isFixed?: boolean;
}

/** A link between two bodies, given by their indexes. */
interface Spring {
  readonly source: number;
  readonly target: number;
  readonly length: number;
}

/** The space that a node keeps free, in radii. */
export const COLLISION = 1.4;
const TICKS = 300;
/** Stop below this speed: the remaining ticks would move a node by less than one unit. */
const AT_REST = 0.01;
const VELOCITY_DECAY = 0.6;
export const STRENGTH = { anchor: 0.1, link: 0.05 };

type Datum = Body & SimulationNodeDatum;

/** Shared by all layouts, because each new simulation starts a timer. */
const simulation = forceSimulation<Datum>()
  .stop()
  .velocityDecay(VELOCITY_DECAY)
  // d3 uses randomness only to separate nodes at the same point.
  .randomSource(() => 0.75);

export function settle(
  bodies: readonly Body[],
  charge: number,
  springs: readonly Spring[] = [],
): readonly Point[] {
  const data = bodies.map(({ x, y, anchor, radius, isFixed }): Datum => {
    return { x, y, anchor, radius, fx: isFixed ? x : null, fy: isFixed ? y : null };
  });
  const links = forceLink<Datum, Spring>(springs.map((spring) => ({ ...spring })));
  simulation
    .force("link", null)
    .force("collide", null)
    .nodes(data)
    .alpha(1)
    .force("x", forceX<Datum>(({ anchor }) => anchor.x).strength(STRENGTH.anchor))
    .force("y", forceY<Datum>(({ anchor }) => anchor.y).strength(STRENGTH.anchor))
    .force("charge", forceManyBody().strength(charge).theta(0))
    .force("link", links.distance(({ length }) => length).strength(STRENGTH.link))
    .force("collide", forceCollide<Datum>(({ radius }) => COLLISION * radius).iterations(2));
  for (let tick = 0; tick < TICKS; tick++) {
    simulation.tick();
    if (data.every(({ vx = 0, vy = 0 }) => Math.abs(vx) + Math.abs(vy) < AT_REST)) break;
  }
  return data.map(({ x, y }) => ({ x, y }));
}
