/** Many nodes: the leader in the middle, voters on ellipses around it, and learners outside. */
import { type Point, type Size, clamp } from "../../base/index.ts";
import type { Arrangement, Orbit, Place } from "./bounds.ts";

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
/** The inner ring leaves room for the leader and its name. */
const MIDDLE_REACH = 96;
/** Rings as a share of the outermost one. */
const INNER = { few: 0.56, many: 0.5, voters: 0.55 };
const SECOND_OUTER = 0.8;
const MOST_RINGS = 80;

export function arrangeRings(voters: number, learners: number, bounds: Size): Arrangement {
  const outermost = ellipseIn(bounds, learners === 0);
  const { x, y } = outermost;
  const isMany = learners > FEW_LEARNERS;
  const least = Math.min(0.9, MIDDLE_REACH / Math.min(outermost.radiusX, outermost.radiusY));
  const inner = Math.max(least, isMany ? INNER.many : INNER.few);
  const rings =
    learners === 0
      ? ringsFor(voters, outermost, least, 1, NAME_SPACING, RADIUS.voter)
      : [
          ...ringsFor(voters, scaled(outermost, inner), least / inner, 1, 36, RADIUS.voter),
          ...learnerRings(learners, outermost, inner),
        ];
  const middle: Place = { x, y, radius: RADIUS.middle, spacing: Infinity };
  return {
    middle,
    places: rings.flatMap(({ places }) => places),
    orbits: rings.length > 4 ? [] : rings.map(({ ellipse }) => ellipse),
    hasNamesBeside: bounds.width >= NARROW_WIDTH,
  };
}

interface Ring {
  readonly ellipse: Orbit;
  readonly places: readonly Place[];
}

/** The second ring lies between the first one and the voters. */
function learnerRings(count: number, outermost: Orbit, inner: number): readonly Ring[] {
  if (count <= FEW_LEARNERS) return ringsFor(count, outermost, 1, 1, 0, RADIUS.learner);
  const from = Math.max(SECOND_OUTER, inner + 0.15);
  return ringsFor(count, outermost, Math.min(0.95, from), 1, 10, RADIUS.manyLearners, 2);
}

/**
 * Picks the fewest rings that give each node `spacing`, or else the most spacious arrangement.
 * `from` and `to` limit the rings' sizes, as fractions of the outermost ellipse.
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

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

/** Steps in which the ellipse is measured. */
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
