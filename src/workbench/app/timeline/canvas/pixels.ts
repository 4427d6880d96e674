/** Fills areas of the timeline with patterns, pixel by pixel: the cost depends only on the size. */
import type { FillPattern } from "#viewer/core/picture/theme/index.ts";

/** A buffer of device pixels. `unit` is the number of them in one CSS pixel, rounded. */
export interface Pixels {
  readonly data: Uint32Array;
  readonly width: number;
  readonly height: number;
  readonly unit: number;
}

/** A rectangle in device pixels. `x1` and `y1` are exclusive. */
export interface Area {
  readonly x0: number;
  readonly x1: number;
  readonly y0: number;
  readonly y1: number;
}

/** An area narrower than this many CSS pixels is filled solid, as its pattern wouldn't show. */
const NARROW = 4;

export function fillArea(pixels: Pixels, area: Area, color: number, style: FillPattern): void {
  const { unit } = pixels;
  const isNarrow = area.x1 - area.x0 < NARROW * unit;
  switch (style) {
    case "solid":
      fill(pixels, area, color);
      return;
    case "line":
      fill(pixels, middleOf(area, 2, unit), color);
      return;
    case "dashes":
      if (isNarrow) {
        fill(pixels, middleOf(area, 4, unit), color);
      } else {
        pattern(pixels, middleOf(area, 4, unit), color, (x) => Math.floor(x / unit) % 7 < 4);
      }
      return;
    case "dots":
      if (isNarrow) {
        fill(pixels, middleOf(area, 4, unit), color);
      } else {
        pattern(pixels, middleOf(area, 4, unit), color, (x) => Math.floor(x / unit) % 5 < 2);
      }
      return;
    case "teeth":
      pattern(pixels, area, color, (x) => (Math.floor((x - area.x0) / unit) & 7) >= 4);
      return;
    case "stripes":
      if (isNarrow) {
        fill(pixels, area, color);
      } else {
        pattern(pixels, area, color, (x, y) => (Math.floor((x + y) / unit) & 3) < 2);
      }
      return;
    case "hatch":
      if (isNarrow) {
        fill(pixels, middleOf(area, 2, unit), color);
      } else {
        pattern(pixels, area, color, (x, y) => (Math.floor((x - y) / unit) & 7) < 1);
      }
      return;
    case "close-hatch":
      pattern(pixels, area, color, (x, y) => (Math.floor((x + y) / unit) & 3) < 1);
  }
}

/**
 * A horizontal stripe through the middle of the area, `1 / divisor` as high but at least a pixel.
 */
function middleOf({ x0, x1, y0, y1 }: Area, divisor: number, unit: number): Area {
  const height = Math.max(unit, Math.floor((y1 - y0) / divisor));
  const top = y0 + Math.floor((y1 - y0 - height) / 2);
  return { x0, x1, y0: top, y1: top + height };
}

function fill({ data, width, height }: Pixels, area: Area, color: number): void {
  const left = Math.max(0, area.x0);
  const right = Math.min(width, area.x1);
  if (right <= left) return;
  for (let y = Math.max(0, area.y0); y < Math.min(height, area.y1); y += 1) {
    data.fill(color, y * width + left, y * width + right);
  }
}

function pattern(
  { data, width, height }: Pixels,
  area: Area,
  color: number,
  isSet: (x: number, y: number) => boolean,
): void {
  const left = Math.max(0, area.x0);
  const right = Math.min(width, area.x1);
  for (let y = Math.max(0, area.y0); y < Math.min(height, area.y1); y += 1) {
    const row = y * width;
    for (let x = left; x < right; x += 1) if (isSet(x, y)) data[row + x] = color;
  }
}
