/**
 * Holds the nodes' positions, in pixels from the centre of the stage at zoom 1. A `Plan` gives
 * their targets, and they glide there when members, sides or pins change. During a drag the
 * simulation moves them itself.
 */
import { type NodePosition, type Point, type Size, assert } from "../../base/index.ts";
import type { Cluster } from "../../cluster/index.ts";
import { type NodePair, type Plan, Planner, type LayoutSides } from "./plan.ts";
import type { CutLine } from "./ring-cut.ts";
import type { NameSide, Orbit, NodePlace, LayoutBounds } from "./bounds.ts";
import { Drag, FRAME_MS } from "./forces.ts";
import { memberLinks } from "./member-links.ts";
import { CIRCLE_LIMIT } from "./shape.ts";

export type Layout = Readonly<GlidingLayout>;

/** A node on its way `from` one place `to` another. `at` is where it is now. */
interface Glider {
  at: NodePlace;
  from: NodePlace;
  to: NodePlace;
}

/** The size to assume until the stage has been measured. */
const USUAL_SIZE: Size = { width: 1_280, height: 512 };
const NO_SIDES: LayoutSides = [];
/** The most pins that are kept, and the most last positions of nodes that have left. */
const REMEMBERED = 5_000;
/**
 * How long nodes take to glide to new places. `quick` applies when a node is pinned or dropped, and
 * in large clusters.
 */
const GLIDE_MS = { usual: 1_200, quick: 300 };
/** A new node starts at this multiple of its distance from the centre, and glides in. */
const ENTRANCE = 1.2;

export function createLayout(): Layout {
  return new GlidingLayout();
}

class GlidingLayout {
  /**
   * Parallel arrays with one entry for each node: its uuid, position, radius, and distance from its
   * neighbour.
   */
  uuids: readonly string[] = [];
  x = new Float32Array(0);
  y = new Float32Array(0);
  radius = new Float32Array(0);
  spacing = new Float32Array(0);
  /** The side reserved for each node's label, in a small cluster. */
  nameSides: readonly (NameSide | undefined)[] = [];
  /** The x of each line between the sides of a split, from the left. */
  dividers: readonly number[] = [];
  /** The line between the two sides of a split, in place of `dividers`, if the nodes stay put. */
  cut: CutLine | undefined;
  /** The rings on which the nodes of a large cluster lie. */
  orbits: readonly Orbit[] = [];
  /** Whether labels go beside their nodes. On a narrow stage they go above or below. */
  hasNamesBeside = true;
  /** Where nodes and names may lie, in pixels of the stage. */
  bounds: LayoutBounds = { ...USUAL_SIZE, tools: [] };
  /** The nodes that the user has pinned. */
  pins: ReadonlySet<string> = new Set();
  /** Grows whenever a node moves, joins or leaves. */
  version = 0;

  #planner = new Planner();
  /** All pins, oldest first, including those of nodes that are not in the cluster now. */
  readonly #pins = new Map<string, Point>();
  /** The springs along which a pinned node pulls the others. */
  #links: readonly NodePair[] = [];
  /** The last positions of nodes that have left, where they fade out. */
  readonly #departed = new Map<string, Point>();
  readonly #gliders = new Map<string, Glider>();
  /** Each node's index in the parallel arrays. */
  #indexes = new Map<string, number>();
  #nodes: Cluster["nodes"] = new Map();
  #sides = NO_SIDES;
  #plan: Plan | undefined;
  /** The progress of the glide, which all nodes share. */
  #glide = { totalMs: 0, leftMs: 0 };
  #drag: Drag | undefined;

  get count(): number {
    return this.uuids.length;
  }

  get isDragging(): boolean {
    return this.#drag !== undefined;
  }

  indexOf(uuid: string): number | undefined {
    return this.#indexes.get(uuid);
  }

  /**
   * Updates the layout for the cluster's members and the sides of its split. This is cheap if
   * nothing has changed.
   */
  sync({ nodes }: Cluster, sides = NO_SIDES, keepsSize?: boolean): void {
    if (nodes === this.#nodes && sides === this.#sides) return;
    this.#nodes = nodes;
    this.#sides = sides;

    // Pins restored from an earlier visit come without the links for d3-force, so use those between
    // the members.
    if (this.#links.length === 0 && this.#pins.size > 0) this.#links = memberLinks(nodes, sides);

    const hasNewPlan = this.#planner.update(nodes, sides, keepsSize) || this.#plan === undefined;
    if (hasNewPlan) this.#plan = this.#planner.planIn(this.bounds);

    const hasSameMembers = nodes.size === this.count && this.uuids.every((uuid) => nodes.has(uuid));
    if (!hasSameMembers) this.#updateMembers(hasNewPlan);
    if (hasNewPlan || !hasSameMembers) this.#startGlide();
  }

  /**
   * Fits the layout to a new size of the stage. The nodes jump to their new places without gliding.
   */
  resize({ width, height }: Size): void {
    if (width === this.bounds.width && height === this.bounds.height) return;
    this.bounds = { width, height, tools: [] };
    this.#plan &&= this.#planner.planIn(this.bounds);
    this.#startGlide();
    this.tick(Infinity);
  }

  /** Moves the nodes on by `elapsedMs`. Returns false if the layout is at rest. */
  tick(elapsedMs = FRAME_MS): boolean {
    if (this.#drag?.isMoving) {
      this.#simulate(this.#drag, elapsedMs);
      return true;
    }

    const glide = this.#glide;
    if (glide.leftMs === 0) return false;

    // Ease out: after half of the time, only a quarter of the way is left.
    glide.leftMs = Math.max(0, glide.leftMs - elapsedMs);
    const left = (glide.leftMs / glide.totalMs) ** 2;
    for (const glider of this.#gliders.values()) {
      const { from, to } = glider;
      if (from === to) continue;
      const now = (key: "x" | "y" | "radius"): number => to[key] + (from[key] - to[key]) * left;
      glider.at = { ...to, x: now("x"), y: now("y"), radius: now("radius") };
    }

    this.#updateArrays();
    return true;
  }

  /**
   * Pins a node at a point. `links` are the springs that pull other nodes after it; those given
   * with the first pin apply until no node is pinned.
   */
  pin(uuid: string, at: Point, links: readonly NodePair[] = []): void {
    if (this.#setPin(uuid, at, links)) this.#startGlide(uuid);
  }

  /**
   * Pins a node that the pointer is dragging. From now on, each `tick` advances the force
   * simulation.
   */
  hold(uuid: string, at: Point, links: readonly NodePair[] = []): void {
    if (!this.#setPin(uuid, at, links)) return;

    if (!this.#drag?.isHeld) this.#drag = new Drag((each) => this.positionOf(each));
    this.#drag.isMoving = true;
    this.#glide.leftMs = 0;
  }

  /** Ends a drag, and lets the force simulation come to rest. The node stays pinned. */
  release(): void {
    if (this.#drag) {
      this.#drag.isHeld = false;
      this.#drag.isMoving = true;
    }
  }

  unpin(uuid: string): void {
    if (this.#pins.delete(uuid) && this.pins.has(uuid)) this.#startGlide();
  }

  unpinAll(): void {
    this.#pins.clear();
    this.#startGlide();
  }

  /**
   * Spreads a large cluster's nodes evenly again, closing the gaps that departed nodes have left.
   */
  closeGaps(): void {
    if (this.count <= CIRCLE_LIMIT || this.#plan?.places.size === this.count) return;

    this.#planner.slots.assign(this.#nodes);
    this.#plan = this.#planner.planIn(this.bounds);
    this.#startGlide();
  }

  /** Where a node is now, or where it was when it left the cluster. */
  positionOf(uuid: string): Point | undefined {
    return this.#gliders.get(uuid)?.at ?? this.#departed.get(uuid);
  }

  /** The positions of pinned nodes, to be saved. */
  listPinnedPositions(): ReadonlyMap<string, NodePosition> {
    // Put the pins of present members last, because a list that is too long loses its first
    // entries.
    const rank = (uuid: string): number => Number(this.pins.has(uuid));
    const pins = [...this.#pins].toSorted(([a], [b]) => rank(a) - rank(b));
    return new Map(pins.map(([uuid, at]) => [uuid, { ...at, pinned: true }]));
  }

  /** Restores the pinned nodes' positions from an earlier visit. */
  restore(places: ReadonlyMap<string, NodePosition>): void {
    for (const [uuid, { x, y, pinned }] of places) {
      assert(Number.isFinite(x) && Number.isFinite(y), "places are finite");
      if (pinned) remember(this.#pins, uuid, { x, y });
    }
  }

  /**
   * Copies the layout for a stage of another size, with the same slots, pins and links. Call `sync`
   * on the copy to add the nodes.
   */
  copyTo(size: Size): Layout {
    const copy = new GlidingLayout();
    copy.bounds = { ...size, tools: [] };
    copy.#planner = this.#planner.copy();
    copy.#links = this.#links;

    // A pin keeps its place relative to the cluster's shape.
    const plan = this.#planner.planIn(size);
    for (const [uuid, at] of this.#pins) {
      copy.#pins.set(uuid, this.#plan ? plan.toPixels(this.#plan.toUnits(at)) : at);
    }

    return copy;
  }

  /** Records a pin. Returns false, and does nothing, if the node is not in the cluster. */
  #setPin(uuid: string, { x, y }: Point, links: readonly NodePair[]): boolean {
    if (!this.#indexes.has(uuid)) return false;

    if (this.pins.size === 0 || this.#links.length === 0) this.#links = links;
    remember(this.#pins, uuid, { x, y });
    this.pins = new Set(this.pins).add(uuid);
    return true;
  }

  #findPinsOfMembers(): ReadonlyMap<string, Point> {
    return new Map([...this.#pins].filter(([uuid]) => this.#nodes.has(uuid)));
  }

  /** Moves the nodes by one frame of the force simulation. */
  #simulate(drag: Drag, elapsedMs: number): void {
    drag.beginFrame(elapsedMs);
    const places = this.#plan?.placesWith(this.#findPinsOfMembers(), this.#links, drag);
    for (const [uuid, glider] of this.#gliders) glider.at = places?.get(uuid) ?? glider.at;

    // When the drag's simulation has come to rest, glide the last pixels to the planned places. A
    // reload or a saved image then shows the same positions.
    if (drag.isHeld || drag.isMoving) {
      this.#updateArrays();
    } else {
      this.#startGlide();
    }
  }

  /** Removes the nodes that have left, and makes room in the parallel arrays for the new ones. */
  #updateMembers(hasNewPlan: boolean): void {
    for (const [uuid, { at }] of this.#gliders) {
      if (this.#nodes.has(uuid)) continue;
      this.#gliders.delete(uuid);
      remember(this.#departed, uuid, at);
    }

    // The nodes of the first picture simply appear in their places.
    if (hasNewPlan && this.#gliders.size > 0) this.#placeNewcomersOutside();

    this.uuids = [...this.#nodes.keys()];
    this.#indexes = new Map(this.uuids.map((uuid, index) => [uuid, index]));
    this.x = new Float32Array(this.count);
    this.y = new Float32Array(this.count);
    this.radius = new Float32Array(this.count);
    this.spacing = new Float32Array(this.count);
  }

  /** Puts each new node a little outside its place, from where it will glide in. */
  #placeNewcomersOutside(): void {
    for (const [uuid, place] of this.#plan?.places ?? []) {
      if (this.#gliders.has(uuid) || this.#pins.has(uuid) || !this.#nodes.has(uuid)) continue;
      const at = { ...place, x: place.x * ENTRANCE, y: place.y * ENTRANCE };
      this.#gliders.set(uuid, { at, from: at, to: at });
    }
  }

  /** Starts moving every node to its target. The newly `pinned` node jumps there. */
  #startGlide(pinned?: string): void {
    const plan = this.#plan;
    if (plan === undefined) return;

    const isQuick = pinned !== undefined || this.isDragging || this.count > CIRCLE_LIMIT;
    const totalMs = GLIDE_MS[isQuick ? "quick" : "usual"];
    this.#glide = { totalMs, leftMs: 0 };
    this.#drag = undefined;

    const pins = this.#findPinsOfMembers();
    const places = pins.size === 0 ? plan.places : plan.placesWith(pins, this.#links);
    for (const uuid of this.uuids) {
      const to = places.get(uuid) ?? { x: 0, y: 0, radius: 1, spacing: 0 };
      const was = this.#gliders.get(uuid)?.at ?? to;
      const isThere = was.x === to.x && was.y === to.y && was.radius === to.radius;
      const at = isThere || uuid === pinned ? to : was;
      this.#gliders.set(uuid, { at, from: at, to });
      if (at !== to) this.#glide.leftMs = totalMs;
    }

    this.pins = new Set(pins.keys());
    this.nameSides = this.uuids.map((uuid) => places.get(uuid)?.nameSide);
    this.orbits = plan.orbits;
    this.dividers = plan.dividers;
    this.cut = plan.cut;
    this.hasNamesBeside = plan.hasNamesBeside;
    this.#updateArrays();
  }

  /** Copies the nodes' present places into the parallel arrays. */
  #updateArrays(): void {
    for (const [uuid, { at }] of this.#gliders) {
      const index = this.#indexes.get(uuid) ?? 0;
      this.x[index] = at.x;
      this.y[index] = at.y;
      this.radius[index] = at.radius;
      this.spacing[index] = at.spacing;
    }
    this.version += 1;
  }
}

/** Stores a position as the newest, and drops the oldest if there are too many. */
function remember(positions: Map<string, Point>, uuid: string, at: Point): void {
  positions.delete(uuid);
  positions.set(uuid, at);
  if (positions.size > REMEMBERED) positions.delete(positions.keys().next().value ?? "");
}
