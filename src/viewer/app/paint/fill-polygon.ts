/** Fills a polygon on a raster, with smooth edges. */
import { type Point, clamp } from "#viewer/core/base/index.ts";
import { alphaRampOf } from "./draw-lines.ts";
import { type Raster, blendOver } from "./raster.ts";
import { markTiles } from "./tiles.ts";

/** Each row of pixels is sampled along this many lines. */
const SAMPLES = 4;
/** The coverage that one sample line adds to a pixel; a fully covered pixel has 256. */
const FULL = 256 / SAMPLES;
/** Changed tiles are marked once for this many rows. */
const BAND = 16;

/**
 * For each pixel of the polygon's bounding box, its coverage minus that of the pixel to its left.
 * Summing along a row gives the coverage.
 */
let changes = new Int16Array(0);
/** For each row of the bounding box, the first and last column that has an entry in `changes`. */
let firsts = new Int32Array(0);
let lasts = new Int32Array(0);

/**
 * Fills a polygon. `ratio` is the number of raster pixels per unit of the corners. Whole
 * coordinates are the centres of pixels.
 */
export function fillPolygon(
  raster: Raster,
  corners: readonly Point[],
  ratio: number,
  { rgb, alpha }: { readonly rgb: number; readonly alpha: number },
): void {
  // Find the bounding box with a plain loop that allocates nothing. This is hot: each dash of an
  // arrow is a polygon, in each frame of a drag.
  let minX = Infinity;
  let minY = Infinity;
  let maxX = -Infinity;
  let maxY = -Infinity;
  for (const { x, y } of corners) {
    minX = Math.min(minX, x);
    minY = Math.min(minY, y);
    maxX = Math.max(maxX, x);
    maxY = Math.max(maxY, y);
  }

  const left = Math.max(0, Math.floor(minX * ratio + 0.5));
  const top = Math.max(0, Math.floor(minY * ratio + 0.5));
  const width = Math.min(raster.width, Math.ceil(maxX * ratio + 0.5)) - left;
  const height = Math.min(raster.height, Math.ceil(maxY * ratio + 0.5)) - top;

  // The test is negated so that a polygon with NaN coordinates is rejected too.
  if (!(width > 0 && height > 0)) return;
  const stride = width + 2;
  if (changes.length < stride * height) changes = new Int16Array(stride * height);

  if (firsts.length < height) {
    firsts = new Int32Array(height);
    lasts = new Int32Array(height);
  }

  firsts.fill(stride, 0, height);
  lasts.fill(-1, 0, height);
  let before = corners.at(-1);
  for (const corner of corners) {
    const { x, y } = before ?? corner;
    const y1 = (y * ratio + 0.5 - top) * SAMPLES;
    const y2 = (corner.y * ratio + 0.5 - top) * SAMPLES;
    addSide(x * ratio + 0.5 - left, y1, corner.x * ratio + 0.5 - left, y2, width, height);
    before = corner;
  }

  blendRows(raster, left, top, stride, height, alphaRampOf(rgb), alpha);
}

/** Colours the pixels of the box by how much they are covered, and clears `changes`. */
function blendRows(
  raster: Raster,
  left: number,
  top: number,
  stride: number,
  height: number,
  ramp: Uint32Array,
  alpha: number,
): void {
  const { pixels, tiles } = raster;
  const cells = changes;
  let from = stride;
  let to = 0;
  for (let row = 0; row < height; row++) {
    const first = firsts[row] ?? 0;
    const last = lasts[row] ?? 0;
    from = Math.min(from, first);
    to = Math.max(to, last);

    if ((row % BAND === BAND - 1 || row === height - 1) && from < to) {
      markTiles(tiles, left + from, top + row - (row % BAND), left + to, top + row);
      from = stride;
      to = 0;
    }

    let cover = 0;
    for (let x = first; x <= last; x++) {
      cover += cells[row * stride + x] ?? 0;
      cells[row * stride + x] = 0;
      if (cover === 0) continue;
      const strength = (Math.min(255, Math.abs(cover)) * alpha) | 0;
      const at = (top + row) * raster.width + left + x;
      pixels[at] = blendOver(ramp[strength] ?? 0, strength, pixels[at] ?? 0);
    }
  }
}

/** Adds one side of the polygon to `changes`. `y1` and `y2` are in sample lines, not pixels. */
function addSide(x1: number, y1: number, x2: number, y2: number, width: number, height: number) {
  const sign = y2 > y1 ? 1 : -1;
  const slope = (x2 - x1) / (y2 - y1);

  // A nearly vertical side needs only one sample in each row of pixels, except at its ends.
  const isSteep = Math.abs(slope) * SAMPLES <= 1;
  const end = clamp(Math.round(Math.max(y1, y2)), 0, height * SAMPLES) | 0;
  let line = clamp(Math.round(Math.min(y1, y2)), 0, end) | 0;
  while (line < end) {
    const lines = isSteep && line % SAMPLES === 0 && line + SAMPLES <= end ? SAMPLES : 1;
    const x = clamp(x1 + slope * (line + lines / 2 - y1), 0, width);
    const column = x | 0;
    const row = (line / SAMPLES) | 0;
    const rest = ((x - column) * FULL) | 0;
    const at = row * (width + 2) + column;
    changes[at] = (changes[at] ?? 0) + sign * lines * (FULL - rest);
    changes[at + 1] = (changes[at + 1] ?? 0) + sign * lines * rest;
    if (column < (firsts[row] ?? 0)) firsts[row] = column;
    if (column >= (lasts[row] ?? 0)) lasts[row] = column + 1;
    line += lines;
  }
}
