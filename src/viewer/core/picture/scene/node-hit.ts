/** Finds nodes in the graph: the one under the pointer, and the one that an arrow key leads to. */
import { type Point, distance } from "../../base/index.ts";
import type { SceneNodes } from "./scene.ts";

/**
 * A node can be hit from at least this many pixels away, because a finger is wider than a small
 * node.
 */
const REACH = 12;

/**
 * Returns the index of the node nearest to a point, or undefined if none is close enough to be hit.
 */
export function nodeUnder(nodes: SceneNodes, at: Point): number | undefined {
  let best: number | undefined;
  let nearest = Math.max(nodes.radius * 1.25, REACH);
  for (let i = 0; i < nodes.count; i++) {
    const away = distance(at, { x: nodes.x[i] ?? 0, y: nodes.y[i] ?? 0 });
    if (away < nearest) {
      nearest = away;
      best = i;
    }
  }

  return best;
}

/**
 * Returns the index of the next node in the direction (`dx`, `dy`), a unit vector. Nodes up to 70°
 * off that direction count, and those straight ahead are preferred.
 */
export function nodeTowards(
  nodes: SceneNodes,
  from: number,
  dx: number,
  dy: number,
): number | undefined {
  const x = nodes.x[from] ?? 0;
  const y = nodes.y[from] ?? 0;
  let best: number | undefined;
  let least = Infinity;
  for (let i = 0; i < nodes.count; i++) {
    if (i === from) continue;
    const toX = (nodes.x[i] ?? 0) - x;
    const toY = (nodes.y[i] ?? 0) - y;
    const ahead = toX * dx + toY * dy;
    const aside = Math.abs(toX * dy - toY * dx);
    if (ahead <= 0 || aside > ahead * 2.75) continue;

    const cost = ahead + 3 * aside;
    if (cost < least) {
      least = cost;
      best = i;
    }
  }

  return best;
}
