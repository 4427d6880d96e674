/**
 * Draws sprites into a buffer of pixels. Without a GPU each call of Canvas2D is slow: ten thousand
 * small shapes take ten times as long as these loops. A pixel is a 32-bit number as in ImageData on
 * little-endian machines: alpha, blue, green, red.
 */
import { type Tiles, createTiles, markTiles } from "./tiles.ts";

export interface Raster {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint32Array;
  /** The tiles that changed since the raster was last shown. */
  readonly tiles: Tiles;
  /** A listener for every sprite that is drawn, so that its pixels can be restored later. */
  readonly log: BlitListener;
}

export interface BlitListener {
  add(sprite: Sprite, x: number, y: number): void;
}

const IGNORE_BLITS: BlitListener = { add: () => undefined };

/** A small image as a list of its visible pixels, the opaque ones first. */
export interface Sprite {
  readonly count: number;
  readonly opaque: number;
  /** Each pixel's offset from the sprite's centre. */
  readonly dx: Int16Array;
  readonly dy: Int16Array;
  /** Each pixel's colour, premultiplied with its alpha. */
  readonly color: Uint32Array;
  readonly alpha: Uint8Array;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The same pixels, arranged for rasters of one width. */
  layout: SpriteLayout;
}

/**
 * A sprite's pixels, prepared for fast drawing into a raster of one width. Each offset is an index
 * relative to the sprite's centre: `dy * width + dx`.
 */
interface SpriteLayout {
  readonly width: number;
  /** Offset and colour of each opaque pixel. */
  readonly opaque: Int32Array;
  /**
   * Three numbers for each translucent pixel: its offset, its colour, and how much of the pixel
   * below shows through, in 256ths.
   */
  readonly clear: Int32Array;
  /** The offset and length of each row of the sprite, including any gaps in it. */
  readonly rows: Int32Array;
}

export const NO_LAYOUT: SpriteLayout = {
  width: -1,
  opaque: new Int32Array(0),
  clear: new Int32Array(0),
  rows: new Int32Array(0),
};

export function createRaster(
  pixels: Uint32Array,
  width: number,
  height: number,
  log = IGNORE_BLITS,
): Raster {
  return { pixels, width, height, tiles: createTiles(width, height), log };
}

/** Copies a rectangle of the raster. What lies outside the raster is transparent. */
export function cutOut(
  raster: Raster,
  x: number,
  y: number,
  across: number,
  down: number,
): Uint32Array {
  const { pixels, width, height } = raster;
  const part = new Uint32Array(across * down);
  const left = Math.max(0, x);
  const right = Math.min(width, x + across);
  if (left >= right) return part;

  for (let row = Math.max(0, y); row < Math.min(height, y + down); row++) {
    part.set(
      pixels.subarray(row * width + left, row * width + right),
      (row - y) * across + left - x,
    );
  }

  return part;
}

export function areSamePixels(a: Uint32Array, b: Uint32Array | undefined): boolean {
  if (a.length !== b?.length) return false;
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false;
  return true;
}

/** Converts a palette's `#rrggbb` to an opaque pixel. */
export function pixelOf(hex: string): number {
  const value = Number.parseInt(hex.slice(1, 7), 16);
  const red = value >> 16;
  const green = (value >> 8) & 0xff;
  const blue = value & 0xff;
  return ((0xff << 24) | (blue << 16) | (green << 8) | red) >>> 0;
}

/** Mixes two opaque pixels. `share` is the weight of `color`, from 0 to 1. */
export function mixPixels(color: number, under: number, share: number): number {
  const part = (shift: number): number => {
    const a = (color >>> shift) & 0xff;
    const b = (under >>> shift) & 0xff;
    return Math.round(b + (a - b) * share) << shift;
  };
  return ((0xff << 24) | part(16) | part(8) | part(0)) >>> 0;
}

/** Blends `color`, premultiplied with `alpha` (0 to 255), over another pixel. */
export function blendOver(color: number, alpha: number, under: number): number {
  const rest = 256 - alpha - (alpha >> 7);
  const redBlue = ((under & 0xff00ff) * rest) >>> 8;
  const green = ((under & 0x00ff00) * rest) >>> 8;
  return (color + (redBlue & 0xff00ff) + (green & 0x00ff00)) | 0xff000000;
}

export function blit(raster: Raster, sprite: Sprite, atX: number, atY: number): void {
  const x = Math.round(atX);
  const y = Math.round(atY);
  const { width, height, pixels } = raster;
  const left = x + sprite.left;
  const right = x + sprite.right;
  const top = y + sprite.top;
  const bottom = y + sprite.bottom;

  // Skip a sprite that lies outside the raster. The test is negated so that NaN is skipped too.
  if (!(right >= 0 && bottom >= 0 && left < width && top < height)) return;
  if (!raster.tiles.all) markTiles(raster.tiles, left, top, right, bottom);
  raster.log.add(sprite, x, y);

  if (left < 0 || top < 0 || right >= width || bottom >= height) {
    blitClipped(raster, sprite, x, y);
    return;
  }

  const { opaque, clear } = layoutFor(sprite, width);
  const middle = y * width + x;
  for (let i = 0; i < opaque.length; i += 2) {
    pixels[middle + (opaque[i] ?? 0)] = opaque[i + 1] ?? 0;
  }

  for (let i = 0; i < clear.length; i += 3) {
    const at = middle + (clear[i] ?? 0);
    const under = pixels[at] ?? 0;
    const rest = clear[i + 2] ?? 0;
    // `blendOver`, inlined: this is the innermost loop.
    const redBlue = ((under & 0xff00ff) * rest) >>> 8;
    const green = ((under & 0x00ff00) * rest) >>> 8;
    pixels[at] = ((clear[i + 1] ?? 0) + (redBlue & 0xff00ff) + (green & 0x00ff00)) | 0xff000000;
  }
}

function blitClipped(raster: Raster, sprite: Sprite, x: number, y: number): void {
  const { width, height, pixels } = raster;
  for (let i = 0; i < sprite.count; i++) {
    const px = x + (sprite.dx[i] ?? 0);
    const py = y + (sprite.dy[i] ?? 0);
    if (px < 0 || py < 0 || px >= width || py >= height) continue;
    const at = py * width + px;
    pixels[at] = blendOver(sprite.color[i] ?? 0, sprite.alpha[i] ?? 0, pixels[at] ?? 0);
  }
}

export function layoutFor(sprite: Sprite, width: number): SpriteLayout {
  if (sprite.layout.width !== width) sprite.layout = layOut(sprite, width);
  return sprite.layout;
}

function layOut(sprite: Sprite, width: number): SpriteLayout {
  const { count, opaque, dx, dy, color, alpha, top, bottom } = sprite;
  const solid = new Int32Array(opaque * 2);
  const clear = new Int32Array((count - opaque) * 3);

  // For each row of the sprite, the x of its first pixel and the x just after its last.
  const begins = new Int32Array(bottom - top + 1);
  const ends = new Int32Array(bottom - top + 1);
  for (let i = 0; i < count; i++) {
    const x = dx[i] ?? 0;
    const y = dy[i] ?? 0;
    const offset = y * width + x;
    if (i < opaque) {
      solid[i * 2] = offset;
      solid[i * 2 + 1] = color[i] ?? 0;
    } else {
      const at = (i - opaque) * 3;
      const a = alpha[i] ?? 0;
      clear[at] = offset;
      clear[at + 1] = color[i] ?? 0;
      clear[at + 2] = 256 - a - (a >> 7);
    }

    const row = y - top;
    const begin = begins[row] ?? 0;
    const end = ends[row] ?? 0;
    const isFirst = begin === end;
    if (isFirst || x < begin) begins[row] = x;
    if (isFirst || x >= end) ends[row] = x + 1;
  }

  const rows: number[] = [];
  for (const [row, begin] of begins.entries()) {
    const length = (ends[row] ?? 0) - begin;
    if (length > 0) rows.push((row + top) * width + begin, length);
  }

  return { width, opaque: solid, clear, rows: Int32Array.from(rows) };
}
