/** Where the servers of a ring and their labels are, in sixteenths of the font size. */
import { type Point, type Size, clamp } from "#viewer/core/base/index.ts";

export interface RingLayout extends Size {
  /**
   * How much the labels show. `brief` uses smaller text than `full`, and `name` shows only the
   * name.
   */
  readonly labels: "full" | "brief" | "name" | "none";
  readonly radius: number;
  readonly timerRadius: number;
  readonly center: Point;
  readonly servers: readonly Point[];
  readonly sides: readonly ("top" | "left" | "right" | "above" | "below" | "outside")[];
}

export type Segment = readonly [from: Point, to: Point];

const LABEL = 98;
const MARGIN = 12;

export function ringLayout(
  nodes: readonly { readonly name: string }[],
  { width, height }: Size,
): RingLayout {
  const count = nodes.length;
  const isTight = width < 500 || height < 370;
  const isCrowded = count > (isTight ? 5 : 7) || width < 340 || height < 230;
  const labels = count > 16 ? "none" : isCrowded ? "name" : isTight || count > 5 ? "brief" : "full";
  const isAbove = labels === "brief" && width < 440;

  // With three servers in a narrow box, side labels would squeeze the ring, so they go below.
  const isBelow = isAbove && count === 3 && height >= 280;
  // Labels above the servers leave more of the width to the discs.
  const widest = width / (isAbove ? 13 : 14.5);
  const outer = clamp(Math.min(widest, 12 + height / 15.5, (0.85 * height) / count), 4, 47);
  const nameWidth = 14 * Math.min(8, Math.max(...nodes.map(({ name }) => name.length))) + 10;
  const labelSpace = { full: LABEL, brief: LABEL - 12, name: nameWidth, none: 0 }[labels];
  const beside = isBelow ? 76 : isAbove ? 60 : outer + labelSpace + 2 * MARGIN;
  const over = outer + (labels === "name" ? 28 : 12);
  const under = isBelow ? outer + 56 : Math.max(over, labels === "none" ? 0 : 46);

  const directions = nodes.map((_, index) => {
    const angle = (index / count) * 2 * Math.PI - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });

  // How far a ring of radius 1 reaches to each side, and from its top to its bottom.
  const side = Math.max(0.1, ...directions.map(({ x }) => x));
  const depth = 1 + Math.max(0, ...directions.map(({ y }) => y));
  const ry = Math.min(210, (height - over - under) / depth);
  const rx = Math.min(230, 1.5 * ry, (width / 2 - beside) / side);
  const center = { x: width / 2, y: (height + over - under - depth * ry) / 2 + ry };

  const labelSide = ({ x, y }: Point): RingLayout["sides"][number] => {
    if (labels === "name") return "outside";
    if (Math.abs(x) < 0.01) return y < 0 ? "top" : "right";
    if (isBelow) return "below";
    return isAbove && y < 0.1 ? "above" : x < 0 ? "left" : "right";
  };

  // The servers at the bottom leave room for their labels beside them.
  const xOf = ({ x, y }: Point): number => {
    const most =
      isAbove && !isBelow && y >= 0.1 ? width / 2 - outer - labelSpace - 2 * MARGIN : Infinity;
    return center.x + clamp(x * rx, -most, most);
  };

  return {
    width,
    height,
    labels,
    radius: outer * 0.76,
    timerRadius: outer,
    center,
    servers: directions.map((each) => ({ x: xOf(each), y: center.y + each.y * ry })),
    sides: directions.map(labelSide),
  };
}

/** Shortens a cut's line if it would pass behind the label of the top server. */
export function clearOfTopLabel(line: Segment, { servers, sides }: RingLayout) {
  const [top, next] = servers;
  if (sides[0] !== "top" || !top || !next) return line;
  // The shortened line must still reach between the top server and the next one.
  const limit = Math.min(top.y + 30, (top.y + next.y) / 2);
  const [end, start] = line[0].y < line[1].y ? line : [line[1], line[0]];
  if (end.x < top.x || end.y >= limit || start.y < next.y) return line;
  return [pointBetween(start, end, (start.y - limit) / (start.y - end.y)), start] as const;
}

/** Which side of a line a point is on, given by the sign. The magnitude grows with its distance. */
export function sideOf([from, to]: Segment, { x, y }: Point): number {
  return (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
}

/**
 * How far along `way` it first crosses one of `lines`, from 0 to 1. Undefined if it crosses none.
 */
export function firstCrossing(way: Segment, lines: readonly Segment[]): number | undefined {
  const [start, end] = way;
  const parts = (line: Segment, [a, b]: Segment): boolean => sideOf(line, a) * sideOf(line, b) <= 0;
  const shares = lines
    .filter((line) => parts(line, way) && parts(way, line))
    .map((line) => sideOf(line, start) / (sideOf(line, start) - sideOf(line, end)));
  return shares.length === 0 ? undefined : Math.min(...shares);
}

export function pointBetween(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

export function curveOf([from, to]: Segment) {
  return { ...from, spanX: to.x - from.x, spanY: to.y - from.y, bow: 0, isLoop: false };
}

/** Converts layout units to a CSS length. */
export function em(length: number): string {
  return `${length / 16}em`;
}
