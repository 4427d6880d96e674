/** Up to `CIRCLE_LIMIT` nodes: a circle, the first one on top, with room for names outside. */
import type { Arrangement, Place, Room } from "./room.ts";

export const CIRCLE_LIMIT = 15;

const NODE_RADIUS = 30;
/** A node's largest size, relative to the distance to the next node and to the circle. */
const SHARE = { ofChord: 0.3, ofCircle: 0.19 };
/** The ring of a leader, in radii of its node. */
const LEADER_RING = 1.3;
/** A name with its second line, and its distance from the node. */
const LABEL = { width: 92, gap: 8 };
const MARGIN = 8;
/** Names beside the nodes are easier to read, which is worth a slightly smaller circle. */
const BESIDE_BONUS = 1.1;

interface Circle {
  readonly radius: number;
  /** From the middle of the circle to its upper and lower end, names included. */
  readonly above: number;
  readonly below: number;
}

export function arrangeCircle(count: number, room: Room): Arrangement {
  const beside = largestCircle(count, room, true);
  const stacked = largestCircle(count, room, false);
  const hasNamesBeside = beside.radius * BESIDE_BONUS >= stacked.radius;
  const circle = hasNamesBeside ? beside : stacked;
  const { radius, above, below } = circle;
  const x = room.width / 2;
  const y = above + Math.max(0, room.height - above - below) / 2;
  const spacing = chordOf(count, radius);
  const places = Array.from({ length: count }, (_, index): Place => {
    const angle = angleOf(index, count);
    return {
      x: x + radius * Math.cos(angle),
      y: y + radius * Math.sin(angle),
      radius: nodeRadius(count, radius),
      spacing,
    };
  });
  const orbits = count < 2 ? [] : [{ x, y, radiusX: radius, radiusY: radius }];
  return { places, orbits, hasNamesBeside };
}

function angleOf(index: number, count: number): number {
  return (index / count) * 2 * Math.PI - Math.PI / 2;
}

function chordOf(count: number, radius: number): number {
  return count < 2 ? Infinity : 2 * radius * Math.sin(Math.PI / count);
}

function nodeRadius(count: number, radius: number): number {
  if (count < 2) return NODE_RADIUS;
  const { ofChord, ofCircle } = SHARE;
  return Math.min(NODE_RADIUS, ofChord * chordOf(count, radius), ofCircle * radius);
}

/** The largest circle whose nodes and names fit, with the names beside the nodes or above them. */
function largestCircle(count: number, room: Room, isBeside: boolean): Circle {
  let radius = count < 2 ? 0 : Math.max(room.width, room.height) / 2;
  for (; ; radius -= 2) {
    const { above, below, side } = reachOf(count, radius, isBeside, room.labelHeight);
    const fits = above + below <= room.height && side <= room.width / 2;
    if (fits || radius <= MARGIN) return { radius: Math.max(0, radius), above, below };
  }
}

/** How far nodes and names reach from the middle of the circle. */
function reachOf(
  count: number,
  radius: number,
  isBeside: boolean,
  labelHeight: number,
): { readonly above: number; readonly below: number; readonly side: number } {
  const ring = nodeRadius(count, radius) * LEADER_RING;
  const label = LABEL.gap + labelHeight;
  const angles = Array.from({ length: count }, (_, index) => angleOf(index, count));
  const heights = [...new Set(angles.map((angle) => Math.round(radius * Math.sin(angle))))];
  const [lowest = 0, next = -Infinity] = heights.toSorted((a, b) => b - a);
  // Beside the lowest node there is no room for its name if the next one is hardly higher.
  const hasNameBelow = !isBeside || lowest - next < ring + labelHeight / 2;
  const furthest = radius * Math.max(...angles.map((angle) => Math.abs(Math.cos(angle))));
  return {
    above: radius + ring + label + MARGIN,
    below: Math.max(radius, lowest + ring + (hasNameBelow ? label : 0)) + 2,
    side: isBeside
      ? furthest + ring + LABEL.gap + LABEL.width + MARGIN
      : furthest + Math.max(ring, LABEL.width / 2) + MARGIN,
  };
}
