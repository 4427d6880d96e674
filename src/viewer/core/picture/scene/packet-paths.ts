/**
 * The path of the packets on each directed edge, in screen pixels. Computed only when the picture
 * moves, so that placing a packet takes a few multiplications.
 */
import type { Edges } from "../../event-log/index.ts";
import { type Curve, pointOn, touches } from "../arrows/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import { DIRECTIONS, NODE_FLAG, type Scene, type SceneNodes } from "./scene.ts";

/**
 * The shape of a path between two nodes. Paths keep to the right, so that requests and replies
 * don't overlap.
 */
interface PathStyle {
  /** The sideways offset of a path's ends, and their gap to the node, in node radii. */
  readonly aside: number;
  readonly gap: number;
  readonly bow: number;
}

const TRAFFIC_LANE: PathStyle = { aside: 0.2, gap: 0.2, bow: 0.03 };
const CROWDED_LANE: PathStyle = { aside: 0.2, gap: 0, bow: 0 };
/** Paths in slow motion are further apart, to leave room for a label on each arrow. */
const STEP_LANE: PathStyle = { aside: 0.35, gap: 0.16, bow: 0.07 };
/**
 * If an arrow's middle is within `clear` pixels of a name, the arrows of both directions bend away
 * from it, by `inner` and `outer` pixels. A `bow` above `mostBow` looks like a hairpin.
 */
const DETOUR = { clear: 10, inner: 30, outer: 36, mostBow: 0.4 };
/** The gap between a node and the end of a wire, in pixels. */
const WIRE_GAP = 5;
/** The radius of a loop, relative to its node's. */
const LOOP = { share: 0.4, least: 5 };
/** Marks a path whose direction is not computed yet. That is done when a packet first needs it. */
const NO_DIRECTION = 255;

export type PacketPaths = ReturnType<typeof createPacketPaths>;

export function createPacketPaths(capacity = 0) {
  return {
    /** Parallel arrays, by edge. `visible` is 0 where a node of the edge is not drawn. */
    visible: new Uint8Array(capacity),
    startX: new Float32Array(capacity),
    startY: new Float32Array(capacity),
    /** The vector from the path's start to its end. For a loop, `spanX` is the radius. */
    spanX: new Float32Array(capacity),
    spanY: new Float32Array(capacity),
    direction: new Uint8Array(capacity),
    loop: new Uint8Array(capacity),
    bow: 0,
    /** Incremented when the set of visible paths changes. */
    version: 0,
  };
}

/**
 * Computes the path of every edge from the nodes' positions. `nodeIndexOf` maps a node's id in the
 * event log to its index in the scene, or to -1 if it is not drawn.
 */
export function updatePacketPaths(
  paths: PacketPaths,
  edges: Edges,
  nodes: SceneNodes,
  nodeIndexOf: Int32Array,
): void {
  const lane = nodes.count > CIRCLE_LIMIT ? CROWDED_LANE : TRAFFIC_LANE;
  paths.bow = bowOf(lane, nodes);

  for (let edge = 0; edge < edges.source.length; edge++) {
    const from = nodeIndexOf[edges.source[edge] ?? 0] ?? -1;
    const to = nodeIndexOf[edges.target[edge] ?? 0] ?? -1;
    const visible = from < 0 || to < 0 ? 0 : 1;
    if (paths.visible[edge] !== visible) {
      paths.visible[edge] = visible;
      paths.version += 1;
    }

    if (visible === 0) continue;
    if (from === to) {
      setLoopPath(paths, edge, nodes, from);
    } else {
      setPath(paths, edge, nodes, from, to, lane);
    }
  }
}

/**
 * How much the paths curve. The more arrows fan out from a node, the flatter they must be to stay
 * apart.
 */
function bowOf({ bow }: PathStyle, { count }: SceneNodes): number {
  return bow * Math.min(1, 5 / count);
}

export function curveOf(paths: PacketPaths, edge: number): Curve {
  return {
    x: paths.startX[edge] ?? 0,
    y: paths.startY[edge] ?? 0,
    spanX: paths.spanX[edge] ?? 0,
    spanY: paths.spanY[edge] ?? 0,
    bow: paths.bow,
    isLoop: paths.loop[edge] === 1,
  };
}

/**
 * Returns the path between two nodes in slow motion. If a name is in the way, both directions bend
 * away from it.
 */
export function stepCurve({ nodes, labels }: Scene, from: number, to: number): Curve {
  const curve = unhinderedCurve(nodes, from, to);
  if (from === to || nodes.count > CIRCLE_LIMIT) return curve;

  const both = [curve, unhinderedCurve(nodes, to, from)];
  const [here = 0, back = 0] = both.map((each) => {
    const { x, y } = pointOn(each, 0.5);
    return Math.min(
      ...labels.map(({ box }) =>
        Math.max(box.left - x, x - box.right, box.top - y, y - box.bottom),
      ),
    );
  });
  if (Math.min(here, back) >= DETOUR.clear) return curve;

  const depth = Math.max(0, -Math.min(here, back));
  const aside = here < back ? -DETOUR.inner - depth : DETOUR.outer + depth;
  const bow = aside / Math.hypot(curve.spanX, curve.spanY);

  // A detour makes a hairpin of a short arrow, so that takes it only if it really crosses a name.
  const isNeeded = labels.some(({ box }) => both.some((each) => touches(each, box, 0)));
  return isNeeded || Math.abs(bow) <= DETOUR.mostBow ? { ...curve, bow } : curve;
}

function unhinderedCurve(nodes: SceneNodes, from: number, to: number): Curve {
  const paths = { ...createPacketPaths(1), bow: bowOf(STEP_LANE, nodes) };
  if (from === to) {
    setLoopPath(paths, 0, nodes, from);
  } else {
    setPath(paths, 0, nodes, from, to, STEP_LANE);
  }
  return curveOf(paths, 0);
}

export function directionOn(paths: PacketPaths, edge: number): number {
  if (paths.direction[edge] === NO_DIRECTION) {
    paths.direction[edge] = directionIndex(paths.spanX[edge] ?? 0, paths.spanY[edge] ?? 0);
  }
  return paths.direction[edge] ?? 0;
}

function setPath(
  paths: PacketPaths,
  edge: number,
  nodes: SceneNodes,
  from: number,
  to: number,
  lane: PathStyle,
): void {
  const x1 = nodes.x[from] ?? 0;
  const y1 = nodes.y[from] ?? 0;
  const dx = (nodes.x[to] ?? 0) - x1;
  const dy = (nodes.y[to] ?? 0) - y1;

  // Not `Math.hypot`, which guards against overflow and takes ten times as long.
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  const ux = dx / length;
  const uy = dy / length;

  // Packets fly from rim to rim. Limit what is cut off each end, so that a short path remains
  // between nodes that touch.
  const most = length * 0.42;
  // Among many small nodes arrows end early, so that their heads don't run together.
  const gap = lane.gap * Math.max(nodes.radius, (length * Math.min(10, nodes.count - 5)) / 30);
  const first = Math.min((nodes.reach[from] ?? 0) + gap, most);
  const last = Math.min((nodes.reach[to] ?? 0) + gap, most);
  const offset = nodes.radius * lane.aside;
  paths.loop[edge] = 0;
  paths.startX[edge] = x1 + ux * first - uy * offset;
  paths.startY[edge] = y1 + uy * first + ux * offset;
  paths.spanX[edge] = ux * (length - first - last);
  paths.spanY[edge] = uy * (length - first - last);
  paths.direction[edge] = NO_DIRECTION;
}

/** Places the loop on the node's rim for messages that it sends to itself. */
function setLoopPath(paths: PacketPaths, edge: number, nodes: SceneNodes, at: number): void {
  const { x, y, radius } = loopOf(nodes, at);
  paths.loop[edge] = 1;
  paths.startX[edge] = x;
  paths.startY[edge] = y;
  paths.spanX[edge] = radius;
  paths.spanY[edge] = 0;
  paths.direction[edge] = 0;
}

/**
 * Returns the circle for a node's messages to itself. It lies above the node, or below if the label
 * or the stage's edge is in the way.
 */
export function loopOf(nodes: SceneNodes, at: number): { x: number; y: number; radius: number } {
  const radius = Math.max(LOOP.least, (nodes.radii[at] ?? 0) * LOOP.share);
  const away = (nodes.reach[at] ?? 0) + radius;
  const isBelow =
    ((nodes.flags[at] ?? 0) & NODE_FLAG.labelAbove) !== 0 || (nodes.y[at] ?? 0) < away + radius;
  return { x: nodes.x[at] ?? 0, y: (nodes.y[at] ?? 0) + (isBelow ? away : -away), radius };
}

/** Returns x1, y1, x2, y2 of the line between two nodes, with a gap at each end. */
export function wireBetween(
  { x, y, reach }: SceneNodes,
  from: number,
  to: number,
): readonly [number, number, number, number] {
  const x1 = x[from] ?? 0;
  const y1 = y[from] ?? 0;
  const x2 = x[to] ?? 0;
  const y2 = y[to] ?? 0;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const most = length * 0.35;
  const first = Math.min((reach[from] ?? 0) + WIRE_GAP, most) / length;
  const last = Math.min((reach[to] ?? 0) + WIRE_GAP, most) / length;
  const dx = x2 - x1;
  const dy = y2 - y1;

  return [x1 + dx * first, y1 + dy * first, x2 - dx * last, y2 - dy * last];
}

export function directionIndex(dx: number, dy: number): number {
  const angle = Math.atan2(dy, dx) / (2 * Math.PI);
  return Math.round((angle + 1) * DIRECTIONS) % DIRECTIONS;
}
