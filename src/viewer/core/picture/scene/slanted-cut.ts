/** Places a cut that runs through the ring of nodes, and finds free spots for its captions. */
import { type Point, type Size, distance, sumOf } from "../../base/index.ts";
import { type Curve, boxAround, touches } from "../arrows/index.ts";
import { overlap } from "../labels/index.ts";
import { type Box, type CutLine, type Layout, offsetAlong, textScaleOf } from "../layout/index.ts";
import type { Scene } from "./scene.ts";

/** The room that a node's label usually takes, at the text scale 1. */
const LABEL = { width: 140, height: 84 };
/** How far the cut runs on beyond the ring, in quarters of a node's radius. */
const OVERHANG = 10;
const GRID = 16;

function straight(from: Point, to: Point): Curve {
  return { ...from, spanX: to.x - from.x, spanY: to.y - from.y, bow: 0, isLoop: false };
}

function centresOf({ nodes }: Scene): readonly Point[] {
  return Array.from({ length: nodes.count }, (_, i) => ({
    x: nodes.x[i] ?? 0,
    y: nodes.y[i] ?? 0,
  }));
}

export function middleOf(points: readonly Point[]): Point {
  const mean = (axis: "x" | "y"): number => sumOf(points.map((at) => at[axis])) / points.length;
  return { x: mean("x"), y: mean("y") };
}

/** The boxes of the nodes, and of their labels. */
function roomOfNodes(scene: Scene, layout: Layout): Box[] {
  return centresOf(scene).flatMap((at, i): Box[] => {
    const radius = layout.radius[i] ?? 0;
    const [width, height] = [LABEL.width * textScaleOf(radius), LABEL.height * textScaleOf(radius)];
    const [across, down] = [1.3 * radius + width / 2, 1.3 * radius + height / 2];
    const [x, y] = { left: [-across, 0], right: [across, 0], above: [0, -down], below: [0, down] }[
      layout.nameSides[i] ?? "below"
    ] as [number, number];

    const disc = boxAround({ width: 0, height: 0 }, at, 1.3 * radius);
    return [disc, boxAround({ width, height }, { x: at.x + x, y: at.y + y })];
  });
}

/** The part of the line that lies between the nodes, and a little more. Its normal is to its right. */
export function cutThrough(scene: Scene, layout: Layout, { normal, offset }: CutLine): Curve {
  const along = { x: -normal.y, y: normal.x };
  const points = centresOf(scene).map((at) => ({
    x: offsetAlong(normal, at) - offset,
    y: offsetAlong(along, at),
  }));
  const crossings = points.flatMap((a) =>
    points.flatMap((b) => (a.x < 0 && b.x >= 0 ? a.y + ((b.y - a.y) * a.x) / (a.x - b.x) : [])),
  );

  const pointAt = (way: number): Point => ({
    x: normal.x * offset + along.x * way,
    y: normal.y * offset + along.y * way,
  });

  // The ends stop well short of a label, or the line would seem to part it from its node.
  const taken = roomOfNodes(scene, layout);
  const endFrom = (way: number, step: number): Point => {
    const points = Array.from({ length: OVERHANG }, (_, n) => pointAt(way + n * step));
    const isBlocked = (at: Point): boolean =>
      taken.some((box) => overlap(box, boxAround({ width: 0, height: 0 }, at, 2 * Math.abs(step))));
    return points.find(isBlocked) ?? pointAt(way + OVERHANG * step);
  };

  const step = (layout.radius[0] ?? 0) / 4;
  return straight(endFrom(Math.min(...crossings), -step), endFrom(Math.max(...crossings), step));
}

/**
 * Returns a function that finds the free spot for a caption that is nearest to a point. It keeps
 * away from where labels and arrows may be, and not from where they are, so that no caption jumps.
 */
export function captionPlacer(scene: Scene, layout: Layout, cut: Curve) {
  const centres = centresOf(scene);
  const ways = [cut, ...centres.flatMap((a, i) => centres.slice(0, i).map((b) => straight(a, b)))];

  // The middle of the ring is left to the labels of arrows.
  const middle = boxAround({ width: 0, height: 0 }, middleOf(centres), layout.radius[0]);
  const taken = [...roomOfNodes(scene, layout), middle];

  return (size: Size, near: Point, isAllowed: (box: Box) => boolean = () => true): Point => {
    let best = near;
    let least = Infinity;
    for (let x = (size.width + GRID) / 2; x < scene.size.width - size.width / 2; x += GRID) {
      for (let y = (size.height + GRID) / 2; y < scene.size.height - size.height / 2; y += GRID) {
        const away = distance({ x, y }, near);
        const box = boxAround(size, { x, y }, 4);
        if (away >= least || !isAllowed(box) || taken.some((each) => overlap(each, box))) continue;
        if (ways.some((way) => touches(way, box, GRID / 2))) continue;
        best = { x, y };
        least = away;
      }
    }

    taken.push(boxAround(size, best));
    return best;
  };
}
