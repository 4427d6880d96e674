/**
 * Finds the nodes' positions with d3-force. For a new layout, `settle` runs the simulation to its
 * end at once, and layout.ts then lets the nodes glide to the result. While the user holds a node,
 * a `Drag` runs the simulation frame by frame.
 */
import {
  type SimulationNodeDatum,
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
} from "d3-force";
import { type Point, clamp } from "../../base/index.ts";

/** A node as the simulation sees it. `x` and `y` are where it starts. */
export interface Body extends Point {
  /** The point that the node is pulled towards, such as its place on the ring. */
  readonly anchor: Point;
  readonly radius: number;
  /** The node is pinned or held, so no force moves it. */
  readonly isFixed?: boolean;
}

/** A link between two bodies, given by their indexes. */
interface Spring {
  readonly source: number;
  readonly target: number;
  readonly length: number;
}

/** The radius that a node keeps free of others, as a multiple of its drawn radius. */
export const COLLISION = 1.4;
/** The most ticks for one layout. d3 cools down in this many by default. */
const TICKS = 300;
/** Stop below this speed: the remaining ticks would move a node by less than one unit. */
const AT_REST = 0.01;
/** The friction. During a drag it is d3's default, with which the nodes swing a little. */
const VELOCITY_DECAY = { settling: 0.6, dragging: 0.4 };
/** An animation frame at 60 Hz. A drag gets one tick for each. */
export const FRAME_MS = 17;
/** How strongly a node is pulled towards its anchor, and along a link. */
export const STRENGTH = { anchor: 0.1, link: 0.05 };

/** A body with the fields that d3 reads and writes, such as its velocity. */
type Datum = Body & SimulationNodeDatum;

/**
 * The one simulation that all layouts share, because d3 starts a timer for each new one. It is
 * stopped, and only `tickUntilRest` ticks it.
 */
const simulation = forceSimulation<Datum>()
  .stop()
  // d3 uses randomness only to separate nodes at the same point. A constant keeps it repeatable.
  .randomSource(() => 0.75);

/**
 * Returns the positions at which the bodies come to rest. A negative `charge` makes them repel each
 * other. The same input always gives the same positions.
 */
export function settle(
  bodies: readonly Body[],
  charge: number,
  springs: readonly Spring[] = [],
): readonly Point[] {
  const data = bodies.map((body) => createDatum(body));

  // `alpha` is d3's temperature: it scales the forces, and cools towards `alphaTarget`.
  simulation.alpha(1).alphaTarget(0).velocityDecay(VELOCITY_DECAY.settling);
  setForces(data, charge, springs);
  tickUntilRest(data, TICKS);

  return data.map(({ x, y }) => ({ x, y }));
}

/** Gives the simulation its nodes and its forces. */
function setForces(data: Datum[], charge: number, springs: readonly Spring[]): void {
  // d3 replaces the indexes in a link by nodes, so it gets copies.
  const links = forceLink<Datum, Spring>(springs.map((spring) => ({ ...spring })));

  simulation
    // Drop the last layout's links and collisions, which `nodes` would set up for the new nodes.
    .force("link", null)
    .force("collide", null)
    .nodes(data)
    // Each node is pulled towards its anchor.
    .force("x", forceX<Datum>(({ anchor }) => anchor.x).strength(STRENGTH.anchor))
    .force("y", forceY<Datum>(({ anchor }) => anchor.y).strength(STRENGTH.anchor))
    // Nodes repel each other. With `theta(0)` d3 computes this exactly, for every pair.
    .force("charge", charge === 0 ? () => {} : forceManyBody().strength(charge).theta(0))
    // Linked nodes keep their distance, so a dragged node pulls its neighbours along.
    .force("link", links.distance(({ length }) => length).strength(STRENGTH.link))
    // Nodes don't overlap.
    .force("collide", forceCollide<Datum>(({ radius }) => COLLISION * radius).iterations(2));
}

/** Ticks until the nodes are at rest, at most `ticks` times. Returns whether they came to rest. */
function tickUntilRest(data: readonly Datum[], ticks: number): boolean {
  for (let tick = 0; tick < ticks; tick++) {
    simulation.tick();
    if (data.every(({ vx = 0, vy = 0 }) => Math.abs(vx) + Math.abs(vy) < AT_REST)) return true;
  }
  return false;
}

/** Makes a d3 node of a body. The second argument gives it another position and velocity. */
function createDatum(
  body: Body,
  { x, y, vx = 0, vy = 0 }: Point & SimulationNodeDatum = body,
): Datum {
  const { anchor, radius, isFixed } = body;
  return { x, y, vx, vy, anchor, radius, fx: isFixed ? x : null, fy: isFixed ? y : null };
}

export interface NamedBody extends Body {
  readonly uuid: string;
}

/** The simulation of one drag. It stays warm while the node is held, and cools afterwards. */
export class Drag {
  /** The pointer still holds the node. */
  isHeld = true;
  /** Whether another frame would move a node. */
  isMoving = true;
  /** The temperature after the last frame. A layout may have used the simulation since. */
  #alpha = 1;
  #ticks = 1;
  /** The nodes' positions and velocities after the last frame, by uuid. */
  #data: ReadonlyMap<string, Datum> = new Map();
  /** Where a node is drawn now, in pixels. */
  readonly positionOf: (uuid: string) => Point | undefined;

  constructor(positionOf: Drag["positionOf"]) {
    this.positionOf = positionOf;
  }

  /**
   * Sets how many ticks this frame gets. A late frame gets several, so that the nodes move as fast
   * on a slow machine: after 50 ms, it gets 3.
   */
  beginFrame(elapsedMs: number): void {
    this.#ticks = clamp(Math.round(elapsedMs / FRAME_MS), 1, TICKS);
    this.isMoving = false;
  }

  /**
   * Continues the simulation from the last frame, and returns the new positions. A body that was
   * not in the last frame starts where it is drawn, which `toUnits` converts from pixels to the
   * bodies' coordinates.
   */
  advance(
    bodies: readonly NamedBody[],
    charge: number,
    springs: readonly Spring[] = [],
    toUnits = (pixels: Point): Point => pixels,
  ): readonly Point[] {
    this.#data = new Map(
      bodies.map((body) => {
        const drawn = this.positionOf(body.uuid);
        const last = this.#data.get(body.uuid) ?? (drawn && toUnits(drawn));
        return [body.uuid, createDatum(body, body.isFixed ? body : last)];
      }),
    );

    const data = [...this.#data.values()];
    simulation.alpha(this.#alpha).alphaTarget(this.isHeld ? 1 : 0);
    simulation.velocityDecay(VELOCITY_DECAY.dragging);
    setForces(data, charge, springs);
    const isAtRest = tickUntilRest(data, this.#ticks);

    this.#alpha = simulation.alpha();
    this.isMoving = !isAtRest && this.#alpha > simulation.alphaMin();
    return data.map(({ x, y }) => ({ x, y }));
  }
}
