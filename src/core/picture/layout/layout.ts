/**
 * Keeps the positions of the nodes: in pixels of the stage at zoom 1, from its middle. Each node is
 * pulled to its place on a ring. Nothing else moves them: nodes keep their places, new ones appear
 * outside, and one that returns gets its place back.
 */
import { type NodePosition, type Point, type Size, assert } from "../../base/index.ts";
import type { Cluster } from "../../stream/cluster/index.ts";
import { type ForceNode, ForceField } from "./forces.ts";
import { type Orbit, type Place, type Room, roomOnStage } from "./room.ts";
import { Seats } from "./seats.ts";

export interface Layout {
  readonly count: number;
  /** Parallel arrays: the node at an index, its position, its radius, and the gap to the next. */
  readonly uuids: readonly string[];
  readonly x: Float32Array;
  readonly y: Float32Array;
  readonly radius: Float32Array;
  readonly spacing: Float32Array;
  /** The rings on which the nodes lie. */
  readonly orbits: readonly Orbit[];
  /** Names stand beside their nodes; above or below them in a narrow room. */
  readonly hasNamesBeside: boolean;
  /** Where nodes and names may lie, in pixels of the stage. */
  readonly room: Room;
  /** Nodes that the viewer has put somewhere. */
  readonly pins: ReadonlySet<string>;
  /** Grows whenever a node moves, joins or leaves. */
  readonly version: number;
  indexOf(uuid: string): number | undefined;
  /** Adds and removes nodes to match the cluster; cheap when nothing changed. */
  sync(cluster: Cluster): void;
  /** The size of the stage, which the rings fill. */
  resize(size: Size, room?: Room): void;
  /** Advances by that many milliseconds; false when the layout is at rest. */
  tick(elapsedMs?: number): boolean;
  /** Moves a node there and keeps it there. */
  pin(uuid: string, at: Point): void;
  unpin(uuid: string): void;
  /** Closes the gaps of nodes that left. */
  closeUp(): void;
  positionOf(uuid: string): Point | undefined;
  /** The positions of pinned nodes, to be saved. */
  positions(): ReadonlyMap<string, NodePosition>;
  /** Restores the pinned nodes' positions from an earlier visit. */
  restore(places: ReadonlyMap<string, NodePosition>): void;
  /** A copy with the same arrangement and pins in another room. Call `sync` to add the nodes. */
  copyTo(size: Size, room: Room): Layout;
}

/** Before the size of the stage is known. */
const USUAL_SIZE: Size = { width: 920, height: 552 };
/** The limit for saved positions of nodes that are not in the cluster now. */
const REMEMBERED = 5_000;
/** Moving to a new place takes `STEPS` of `STEP_MS`: 300 ms. */
const STEPS = 18;
const STEP_MS = 1_000 / 60;
/** A new node appears this much further outside, and comes in. */
const ENTRANCE = 1.2;

export function createLayout(): Layout {
  return new ForceLayout();
}

class ForceLayout implements Layout {
  uuids: readonly string[] = [];
  x = new Float32Array(0);
  y = new Float32Array(0);
  radius = new Float32Array(0);
  spacing = new Float32Array(0);
  orbits: readonly Orbit[] = [];
  hasNamesBeside = true;
  room = roomOnStage(USUAL_SIZE);
  version = 0;
  readonly pins = new Set<string>();
  readonly #field = new ForceField();
  readonly #seats: Seats;
  readonly #remembered = new Map<string, Point>();
  readonly #indexes = new Map<string, number>();
  #places: ReadonlyMap<string, Place> = new Map();
  #size = USUAL_SIZE;
  #data: ForceNode[] = [];
  #stepsLeft = 0;
  /** Elapsed time that no step has used yet. */
  #behindMs = 0;
  #nodes: Cluster["nodes"] = new Map();

  constructor(seats = new Seats()) {
    this.#seats = seats;
  }

  get count(): number {
    return this.#data.length;
  }

  indexOf(uuid: string): number | undefined {
    return this.#indexes.get(uuid);
  }

  sync({ nodes }: Cluster): void {
    if (nodes === this.#nodes) return;
    this.#nodes = nodes;
    const hasNewPlaces = this.#seats.update(nodes);
    if (hasNewPlaces) this.#arrange();
    const remaining = this.#data.filter((datum) => nodes.has(datum.uuid));
    if (remaining.length !== this.#data.length || nodes.size !== this.#data.length) {
      for (const { uuid, x, y } of this.#data) {
        if (!nodes.has(uuid) && this.pins.delete(uuid)) this.#remember(uuid, { x, y });
      }
      const isOutside = hasNewPlaces && remaining.length > 0;
      const newcomers = [...nodes.keys()].filter((uuid) => !this.#indexes.has(uuid));
      this.#set([...remaining, ...newcomers.map((uuid) => this.#arrived(uuid, isOutside))]);
    } else if (hasNewPlaces) this.#set(this.#data);
    if (hasNewPlaces && remaining.length > 0) this.#move();
  }

  resize(size: Size, room = roomOnStage(size)): void {
    if (size.width === this.#size.width && size.height === this.#size.height) return;
    this.#size = size;
    this.room = room;
    this.#arrange();
    this.#set(this.#data);
    this.#finish();
  }

  tick(elapsedMs = STEP_MS): boolean {
    if (this.#stepsLeft === 0) return false;
    this.#behindMs += elapsedMs;
    for (; this.#behindMs >= STEP_MS / 2 && this.#stepsLeft > 0; this.#behindMs -= STEP_MS) {
      this.#stepsLeft -= 1;
      this.#field.step();
    }
    if (this.#stepsLeft === 0) this.#finish();
    else this.#copyOut();
    return true;
  }

  pin(uuid: string, at: Point): void {
    const datum = this.#find(uuid);
    if (datum === undefined) return;
    // Moving one node by hand must not move the others.
    Object.assign(datum, { x: at.x, y: at.y, fx: at.x, fy: at.y, vx: 0, vy: 0 });
    this.pins.add(uuid);
    this.#copyOut();
  }

  unpin(uuid: string): void {
    const datum = this.#find(uuid);
    if (datum === undefined || !this.pins.delete(uuid)) return;
    datum.fx = null;
    datum.fy = null;
    this.#move();
    this.version += 1;
  }

  closeUp(): void {
    if (this.#places.size === this.#nodes.size) return;
    this.#seats.assign(this.#nodes);
    this.#arrange();
    this.#set(this.#data);
    this.#move();
  }

  positionOf(uuid: string): Point | undefined {
    return this.#find(uuid) ?? this.#remembered.get(uuid) ?? this.#places.get(uuid);
  }

  positions(): ReadonlyMap<string, NodePosition> {
    const all = new Map<string, NodePosition>();
    for (const [uuid, { x, y }] of this.#remembered) all.set(uuid, { x, y, pinned: true });
    for (const { uuid, x, y } of this.#data) {
      if (!this.pins.has(uuid)) continue;
      // Current nodes come last: where the list is cut, the oldest entries go first.
      all.delete(uuid);
      all.set(uuid, { x, y, pinned: true });
    }
    return all;
  }

  restore(places: ReadonlyMap<string, NodePosition>): void {
    for (const [uuid, { x, y, pinned }] of places) {
      assert(Number.isFinite(x) && Number.isFinite(y), "places are finite");
      if (pinned) this.#remember(uuid, { x, y });
    }
  }

  copyTo(size: Size, room: Room): Layout {
    const copy = new ForceLayout(this.#seats.copy());
    copy.room = room;
    copy.#size = size;
    copy.#arrange();
    const [from, to] = [this.#outermost, copy.#outermost];
    const pins = [...this.positions()].map(([uuid, { x, y, pinned }]) => {
      const across = ((x - from.x) / from.radiusX) * to.radiusX;
      const down = ((y - from.y) / from.radiusY) * to.radiusY;
      return [uuid, { x: to.x + across, y: to.y + down, pinned }] as const;
    });
    copy.restore(new Map(pins));
    return copy;
  }

  /** The outermost ring; without rings, one that fits the stage. */
  get #outermost(): Orbit {
    const { width, height } = this.#size;
    return this.orbits.at(-1) ?? { x: 0, y: 0, radiusX: width / 2, radiusY: height / 2 };
  }

  #find(uuid: string): ForceNode | undefined {
    const index = this.#indexes.get(uuid);
    return index === undefined ? undefined : this.#data[index];
  }

  #remember(uuid: string, at: Point): void {
    this.#remembered.delete(uuid);
    this.#remembered.set(uuid, at);
    if (this.#remembered.size <= REMEMBERED) return;
    const oldest = this.#remembered.keys().next();
    if (oldest.done !== true) this.#remembered.delete(oldest.value);
  }

  /** Where a new node starts: at its pin, at its place, or on the way there. */
  #arrived(uuid: string, isOutside: boolean): ForceNode {
    const place = this.#placeOf(uuid);
    const { radius } = place;
    const pin = this.#remembered.get(uuid);
    if (pin !== undefined) {
      this.#remembered.delete(uuid);
      this.pins.add(uuid);
      return { uuid, x: pin.x, y: pin.y, fx: pin.x, fy: pin.y, radius, place };
    }
    const away = isOutside ? ENTRANCE : 1;
    return { uuid, x: place.x * away, y: place.y * away, radius, place };
  }

  /** Gives each node its place on the stage as it is now. */
  #arrange(): void {
    const { width, height } = this.#size;
    const { places, orbits, hasNamesBeside } = this.#seats.arrange(this.room);
    const centred = <T extends Point>(at: T): T => ({
      ...at,
      x: at.x - width / 2,
      y: at.y - height / 2,
    });
    this.#places = new Map([...places].map(([uuid, place]) => [uuid, centred(place)]));
    this.orbits = orbits.map(centred);
    this.hasNamesBeside = hasNamesBeside;
  }

  #placeOf(uuid: string): Place {
    return this.#places.get(uuid) ?? { x: 0, y: 0, radius: 1, spacing: 0 };
  }

  #set(data: ForceNode[]): void {
    this.#data = data;
    this.uuids = data.map((datum) => datum.uuid);
    this.#indexes.clear();
    for (const [index, datum] of data.entries()) {
      this.#indexes.set(datum.uuid, index);
      datum.place = this.#placeOf(datum.uuid);
    }
    const room = (): Float32Array<ArrayBuffer> => new Float32Array(data.length);
    [this.x, this.y, this.radius, this.spacing] = [room(), room(), room(), room()];
    this.#field.set(data);
    this.#copyOut();
  }

  #move(): void {
    this.#stepsLeft = STEPS;
    this.#behindMs = 0;
  }

  #finish(): void {
    this.#stepsLeft = 0;
    this.#field.finish();
    this.#copyOut();
  }

  #copyOut(): void {
    for (const [index, { x, y, radius, place }] of this.#data.entries()) {
      this.x[index] = x;
      this.y[index] = y;
      this.radius[index] = radius;
      this.spacing[index] = place.spacing;
    }
    this.version += 1;
  }
}
