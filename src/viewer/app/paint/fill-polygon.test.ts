import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { Point } from "#viewer/core/base/index.ts";
import { fillPolygon } from "./fill-polygon.ts";
import { createRaster } from "./raster.ts";

/** How much of each pixel is covered, from 0 to 1. */
function filled(corners: readonly Point[], side: number, shift = 0): number[] {
  const raster = createRaster(new Uint32Array(side * side), side, side);
  const moved = corners.map(({ x, y }) => ({ x: x + shift, y: y + shift }));
  fillPolygon(raster, moved, 1, { rgb: 0xff, alpha: 1 });
  return Array.from(raster.pixels, (pixel) => (pixel & 0xff) / 254);
}

const corner = fc.record({
  x: fc.integer({ min: -15, max: 35 }),
  y: fc.integer({ min: -15, max: 35 }),
});

it("covers the area of a triangle, and the same pixels where the raster cuts it off", async () => {
  await fc.assert(
    fc.property(corner, corner, corner, (a, b, c) => {
      const whole = filled([a, b, c], 60, 20);
      const area = Math.abs((b.x - a.x) * (c.y - a.y) - (c.x - a.x) * (b.y - a.y)) / 2;
      expect(Math.abs(whole.reduce((sum, cover) => sum + cover) - area)).toBeLessThan(1);
      const errors = filled([a, b, c], 20).map((cover, i) =>
        Math.abs(cover - (whole[(Math.floor(i / 20) + 20) * 60 + (i % 20) + 20] ?? 0)),
      );
      expect(Math.max(...errors)).toBeLessThan(0.02);
    }),
  );
});
