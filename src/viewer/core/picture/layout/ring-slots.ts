/**
 * Assigns a place to each node of a large cluster. A node keeps it while others come and go. Only
 * when a node joins for the first time are all places reassigned, in the order of the names.
 */
import { type Size, compareNames, type Point, clamp, sumOf } from "../../base/index.ts";
import { type ClusterNode, isLeading, isLearner, isTakingPart } from "../../cluster/index.ts";
import type { Arrangement, NodePlace, Orbit } from "./bounds.ts";

type Nodes = ReadonlyMap<string, ClusterNode>;

/** How many characters of a name are compared for sorting. A name can be a megabyte long. */
const NAME_COMPARED = 64;

interface SlotPlan extends Omit<Arrangement, "places" | "middle"> {
  readonly places: ReadonlyMap<string, NodePlace>;
}

export class RingSlots {
  /** The uuid of the node in the middle, which is the current or the last leader. */
  #middle: string | undefined;
  /** Uuids in slot order. The first leader leaves an empty slot when it moves to the middle. */
  #voters: (string | undefined)[] = [];
  #learners: (string | undefined)[] = [];
  readonly #all = new Set<string>();

  copy(): RingSlots {
    const copy = new RingSlots();
    copy.#middle = this.#middle;
    copy.#voters = [...this.#voters];
    copy.#learners = [...this.#learners];
    for (const uuid of this.#all) copy.#all.add(uuid);
    return copy;
  }

  /** Updates the slots for the present members and leader. Returns true if any slot has changed. */
  update(nodes: Nodes): boolean {
    if (this.#isOutdated(nodes)) {
      this.assign(nodes);
      return true;
    }
    return this.#setLeader(nodes);
  }

  /** Reassigns all places, without gaps. */
  assign(nodes: Nodes): void {
    this.#all.clear();
    for (const uuid of nodes.keys()) this.#all.add(uuid);
    const sorted = [...nodes.values()].toSorted(byName);
    const middle = leaderOf(nodes, this.#middle);
    const others = sorted.filter(({ uuid }) => uuid !== middle);
    this.#middle = middle;
    this.#voters = others.filter((node) => !isLearner(node)).map(({ uuid }) => uuid);
    this.#learners = others.filter(isLearner).map(({ uuid }) => uuid);
  }

  arrange(bounds: Size): SlotPlan {
    const arrangement = arrangeRings(this.#voters.length, this.#learners.length, bounds);
    const places = new Map<string, NodePlace>();
    for (const [index, uuid] of [...this.#voters, ...this.#learners].entries()) {
      const place = arrangement.places[index];
      if (uuid !== undefined && place !== undefined) places.set(uuid, place);
    }
    const { middle, ...rest } = arrangement;
    if (this.#middle !== undefined) places.set(this.#middle, middle);
    return { ...rest, places };
  }

  #isOutdated(nodes: Nodes): boolean {
    for (const uuid of nodes.keys()) if (!this.#all.has(uuid)) return true;
    // The slots are also outdated if a node on the learners' ring has become a voter.
    return this.#learners.some((uuid) => {
      const node = uuid === undefined ? undefined : nodes.get(uuid);
      return node !== undefined && isTakingPart(node) === "yes" && !isLearner(node);
    });
  }

  /** Moves a new leader to the middle, and the previous one to its slot. Returns true if it did. */
  #setLeader(nodes: Nodes): boolean {
    const leader = leaderOf(nodes, this.#middle);
    if (leader === undefined || leader === this.#middle) return false;
    for (const list of [this.#voters, this.#learners]) {
      const index = list.indexOf(leader);
      if (index !== -1) list[index] = this.#middle;
    }
    this.#middle = leader;
    return true;
  }
}

/**
 * Chooses the node for the middle: the leader with the highest term. `last`, the previous choice,
 * stays if it ties or if nobody leads.
 */
function leaderOf(nodes: Nodes, last: string | undefined): string | undefined {
  const before = last === undefined ? undefined : nodes.get(last);
  let best: ClusterNode | undefined;
  for (const node of nodes.values()) {
    if (!isLeading(node)) continue;
    if (best === undefined || termOf(node) > termOf(best)) best = node;
  }
  if (best === undefined) return before?.uuid;
  const isStillFirst = before !== undefined && isLeading(before) && termOf(before) >= termOf(best);
  return isStillFirst ? before.uuid : best.uuid;
}

function termOf({ raft }: ClusterNode): number {
  return raft?.term ?? 0;
}

export function byName(a: ClusterNode, b: ClusterNode): number {
  const [first, second] = [a, b].map((node) => node.commonName.slice(0, NAME_COMPARED));
  const order = compareNames(first ?? "", second ?? "");
  return order === 0 ? a.order - b.order : order;
}

const NARROW_WIDTH = 600;
const RADIUS = { middle: 28, voter: 14, learner: 7, manyLearners: 4, least: 1.5 };
/** More learners than this have a second ring. */
const FEW_LEARNERS = 60;
/** The spacing along a ring that nodes need to show their names. */
const NAME_SPACING = 56;
/** A node's largest radius, relative to the distance to the next node. */
const SHARE = 0.34;
/** The margin around the outermost ring. `name` is added if that ring has labels. */
const MARGIN = {
  wide: { side: 72, top: 36, bottom: 24, name: 32 },
  narrow: { side: 22, top: 24, bottom: 20, name: 22 },
};
/** The least radius of the inner ring, in pixels. It leaves room for the leader and its name. */
const MIDDLE_REACH = 96;
/**
 * The least gap between the inner and the outer ring. On a low stage it takes precedence over
 * `MIDDLE_REACH`.
 */
const RING_GAP = 28;
/** The sizes of inner rings, as fractions of the outermost ring. */
const INNER = { few: 0.56, many: 0.5, voters: 0.55 };
const SECOND_OUTER = 0.8;
const MOST_RINGS = 80;

/**
 * Arranges a large cluster: the leader in the middle, voters on ellipses around it, and learners
 * outside.
 */
function arrangeRings(voters: number, learners: number, bounds: Size): Arrangement {
  const outermost = ellipseIn(bounds, learners === 0);
  const { x, y } = outermost;
  const isMany = learners > FEW_LEARNERS;
  const shortest = Math.min(outermost.radiusX, outermost.radiusY);
  const most = learners === 0 ? 0.9 : 1 - RING_GAP / shortest;
  const least = Math.min(most, MIDDLE_REACH / shortest);
  const inner = Math.max(least, isMany ? INNER.many : INNER.few);

  const rings =
    learners === 0
      ? ringsFor(voters, outermost, least, 1, NAME_SPACING, RADIUS.voter)
      : [
          ...ringsFor(voters, scaled(outermost, inner), least / inner, 1, 36, RADIUS.voter),
          ...learnerRings(learners, outermost, inner),
        ];

  const middle: NodePlace = { x, y, radius: RADIUS.middle, spacing: Infinity };
  return {
    middle,
    places: rings.flatMap(({ places }) => places),
    orbits: rings.length > 4 ? [] : rings.map(({ ellipse }) => ellipse),
    hasNamesBeside: bounds.width >= NARROW_WIDTH,
  };
}

interface Ring {
  readonly ellipse: Orbit;
  readonly places: readonly NodePlace[];
}

/**
 * Places the learners on the outermost ring. If there are many, they get further rings between that
 * one and the voters.
 */
function learnerRings(count: number, outermost: Orbit, inner: number): readonly Ring[] {
  if (count <= FEW_LEARNERS) return ringsFor(count, outermost, 1, 1, 0, RADIUS.learner);
  const from = Math.max(SECOND_OUTER, inner + 0.15);
  return ringsFor(count, outermost, Math.min(0.95, from), 1, 10, RADIUS.manyLearners, 2);
}

/**
 * Places `count` nodes on concentric rings. It picks the fewest rings that give each node
 * `spacing`, or else the most spacious arrangement. `from` and `to` limit the rings' sizes, as
 * fractions of the outermost ellipse.
 */
function ringsFor(
  count: number,
  outermost: Orbit,
  from: number,
  to: number,
  spacing: number,
  largest: number,
  fewest = 1,
): readonly Ring[] {
  if (count === 0) return [];
  const perimeter = perimeterOf(outermost);
  const height = Math.min(outermost.radiusX, outermost.radiusY);
  let best: { shares: readonly number[]; gap: number } = { shares: [to], gap: 0 };
  for (let rings = fewest; rings <= MOST_RINGS; rings++) {
    const first = rings === 2 && fewest === 1 ? Math.max(from, INNER.voters) : from;
    const shares = Array.from({ length: rings }, (_, ring) =>
      rings === 1 ? to : first + ((to - first) * ring) / (rings - 1),
    );
    const along = (perimeter * sumOf(shares)) / count;
    const between = rings === 1 ? Infinity : (height * (to - first)) / (rings - 1);
    const gap = Math.min(along, between);
    if (gap > best.gap) best = { shares, gap };
    if (gap >= spacing || from === to || between < along) break;
  }

  const radius = clamp(best.gap * SHARE, RADIUS.least, largest);
  const total = sumOf(best.shares);
  let placed = 0;
  let share = 0;

  return best.shares.map((size, index) => {
    share += size;
    const until = Math.round((count * share) / total);
    const ellipse = scaled(outermost, size);
    const here = until - placed;
    placed = until;
    const distance = perimeterOf(ellipse) / Math.max(1, here);
    // Offset alternate rings by half a step, so that names don't line up.
    const points = pointsOn(ellipse, here, index % 2 === 0 ? 0.5 : 0);
    return { ellipse, places: points.map((point) => ({ ...point, radius, spacing: distance })) };
  });
}

/** Returns the largest ellipse that fits the bounds. */
function ellipseIn(bounds: Size, hasNames: boolean): Orbit {
  const margin = bounds.width < NARROW_WIDTH ? MARGIN.narrow : MARGIN.wide;
  const extra = hasNames ? margin.name : 0;
  const bottom = bounds.height - margin.bottom - extra / 2;
  const radiusX = Math.max(40, bounds.width / 2 - margin.side - extra);
  const top = margin.top + extra / 2;
  const radiusY = Math.max(40, (bottom - top) / 2);
  return { x: bounds.width / 2, y: top + radiusY, radiusX, radiusY };
}

function scaled({ x, y, radiusX, radiusY }: Orbit, share: number): Orbit {
  return { x, y, radiusX: radiusX * share, radiusY: radiusY * share };
}

/** The number of straight pieces by which an ellipse's length is approximated. */
const STEPS = 720;

function perimeterOf(ellipse: Orbit): number {
  return lengthsOf(ellipse).at(-1) ?? 0;
}

/** Evenly spaced points, clockwise from the top. The first is `offset` spacings past the top. */
function pointsOn(ellipse: Orbit, count: number, offset: number): readonly Point[] {
  const lengths = lengthsOf(ellipse);
  const whole = lengths.at(-1) ?? 0;
  let step = 0;

  return Array.from({ length: count }, (_, index) => {
    const length = ((index + offset) / count) * whole;
    while (step < STEPS - 1 && (lengths[step + 1] ?? 0) <= length) step++;
    const from = lengths[step] ?? 0;
    const part = (length - from) / Math.max(1e-6, (lengths[step + 1] ?? 0) - from);
    return pointAt(ellipse, step + part);
  });
}

function pointAt({ x, y, radiusX, radiusY }: Orbit, step: number): Point {
  const angle = (step / STEPS) * 2 * Math.PI;
  return { x: x + radiusX * Math.sin(angle), y: y - radiusY * Math.cos(angle) };
}

/** The distance along the ellipse from the top to each step. */
function lengthsOf(ellipse: Orbit): readonly number[] {
  const lengths = [0];
  let before = pointAt(ellipse, 0);
  for (let step = 1; step <= STEPS; step++) {
    const next = pointAt(ellipse, step);
    lengths.push((lengths[step - 1] ?? 0) + Math.hypot(next.x - before.x, next.y - before.y));
    before = next;
  }
  return lengths;
}
