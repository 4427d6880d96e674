/** Draws smooth lines, hairlines and circles on a raster. */
import { type Raster, blendOver } from "./raster.ts";
import { markTiles } from "./tiles.ts";

export interface LinePen {
  /** Red, green and blue as a pixel without alpha. */
  readonly rgb: number;
  /** The opacity, from 0 to 1. */
  readonly alpha: number;
  /** The line's width, in pixels of the raster. */
  readonly width: number;
}

/**
 * Returns a table of the colour premultiplied with each alpha from 0 to 255, for blending the
 * pixels at a shape's edges. Tables are cached.
 */
export function alphaRampOf(rgb: number): Uint32Array {
  const known = ramps.get(rgb);
  if (known !== undefined) return known;

  if (ramps.size >= RAMPS) ramps.clear();
  const ramp = new Uint32Array(256);
  for (let alpha = 0; alpha < 256; alpha++) {
    const redBlue = ((rgb & 0xff00ff) * alpha) >>> 8;
    const green = ((rgb & 0x00ff00) * alpha) >>> 8;
    ramp[alpha] = (redBlue & 0xff00ff) | (green & 0x00ff00);
  }

  ramps.set(rgb, ramp);
  return ramp;
}

const RAMPS = 64;
const ramps = new Map<number, Uint32Array>();

/** Draws a line with smooth sides, clipped to the raster. */
export function drawLine(
  raster: Raster,
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  pen: LinePen,
): void {
  const cut = clipped(raster, [x1, y1, x2, y2], pen.width);
  if (cut === undefined) return;

  const [ax, ay, bx, by] = cut;
  // How far the line's pixels can lie from its centre line. Its ends are cut along an axis, so a
  // diagonal line extends further than half its width.
  const half = pen.width * Math.SQRT1_2 + 1;
  markLine(raster, cut, half);
  const { width, height } = raster;
  const isFlat = Math.abs(bx - ax) >= Math.abs(by - ay);

  const path: MajorAxisLine = isFlat
    ? {
        from: ax,
        fromSide: ay,
        to: bx,
        toSide: by,
        length: width,
        breadth: height,
        main: 1,
        side: width,
      }
    : {
        from: ay,
        fromSide: ax,
        to: by,
        toSide: bx,
        length: height,
        breadth: width,
        main: width,
        side: 1,
      };
  if (pen.width <= THIN) {
    strokeThin(raster.pixels, path, pen);
  } else {
    strokeBroad(raster.pixels, path, pen);
  }
}

/** Lines up to this width are drawn by `strokeThin`, which colours two pixels at each step. */
const THIN = 1.5;

/**
 * A line described along its longer axis, so that one loop serves flat and steep lines. `main` and
 * `side` are the steps in the pixel buffer along that axis and across it.
 */
interface MajorAxisLine {
  readonly from: number;
  readonly fromSide: number;
  readonly to: number;
  readonly toSide: number;
  readonly length: number;
  readonly breadth: number;
  readonly main: number;
  readonly side: number;
}

/**
 * Draws a thin smooth line. Each step colours two pixels, the nearer one more strongly (Wu, 1991).
 */
function strokeThin(pixels: Uint32Array, path: MajorAxisLine, pen: LinePen): void {
  const { length, breadth, main, side } = path;
  const { begin, end, beginSide, slope } = forwards(path);
  const ramp = alphaRampOf(pen.rgb);
  const strength = Math.min(1, pen.alpha * Math.max(1, pen.width)) * 255;
  const first = Math.max(0, Math.ceil(begin));
  const last = Math.min(length - 1, Math.floor(end));
  for (let i = first; i <= last; i++) {
    const middle = beginSide + slope * (i - begin);
    const low = Math.floor(middle);
    const alpha = (strength * (middle - low)) | 0;
    const rest = (strength - alpha) | 0;
    const at = i * main + low * side;
    if (low >= 0 && low < breadth) pixels[at] = blendOver(ramp[rest] ?? 0, rest, pixels[at] ?? 0);
    if (low >= -1 && low + 1 < breadth) {
      pixels[at + side] = blendOver(ramp[alpha] ?? 0, alpha, pixels[at + side] ?? 0);
    }
  }
}

function forwards({ from, fromSide, to, toSide }: MajorAxisLine): {
  begin: number;
  end: number;
  beginSide: number;
  slope: number;
} {
  const isForward = from <= to;
  const [begin, end] = isForward ? [from, to] : [to, from];
  const [beginSide, endSide] = isForward ? [fromSide, toSide] : [toSide, fromSide];
  return {
    begin,
    end,
    beginSide,
    slope: end === begin ? 0 : (endSide - beginSide) / (end - begin),
  };
}

/** Draws a wide line, colouring each pixel by how much of it the line covers. */
function strokeBroad(pixels: Uint32Array, path: MajorAxisLine, pen: LinePen): void {
  const { length, breadth, main, side } = path;
  const { begin, end, beginSide, slope } = forwards(path);
  const half = (pen.width / 2) * Math.sqrt(1 + slope * slope);
  const strength = pen.alpha * 255;
  const ramp = alphaRampOf(pen.rgb);
  const first = Math.max(0, Math.ceil(begin));
  const last = Math.min(length - 1, Math.floor(end));
  for (let i = first; i <= last; i++) {
    const middle = beginSide + slope * (i - begin);
    const low = Math.max(0, Math.ceil(middle - half - 0.5));
    const high = Math.min(breadth - 1, Math.floor(middle + half + 0.5));
    for (let j = low; j <= high; j++) {
      const cover = Math.min(1, half + 0.5 - Math.abs(j - middle));
      if (cover <= 0) continue;
      const alpha = (cover * strength) | 0;
      const at = i * main + j * side;
      pixels[at] = blendOver(ramp[alpha] ?? 0, alpha, pixels[at] ?? 0);
    }
  }
}

/** Draws an opaque hairline (`color` is a pixel), for scenes with too many lines to tell apart. */
export function drawHairline(
  raster: Raster,
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  color: number,
): void {
  const { pixels, width } = raster;
  let ax = x1;
  let ay = y1;
  let bx = x2;
  let by = y2;
  if (!isInside(raster, x1, y1) || !isInside(raster, x2, y2)) {
    const cut = clipped(raster, [x1, y1, x2, y2], 0);
    if (cut === undefined) return;
    [ax, ay, bx, by] = cut;
  }

  if (!raster.tiles.all) markLine(raster, [ax, ay, bx, by], 1);
  walk(pixels, width, Math.round(ax), Math.round(ay), Math.round(bx), Math.round(by), color);
}

/**
 * Draws a line of single pixels between two points inside the raster. Unlike Bresenham's algorithm,
 * the loop has no branch: a processor would mispredict half of them, each at the cost of five
 * pixels.
 */
function walk(
  pixels: Uint32Array,
  width: number,
  ax: number,
  ay: number,
  bx: number,
  by: number,
  color: number,
): void {
  const across = Math.abs(bx - ax);
  const down = Math.abs(by - ay);
  const stepX = bx > ax ? 1 : -1;
  const stepY = by > ay ? width : -width;
  const isFlat = across >= down;
  const length = isFlat ? across : down;
  const main = isFlat ? stepX : stepY;
  const side = isFlat ? stepY : stepX;

  // The slope as a fixed-point number, in 1/65,536. It is rounded down, so that the line never
  // passes its end.
  const rise = length === 0 ? 0 : (((isFlat ? down : across) / length) * 65_536) | 0;
  let at = ay * width + ax;
  let risen = 32_768;
  for (let i = 0; i <= length; i++) {
    pixels[at + (risen >> 16) * side] = color;
    at += main;
    risen += rise;
  }
}

function isInside({ width, height }: Raster, x: number, y: number): boolean {
  return x >= 0 && y >= 0 && x <= width - 1 && y <= height - 1;
}

/** Draws an ellipse as a polygon with enough sides to look round. */
export function drawEllipse(
  raster: Raster,
  x: number,
  y: number,
  radiusX: number,
  radiusY: number,
  pen: LinePen,
): void {
  // Use enough sides that none is further than a tenth of a pixel from the curve.
  const sides = Math.min(180, Math.max(16, Math.ceil(7 * Math.sqrt(Math.max(radiusX, radiusY)))));
  for (let i = 0; i < sides; i++) {
    const a = (i / sides) * 2 * Math.PI;
    const b = ((i + 1) / sides) * 2 * Math.PI;
    const ax = x + radiusX * Math.cos(a);
    const ay = y + radiusY * Math.sin(a);
    drawLine(raster, ax, ay, x + radiusX * Math.cos(b), y + radiusY * Math.sin(b), pen);
  }
}

type LineEnds = readonly [number, number, number, number];

/** The part of a line inside the raster and its margin (Liang and Barsky, 1984). */
function clipped(raster: Raster, [x1, y1, x2, y2]: LineEnds, margin: number): LineEnds | undefined {
  const dx = x2 - x1;
  const dy = y2 - y1;
  let enter = 0;
  let leave = 1;

  const edges: readonly (readonly [number, number])[] = [
    [-dx, x1 + margin],
    [dx, raster.width - 1 + margin - x1],
    [-dy, y1 + margin],
    [dy, raster.height - 1 + margin - y1],
  ];
  for (const [towards, clearance] of edges) {
    if (towards === 0) {
      if (clearance < 0) return undefined;
    } else if (towards < 0) {
      enter = Math.max(enter, clearance / towards);
    } else {
      leave = Math.min(leave, clearance / towards);
    }
  }

  // The comparison is negated so that a line with NaN coordinates is rejected too.
  if (!(enter <= leave)) return undefined;
  return [x1 + enter * dx, y1 + enter * dy, x1 + leave * dx, y1 + leave * dy];
}

/**
 * Marks the tiles that a line touches. It goes piece by piece, because the bounding box of a long
 * diagonal line would cover most tiles.
 */
function markLine(raster: Raster, [ax, ay, bx, by]: LineEnds, half: number): void {
  if (raster.tiles.all) return;
  const pieces = Math.max(1, Math.ceil(Math.hypot(bx - ax, by - ay) / 48));
  for (let i = 0; i < pieces; i++) {
    const x1 = ax + ((bx - ax) * i) / pieces;
    const y1 = ay + ((by - ay) * i) / pieces;
    const x2 = ax + ((bx - ax) * (i + 1)) / pieces;
    const y2 = ay + ((by - ay) * (i + 1)) / pieces;
    const left = Math.min(x1, x2) - half;
    const right = Math.max(x1, x2) + half;
    markTiles(raster.tiles, left, Math.min(y1, y2) - half, right, Math.max(y1, y2) + half);
  }
}
