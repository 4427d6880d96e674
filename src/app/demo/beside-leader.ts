/** Finds room for a button beside a node's name, where it covers no node, name or tool. */
import type { Point, Size } from "../../core/base/index.ts";
import { isFree } from "../../core/picture/labels/index.ts";
import type { Scene } from "../../core/picture/scene/index.ts";

const GAP = 10;

/** The button's upper left corner. Without room near the node, it is a corner of the stage. */
export function placeBeside(scene: Scene, node: number, { width, height }: Size): Point {
  const { nodes, labels } = scene;
  const [x, y, reach] = [nodes.x[node] ?? 0, nodes.y[node] ?? 0, nodes.reach[node] ?? 0];
  const circle = { left: x - reach, top: y - reach, right: x + reach, bottom: y + reach };
  const name = labels.find((label) => label.node === node)?.box ?? circle;
  const free = { ...scene.size, tools: [] };
  const sides = [name, circle].flatMap(({ left, top, right, bottom }) => {
    const middle = { x: (left + right - width) / 2, y: (top + bottom - height) / 2 };
    return [
      { x: right + GAP, y: middle.y },
      { x: left - GAP - width, y: middle.y },
      { x: middle.x, y: bottom + GAP },
      { x: middle.x, y: top - GAP - height },
    ];
  });
  const all = Array.from({ length: nodes.count }, (_, index) => index);
  const hasRoom = ({ x: left, y: top }: Point): boolean =>
    isFree(
      { left, top, right: left + width, bottom: top + height },
      { ...nodes, free },
      all,
      labels,
    );
  return sides.find(hasRoom) ?? { x: GAP, y: free.height - GAP - height };
}
