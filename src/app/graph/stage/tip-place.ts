/** Finds the place for the tip of the node under the pointer. */
import type { Size } from "../../../core/base/index.ts";
import type { SceneNodes } from "../../../core/picture/scene/index.ts";
import type { StageControls } from "../../store/index.ts";

/** Between the node and its tip. */
const GAP = 6;

/** Labels lie outside the ring of nodes, so the tip goes inside, where it also has room. */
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
