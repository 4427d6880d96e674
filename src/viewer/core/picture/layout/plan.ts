/** Computes the nodes' target positions, in pixels from the centre of the stage. */
import { type Point, type Size, clamp, distance } from "../../base/index.ts";
import { IN_PARTITION, fitShape } from "./fit.ts";
import { type Body, COLLISION, type Drag, type NamedBody, settle } from "./forces.ts";
import type { Orbit, NodePlace } from "./bounds.ts";
import { type CutLine, findRingCut, offsetAlong } from "./ring-cut.ts";
import { RingSlots, byName } from "./ring-slots.ts";
import { type Shape, CIRCLE_LIMIT, shapeOf } from "./shape.ts";
import type { Cluster } from "../../cluster/index.ts";

/** Two nodes that a spring joins, by uuid. */
export type NodePair = readonly [string, string];
/** Pinned positions by uuid, oldest first. */
type Pins = ReadonlyMap<string, Point>;
/** The nodes on each side of a split, by their indexes. */
type Groups = readonly (readonly number[])[];
type Places = ReadonlyMap<string, NodePlace>;

export interface Plan {
  /** The positions without pins. Links are at their rest length here, so they exert no force. */
  readonly places: Places;
  readonly orbits: readonly Orbit[];
  readonly hasNamesBeside: boolean;
  /** The x of each line between two sides, from the left. */
  readonly dividers: readonly number[];
  /** The line between two sides whose nodes keep their places on the ring. */
  readonly cut?: CutLine | undefined;
  /**
   * Returns where the nodes come to rest with these pins. During a drag, it returns where they are
   * one frame later.
   */
  placesWith(pins: Pins, links: readonly NodePair[], drag?: Drag): Places;
  /** Converts to units that are independent of the stage's size. */
  toUnits(pixels: Point): Point;
  toPixels(units: Point): Point;
}

/** A node that the forces would move by less than this stays in its place. */
const LEAST_SHIFT = 2;
/**
 * In a cluster larger than this, nodes don't make way for pinned ones. They are only dots at that
 * size.
 */
const COLLISION_LIMIT = 500;

/**
 * Plans a small cluster, by fitting its shape to the stage. `uuids` are in the order of the shape's
 * nodes. `apart` are two sides, the smaller first, between which a cut through the ring is sought.
 * The nodes shrink for the arrows that end at that cut, unless `keepsSize` is set.
 */
function planShape(
  uuids: readonly string[],
  shape: Shape,
  size: Size,
  apart?: Groups,
  keepsSize?: boolean,
): Plan {
  const { scale, shift, radius: usual, hasNamesBeside, nameSides } = fitShape(shape, size);
  const radius = apart && !keepsSize ? Math.round(IN_PARTITION * usual) : usual;
  const toPixels = ({ x, y }: Point) => ({ x: x * scale.x + shift.x, y: y * scale.y + shift.y });
  const toUnits = ({ x, y }: Point) => ({ x: (x - shift.x) / scale.x, y: (y - shift.y) / scale.y });

  const nodes = shape.nodes.map((node, i) => {
    const at = toPixels(node);
    const others = shape.nodes.filter((other) => other !== node);
    const spacing = Math.min(...others.map((other) => distance(at, toPixels(other))));
    const place: NodePlace = { ...at, radius, spacing, nameSide: nameSides[i] };
    return { ...node, radius: radius / Math.min(scale.x, scale.y), uuid: uuids[i] ?? "", place };
  });

  const xsOf = (side: number) => nodes.flatMap((node) => (node.side === side ? node.place.x : []));
  const dividers = Array.from(
    { length: shape.sideCount - 1 },
    (_, side) => (Math.max(...xsOf(side)) + Math.min(...xsOf(side + 1))) / 2,
  );

  const cut =
    apart &&
    findRingCut(
      nodes.map(({ place }) => place),
      apart,
      keepsSize,
    );

  // Keeps a point on its side of a split. A node dragged across the line would seem to belong to
  // the other side.
  const onSide = ({ x, y }: Point, node: (typeof nodes)[number] | undefined): Point => {
    if (cut && node) {
      const { normal, offset } = cut;
      const sign = Math.sign(offsetAlong(normal, node.place) - offset);
      const inside = sign * (offsetAlong(normal, { x, y }) - offset);
      const push = sign * Math.max(0, COLLISION * radius - inside);
      return { x: x + push * normal.x, y: y + push * normal.y };
    }

    const side = node?.side ?? 0;
    const left = dividers[side - 1] ?? -Infinity;
    const right = dividers[side] ?? Infinity;
    return { x: clamp(x, left + COLLISION * radius, right - COLLISION * radius), y };
  };

  const placesWith = (pins: Pins, links: readonly NodePair[], drag?: Drag): Places => {
    const springs = links.flatMap(([a, b]) => {
      const source = uuids.indexOf(a);
      const target = uuids.indexOf(b);
      const from = nodes[source];
      const to = nodes[target];
      return from && from.side === to?.side ? { source, target, length: distance(from, to) } : [];
    });

    const held = new Map(
      [...pins].map(([uuid, at]) => [uuid, onSide(at, nodes[uuids.indexOf(uuid)])]),
    );
    const bodies = pinned(nodes, new Map([...held].map(([uuid, at]) => [uuid, toUnits(at)])));
    const settled =
      drag?.advance(bodies, shape.charge, springs, toUnits) ??
      settle(bodies, shape.charge, springs);

    return new Map(
      nodes.map((node, i) => {
        const { uuid, place } = node;
        const at = settled[i] ?? node;
        const moved =
          !drag && distance(at, node) < LEAST_SHIFT ? place : onSide(toPixels(at), node);
        return [uuid, { ...place, ...(bodies[i]?.isFixed ? held.get(uuid) : moved) }];
      }),
    );
  };

  const places = new Map(nodes.map(({ uuid, place }) => [uuid, place]));
  return { places, orbits: [], hasNamesBeside, dividers, cut, placesWith, toUnits, toPixels };
}

/**
 * Plans a large cluster. Its nodes keep their slots on the ellipses, and move only to make way for
 * pinned ones.
 */
function planRings(slots: RingSlots, size: Size): Plan {
  const { places: assigned, orbits, hasNamesBeside } = slots.arrange(size);
  const centred = <T extends Point>(at: T): T => ({
    ...at,
    x: at.x - size.width / 2,
    y: at.y - size.height / 2,
  });

  const places = new Map([...assigned].map(([uuid, place]) => [uuid, centred(place)]));
  const placesWith = (pins: Pins, _links: readonly NodePair[], drag?: Drag): Places => {
    const moved = new Map(places);
    const held = [...pins].flatMap(([uuid, at]) => {
      const place = places.get(uuid);
      return place === undefined ? [] : { ...place, ...at, uuid };
    });
    for (const place of held) moved.set(place.uuid, place);
    if (places.size > COLLISION_LIMIT) return moved;

    const near = [...moved]
      .filter(
        ([uuid, at]) =>
          distance(drag?.positionOf(uuid) ?? at, at) > 0 ||
          held.some((pin) => distance(pin, at) < 3 * clearance(pin, at)),
      )
      .map(([uuid, place]) => ({ ...place, uuid, anchor: place }));

    const bodies = pinned(near, pins);
    const settled = drag?.advance(bodies, 0) ?? settle(bodies, 0);
    for (const [i, { uuid, anchor }] of near.entries()) {
      const at = settled[i] ?? anchor;
      if (distance(at, anchor) >= LEAST_SHIFT) moved.set(uuid, { ...anchor, ...at });
    }

    return moved;
  };

  return {
    places,
    orbits: orbits.map(centred),
    hasNamesBeside,
    dividers: [],
    placesWith,
    toUnits: ({ x, y }) => ({ x: x / size.width, y: y / size.height }),
    toPixels: ({ x, y }) => ({ x: x * size.width, y: y * size.height }),
  };
}

/** Fixes pinned nodes in place. A node that overlaps a newer pin is only anchored, so it yields. */
function pinned(nodes: readonly NamedBody[], pins: Pins): readonly NamedBody[] {
  const bodies = new Map(nodes.map((node) => [node.uuid, node]));
  const newer: Body[] = [];
  for (const [uuid, at] of [...pins].toReversed()) {
    const node = bodies.get(uuid);
    if (node === undefined) continue;
    const isFixed = newer.every((other) => distance(at, other) >= clearance(node, other));
    const body = { ...at, uuid, radius: node.radius, anchor: at, isFixed };
    bodies.set(uuid, body);
    if (isFixed) newer.push(body);
  }

  return [...bodies.values()];
}

function clearance(a: Pick<Body, "radius">, b: Pick<Body, "radius">): number {
  return COLLISION * (a.radius + b.radius);
}

/**
 * The sides of a network split; empty if there is none. Nodes that are on no side stand apart, on
 * the right.
 */
export type LayoutSides = readonly { readonly members: readonly string[] }[];

/**
 * Tracks a cluster's members and the sides of its split, and makes a `Plan` of them for a stage of
 * any size.
 */
export class Planner {
  slots = new RingSlots();
  /** A small cluster's nodes in the order of their names, and whether each had a name by then. */
  #order: ReadonlyMap<string, boolean> = new Map();
  /**
   * The shape of a small cluster, with a key for the members and sides that it was made for.
   * Undefined for a large cluster.
   */
  #small:
    | {
        readonly key: string;
        readonly keepsSize: boolean;
        readonly shape: Shape;
        readonly ring: Shape;
        readonly groups: Groups;
      }
    | undefined;

  copy(): Planner {
    const copy = new Planner();
    copy.slots = this.slots.copy();
    copy.#order = this.#order;
    copy.#small = this.#small;
    return copy;
  }

  /** Takes note of the present members and sides. Returns true if a new plan is needed. */
  update(nodes: Cluster["nodes"], sides: LayoutSides, keepsSize = false): boolean {
    if (nodes.size > CIRCLE_LIMIT) {
      const wasSmall = this.#small !== undefined;
      this.#small = undefined;
      return this.slots.update(nodes) || wasSmall;
    }

    const order = [...nodes.values()]
      .toSorted(byName)
      .map(({ uuid, commonName }) => [uuid, commonName !== ""] as const);

    // Reorder only if nodes join, leave or get their first name. A node that is merely renamed
    // keeps its place.
    if (
      order.length !== this.#order.size ||
      order.some(([uuid, isNamed]) => this.#order.get(uuid) !== isNamed)
    ) {
      this.#order = new Map(order);
    }

    const uuids = [...this.#order.keys()];
    const groups = sides
      .map(({ members }) => uuids.flatMap((uuid, index) => (members.includes(uuid) ? index : [])))
      .filter((group) => group.length > 0);
    const key = JSON.stringify([uuids, groups, keepsSize]);
    if (key === this.#small?.key) return false;

    const shape = shapeOf(uuids.length, groups);
    const ring = groups.length === 2 ? shapeOf(uuids.length, []) : shape;
    this.#small = {
      key,
      keepsSize,
      shape,
      ring,
      groups: groups.toSorted((a, b) => a.length - b.length),
    };
    return true;
  }

  planIn(size: Size): Plan {
    if (this.#small === undefined) return planRings(this.slots, size);
    const { shape, ring, groups, keepsSize } = this.#small;
    const uuids = [...this.#order.keys()];

    // The nodes stay where they were if a cut fits between the sides.
    const kept = ring === shape ? undefined : planShape(uuids, ring, size, groups, keepsSize);
    return kept?.cut ? kept : planShape(uuids, shape, size);
  }
}
