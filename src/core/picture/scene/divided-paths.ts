/** The paths of messages in a split: none crosses the line between two sides. */
import type { Edges } from "../../stream/event-log/index.ts";
import { type Curve, LOST_AT, pointOn } from "../arrows/index.ts";
import { type PacketPaths, curveOf, updatePacketPaths } from "./packet-paths.ts";
import type { Divide, SceneNodes } from "./scene.ts";

/** The gap between a cross or an arrowhead and the divider. */
const BEFORE_LINE = 20;

/** A node on no side has no paths: they would run through the sides in between. */
export function layDividedPaths(
  paths: PacketPaths,
  edges: Edges,
  nodes: SceneNodes,
  nodeIndexOf: Int32Array,
  divide: Divide,
): void {
  const placed = nodeIndexOf.map((node) => (divide.isOnASide(node) ? node : -1));
  updatePacketPaths(paths, edges, nodes, placed);
  for (const [edge, source] of edges.source.entries()) {
    const line = divide.lineBetween(placed[source] ?? -1, placed[edges.target[edge] ?? 0] ?? -1);
    const isLost = (edges.lastAt[edge] ?? 0) <= divide.since;
    const { spanX, spanY } = stopAtLine(curveOf(paths, edge), line, isLost);
    [paths.spanX[edge], paths.spanY[edge]] = [spanX, spanY];
  }
}

/** Scales a curve so that its messages are lost, or end, before the vertical line at `x`. */
export function stopAtLine(curve: Curve, x: number | undefined, isLost: boolean): Curve {
  if (x === undefined) return curve;
  const way = Math.abs(x - curve.x);
  const reach = Math.abs(pointOn(curve, isLost ? LOST_AT : 1).x - curve.x) || 1;
  const by = Math.max(way / 2, way - BEFORE_LINE) / reach;
  return { ...curve, spanX: curve.spanX * by, spanY: curve.spanY * by };
}
