import { expect, it } from "vitest";
import { PALETTES, timerColors } from "#viewer/core/picture/theme/index.ts";
import { drawTimer } from "./draw-timer.ts";
import { createRaster, pixelOf } from "./raster.ts";

const left = pixelOf(timerColors(PALETTES.light).left);
const track = pixelOf(timerColors(PALETTES.light).track);

function drawn(share: number, middleX = 50) {
  const raster = createRaster(new Uint32Array(100 * 100), 100, 100);
  drawTimer(
    raster,
    { x: middleX, y: 50, radius: 40, width: 4, share, doubt: 0 },
    PALETTES.light,
    1,
  );
  return (x: number, y: number) => raster.pixels[y * 100 + x];
}

it.each([
  [0, [track, track, track]],
  [0.3, [left, track, track]],
  [0.6, [left, left, track]],
  [1, [left, left, left]],
])("draws a share of %d clockwise from the top", (share, colors) => {
  const at = drawn(share);
  expect([at(90, 50), at(50, 90), at(10, 50)]).toEqual(colors);
  expect([at(50, 50), at(86, 50), at(94, 50)]).toEqual([0, 0, 0]);
});

it("doesn't wrap around the raster's edge", () => {
  const at = drawn(1, 0);
  expect([at(40, 50), at(60, 49)]).toEqual([left, 0]);
});
