/** Draws an election timer's ring into a raster, as it is at one instant. */
import { clamp } from "#viewer/core/base/index.ts";
import type { PaintedTimer } from "#viewer/core/picture/scene/scene.ts";
import { type Palette, timerColors, timerGaps } from "#viewer/core/picture/theme/index.ts";
import { type Raster, mixPixels, pixelOf } from "./raster.ts";
import { markTiles } from "./tiles.ts";

interface RingPixel {
  readonly dx: number;
  readonly dy: number;
  /** How much of the pixel the ring covers, from 0 to 1. */
  readonly cover: number;
  /** Its angle in turns, clockwise from the top. */
  readonly turn: number;
}

/** The pixels of recent sizes of ring. A drag draws the same ones in every frame. */
const rings = new Map<string, readonly RingPixel[]>();
const MOST_RINGS = 8;

function ringPixels(outer: number, width: number): readonly RingPixel[] {
  const key = `${outer} ${width}`;
  const known = rings.get(key);
  if (known !== undefined) return known;

  const pixels: RingPixel[] = [];
  for (let dy = -outer; dy <= outer; dy++) {
    for (let dx = -outer; dx <= outer; dx++) {
      const depth = outer - Math.sqrt(dx * dx + dy * dy);
      const cover = clamp(Math.min(depth, width - depth) + 0.5, 0, 1);
      if (cover === 0) continue;
      const turn = (1 + Math.atan2(dx, -dy) / (2 * Math.PI)) % 1;
      pixels.push({ dx, dy, cover, turn });
    }
  }

  if (rings.size >= MOST_RINGS) rings.clear();
  rings.set(key, pixels);
  return pixels;
}

export function drawTimer(
  raster: Raster,
  timer: PaintedTimer,
  palette: Palette,
  ratio: number,
): void {
  const { pixels, width, height } = raster;
  const x = Math.round(timer.x * ratio);
  const y = Math.round(timer.y * ratio);
  const outer = Math.round((timer.radius + timer.width / 2) * ratio);
  if (x + outer < 0 || y + outer < 0 || x - outer >= width || y - outer >= height) return;

  const colors = timerColors(palette);
  const left = pixelOf(colors.left);
  const track = pixelOf(colors.track);
  const gaps = timerGaps(timer.doubt);
  markTiles(raster.tiles, x - outer, y - outer, x + outer, y + outer);

  for (const { dx, dy, cover, turn } of ringPixels(outer, Math.round(timer.width * ratio))) {
    if (x + dx < 0 || x + dx >= width || y + dy < 0 || y + dy >= height) continue;
    if (gaps.some(([from, to]) => from <= turn && turn < to)) continue;
    const at = (y + dy) * width + x + dx;
    const color = turn < timer.share ? left : track;
    pixels[at] = cover === 1 ? color : mixPixels(color, pixels[at] ?? 0, cover);
  }
}
