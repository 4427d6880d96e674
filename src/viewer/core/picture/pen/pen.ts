/**
 * The drawing interface that all painters use, so that each picture is written once. One pen draws
 * on a canvas (app/paint/canvas-pen.ts), the other writes SVG (svg-pen.ts).
 */
import type { Point, Size } from "../../base/index.ts";
import { GOLD, type Palette, type ShapePart, TINT_ALPHA, circlePath } from "../theme/index.ts";

export interface Pen {
  /**
   * Draws a shape, given as SVG path data or as a function that traces it. A function is faster on
   * a canvas.
   */
  path(shape: string | Trace, look: Look): void;
  rect(rect: Point & Size, fill: string, alpha?: number, cornerRadius?: number): void;
  text(text: string, x: number, y: number, look: TextLook): void;
  group(group: PenGroup, paint: () => void): void;
}

export type Trace = (path: Tracer) => void;

export interface Tracer {
  moveTo(x: number, y: number): void;
  lineTo(x: number, y: number): void;
  curveTo(ax: number, ay: number, bx: number, by: number, x: number, y: number): void;
  close(): void;
  circle(x: number, y: number, radius: number): void;
}

export interface Look {
  readonly fill?: string | undefined;
  readonly fillAlpha?: number;
  readonly stroke?: string | undefined;
  readonly strokeAlpha?: number;
  /** The stroke's width; 1 by default. */
  readonly width?: number | undefined;
  readonly dash?: readonly number[] | undefined;
  readonly cap?: "butt" | "round";
  readonly join?: "miter" | "round";
  /** The shape's class in an SVG file. */
  readonly name?: string;
}

/**
 * The lines and polygons that our own rasteriser (app/paint) can draw into pixels without a
 * canvas. A `Pen` can draw them too.
 */
export interface Strokes {
  line(ends: LineEnds, look: StrokeLook): void;
  ellipse(ellipse: Point & Readonly<Record<"radiusX" | "radiusY", number>>, look: StrokeLook): void;
  polygons(shapes: readonly (readonly Point[])[], look: Look & { readonly fill: string }): void;
}

export type LineEnds = readonly [x1: number, y1: number, x2: number, y2: number];

export interface StrokeLook extends Pick<Look, "strokeAlpha" | "name"> {
  readonly stroke: string;
  readonly width: number;
  /** The dash pattern. It applies to lines, not to ellipses. */
  readonly dash?: readonly [drawn: number, gap: number];
}

export interface TextFont {
  readonly size: number;
  readonly weight?: number;
}

export interface TextLook extends TextFont {
  readonly color: string;
  readonly anchor?: "start" | "middle" | "end";
  /** `y` is the middle of the letters instead of their baseline. */
  readonly isCentered?: boolean;
  /** An outline that keeps the text readable on top of lines. */
  readonly halo?: { readonly color: string; readonly width: number };
  /** The text's greatest width. A canvas squeezes a wider text; an SVG file leaves it as it is. */
  readonly maxWidth?: number;
}

/** The group's content is moved to `x` and `y`, then scaled and clipped. */
export interface PenGroup extends Partial<Point> {
  readonly scale?: number;
  readonly clip?: Point & Size;
  /**
   * The group's class in an SVG file, and the title that screen readers and tooltips give it there.
   */
  readonly name?: string;
  readonly title?: string;
}

export function traceLine(path: Tracer, x1: number, y1: number, x2: number, y2: number): void {
  path.moveTo(x1, y1);
  path.lineTo(x2, y2);
}

export function strokesOf(pen: Pen): Strokes {
  return {
    line: (ends, look) => pen.path((path) => traceLine(path, ...ends), look),
    polygons: (shapes, look) =>
      pen.path((path) => {
        for (const corners of shapes.map(clockwise)) {
          for (const [i, { x, y }] of corners.entries()) path[i === 0 ? "moveTo" : "lineTo"](x, y);
          path.close();
        }
      }, look),
    ellipse: ({ x, y, radiusX, radiusY }, look) =>
      pen.group({ x, y }, () => pen.path(circlePath(radiusX, radiusY), look)),
  };
}

/**
 * Puts a polygon's corners in clockwise order. Within one path, shapes that wind in opposite
 * directions would leave a hole where they overlap.
 */
function clockwise(corners: readonly Point[]): readonly Point[] {
  const area = corners.reduce((sum, to, i) => {
    const from = corners.at(i - 1) ?? to;
    return sum + from.x * to.y - to.x * from.y;
  }, 0);
  return area < 0 ? corners.toReversed() : corners;
}

/** Paints one layer of a node's shape or icon. */
export function paintPart(
  pen: Pen,
  { d, fill, stroke, dash, isRound }: ShapePart,
  color: string,
  { surface, background }: Palette,
  join: NonNullable<Look["join"]> = "miter",
  gold = GOLD,
): void {
  if (d === undefined) return;
  pen.path(d, {
    fill: fill && { color, gold, tint: color, surface, background }[fill],
    fillAlpha: fill === "tint" ? TINT_ALPHA : 1,
    stroke: stroke === undefined ? undefined : color,
    width: stroke,
    dash,
    cap: isRound === true ? "round" : "butt",
    join,
  });
}
