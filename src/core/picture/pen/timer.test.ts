import { expect, test } from "vitest";
import type { Point } from "../../base/index.ts";
import { PALETTES } from "../theme/index.ts";
import type { Strokes } from "./pen.ts";
import { paintTimer } from "./timer.ts";

/** The turns, clockwise from the top, that the dark part of the ring spans. */
function darkTurns(share: number): number[] {
  const corners: Point[] = [];
  const strokes: Strokes = {
    line() {},
    ellipse() {},
    polygons(shapes, { name }) {
      if (name === "timer") corners.push(...shapes.flat());
    },
  };
  paintTimer(strokes, { x: 0, y: 0, radius: 40, width: 4 }, share, PALETTES.light);
  return corners.map(({ x, y }) => (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1);
}

test.each([0.1, 0.5, 0.8])("with %d of the time left, so much of the ring is dark", (share) => {
  expect(Math.min(...darkTurns(share))).toBe(0);
  expect(Math.max(...darkTurns(share))).toBeCloseTo(share);
});

test("a timer that has run out is only its track", () => {
  expect(darkTurns(0)).toEqual([]);
});
