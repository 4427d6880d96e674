/**
 * The paths of messages during a network split. A path to another side ends at the dividing line,
 * and passes by the members that stand before it.
 */
import { type Point, clamp, distance } from "../../base/index.ts";
import type { Edges } from "../../event-log/index.ts";
import { type Curve, LOST_AT, pointOn, touches } from "../arrows/index.ts";
import { offsetAlong } from "../layout/index.ts";
import { packetSize } from "./compose-packets.ts";
import { type PacketPaths, curveOf, updatePacketPaths } from "./packet-paths.ts";
import type { Divide, Scene } from "./scene.ts";

/** The gap between a cross or an arrowhead and the divider. */
const BEFORE_LINE = 20;
/** The distance between the points of the divider at which a path may aim, in pixels. */
const AIM_STEP = 16;
/** Two paths whose ends are closer than this would overlap with their crosses or arrowheads. */
const ENDS_APART = 20;
/**
 * The cost of a path that crosses a name, and of one that ends where another does. Both are counted
 * like pixels by which the path misses its natural end.
 */
const COST = { name: 400, sameEnd: 100 };

interface Route {
  readonly curve: Curve;
  /** The indexes of the sending and the receiving node. */
  readonly from: number;
  readonly to: number;
  /** The message ends in a cross, a little before the curve's end. */
  readonly isLost: boolean;
}

/**
 * Computes the paths during a network split, so that none crosses a dividing line. A node that is
 * on no side gets no paths, because they would run through the sides in between.
 */
export function layDividedPaths(
  paths: PacketPaths,
  edges: Edges,
  scene: Scene,
  nodeIndexOf: Int32Array,
  divide: Divide,
): void {
  const placed = nodeIndexOf.map((node) => (divide.isOnASide(node) ? node : -1));
  updatePacketPaths(paths, edges, scene.nodes, placed);

  const routes = edges.source.map((source, edge) => ({
    curve: curveOf(paths, edge),
    from: placed[source] ?? -1,
    to: placed[edges.target[edge] ?? 0] ?? -1,
    isLost: (edges.lastAt[edge] ?? 0) <= divide.since,
  }));
  for (const [edge, { x, y, spanX, spanY }] of endAtDividers(routes, scene).entries()) {
    paths.startX[edge] = x;
    paths.startY[edge] = y;
    paths.spanX[edge] = spanX;
    paths.spanY[edge] = spanY;
  }
}

/**
 * Returns the routes' curves, of which those to another side end at the dividing line. Each avoids
 * the ends of the earlier ones only, so that a new route moves no other.
 */
export function endAtDividers(routes: readonly Route[], scene: Scene): readonly Curve[] {
  const ends: Point[] = [];
  return routes.map((route) => {
    const x = scene.divide?.lineBetween(route.from, route.to);
    if (x === undefined) return route.curve;

    const direct = stopAtDivider(route.curve, x, route.isLost, scene);
    const isClear = !passesOverMember(direct, route.from, scene) && !endsNear(direct, ends);
    const curve = isClear ? direct : (clearWay(route, x, ends, scene) ?? direct);
    ends.push(pointOn(curve, 1));
    return curve;
  });
}

function endsNear(curve: Curve, ends: readonly Point[]): boolean {
  const end = pointOn(curve, 1);
  return ends.some((other) => distance(other, end) < ENDS_APART);
}

/**
 * Finds a way to the dividing line at `x` on which no member stands, since packets that fly over a
 * member seem to reach it. If possible, it keeps away from the `ends` of other curves.
 */
function clearWay(
  { curve, from, isLost }: Route,
  x: number,
  ends: readonly Point[],
  scene: Scene,
): Curve | undefined {
  const { divide, nodes, labels } = scene;
  const sender = { x: nodes.x[from] ?? 0, y: nodes.y[from] ?? 0 };
  const texts = [...labels, ...(divide?.captions ?? [])];
  const naturalEnd = pointOn(stopAtDivider(curve, x, isLost, scene), 1);
  let best: Curve | undefined;
  let leastCost = Infinity;
  const line = divide?.curves.find((each) => Math.abs(offsetAcross(scene, each) - x) < 1);
  if (line === undefined) return undefined;

  const length = Math.hypot(line.spanX, line.spanY);
  for (let way = AIM_STEP; way < length; way += AIM_STEP) {
    const aim = pointOn(line, way / length);
    const aimed = stopAtDivider(aimAt(curve, sender, aim), x, isLost, scene);
    let cost = distance(pointOn(aimed, 1), naturalEnd);
    if (cost >= leastCost || passesOverMember(aimed, from, scene)) continue;
    if (texts.some(({ box }) => touches(aimed, box, 0))) cost += COST.name;
    if (endsNear(aimed, ends)) cost += COST.sameEnd;
    if (cost >= leastCost) continue;
    best = aimed;
    leastCost = cost;
  }

  return best;
}

/** Turns a curve around its sender, so that it runs to `end`. */
function aimAt(curve: Curve, sender: Point, end: Point): Curve {
  const share = distance(sender, curve) / distance(sender, end);
  const x = sender.x + (end.x - sender.x) * share;
  const y = sender.y + (end.y - sender.y) * share;
  return { ...curve, x, y, spanX: end.x - x, spanY: end.y - y };
}

/** Whether a packet on the curve would touch a node other than its sender. */
function passesOverMember(curve: Curve, from: number, { nodes }: Scene): boolean {
  const { x, y, spanX, spanY } = curve;
  const packet = packetSize(nodes);
  return nodes.reach.subarray(0, nodes.count).some((reach, node) => {
    const middle = { x: nodes.x[node] ?? 0, y: nodes.y[node] ?? 0 };
    // The curve is nearly straight, so it is nearest to the node where its chord is.
    const share = ((middle.x - x) * spanX + (middle.y - y) * spanY) / (spanX ** 2 + spanY ** 2);
    return node !== from && distance(pointOn(curve, clamp(share, 0, 1)), middle) < reach + packet;
  });
}

/**
 * Scales a curve so that it stops short of the dividing line at `x`. If `isLost`, the point where
 * its message is lost stops there; otherwise its end does.
 */
function stopAtDivider(curve: Curve, x: number, isLost: boolean, scene: Scene): Curve {
  const start = offsetAcross(scene, curve);
  const way = Math.abs(x - start);
  const reach = Math.abs(offsetAcross(scene, pointOn(curve, isLost ? LOST_AT : 1)) - start) || 1;
  const by = Math.max(way / 2, way - BEFORE_LINE) / reach;
  return { ...curve, spanX: curve.spanX * by, spanY: curve.spanY * by };
}

/** A point's place across the dividing lines, as `lineBetween` gives theirs: x, if they are vertical. */
export function offsetAcross({ divide }: Scene, point: Point): number {
  const { spanX = 0, spanY = 1 } = divide?.curves[0] ?? {};
  return offsetAlong({ x: spanY, y: -spanX }, point) / Math.hypot(spanX, spanY);
}
