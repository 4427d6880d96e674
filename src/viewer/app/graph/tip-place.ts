/** Finds the place for the tooltip of the node under the pointer. */
import type { Size } from "#viewer/core/base/index.ts";
import type { SceneNodes } from "#viewer/core/picture/scene/index.ts";
import type { StageControls } from "./graph-model.ts";

/** The gap between a node and its tooltip. */
const GAP = 6;

/**
 * Puts the tooltip above or below the node, towards the middle of the stage. There it has room, and
 * doesn't cover the labels outside the ring of nodes.
 */
export function tipPlaceOf(
  nodes: SceneNodes,
  index: number,
  { width, height }: Size,
  scale: number,
): StageControls["tipPlace"] {
  const y = nodes.y[index] ?? 0;
  const isAbove = y > height / 2;
  const away = ((nodes.reach[index] ?? 0) + GAP) * (isAbove ? -1 : 1);
  return { x: (nodes.x[index] ?? 0) * scale, y: (y + away) * scale, isAbove, room: width * scale };
}
