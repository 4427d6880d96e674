import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type Camera,
  INITIAL_CAMERA,
  LARGEST_SCALE,
  SMALLEST_SCALE,
  confineCamera,
  interpolateCamera,
  fitCamera,
  panCamera,
  isSameCamera,
  toScreen,
  toWorld,
  zoomCamera,
} from "./camera.ts";

const real = (low: number, high: number) => fc.double({ min: low, max: high, noNaN: true });
const point = fc.record({ x: real(-5_000, 5_000), y: real(-5_000, 5_000) });
const camera: fc.Arbitrary<Camera> = fc.record({
  x: real(-5_000, 5_000),
  y: real(-5_000, 5_000),
  scale: real(SMALLEST_SCALE, LARGEST_SCALE),
});
const size = fc.record({ width: fc.integer({ min: 300, max: 4_000 }), height: fc.nat(3_000) });

describe("a camera", () => {
  it("shows a point where it finds it again", async () => {
    await fc.assert(
      fc.property(camera, size, point, (camera, size, at) => {
        const back = toWorld(camera, size, toScreen(camera, size, at));
        expect(back.x).toBeCloseTo(at.x, 6);
        expect(back.y).toBeCloseTo(at.y, 6);
      }),
    );
  });

  it("zooms around the point under the pointer, by any factor, within its bounds", async () => {
    const factor = fc.oneof(real(0.01, 100), fc.constantFrom(0, 1e-300, 1e300, Infinity));
    await fc.assert(
      fc.property(camera, size, point, factor, (camera, size, at, factor) => {
        const held = toWorld(camera, size, at);
        const next = zoomCamera(camera, size, factor, at);
        expect(next.scale).toBeGreaterThanOrEqual(SMALLEST_SCALE);
        expect(next.scale).toBeLessThanOrEqual(LARGEST_SCALE);
        const place = toScreen(next, size, held);
        expect(place.x).toBeCloseTo(at.x, 4);
        expect(place.y).toBeCloseTo(at.y, 4);
      }),
    );
  });

  it("pans by as many pixels as the pointer went", async () => {
    await fc.assert(
      fc.property(camera, size, point, point, (camera, size, at, by) => {
        const before = toScreen(camera, size, at);
        const after = toScreen(panCamera(camera, by.x, by.y), size, at);
        expect(after.x - before.x).toBeCloseTo(by.x, 4);
        expect(after.y - before.y).toBeCloseTo(by.y, 4);
      }),
    );
  });

  it("goes from one place to another and arrives", async () => {
    await fc.assert(
      fc.property(camera, camera, real(0, 1), (from, to, share) => {
        expect(isSameCamera(interpolateCamera(from, to, 1), to)).toBe(true);
        expect(isSameCamera(interpolateCamera(from, to, 0), from)).toBe(true);
        const { scale } = interpolateCamera(from, to, share);
        expect(scale).toBeGreaterThan(Math.min(from.scale, to.scale) * 0.999);
        expect(scale).toBeLessThan(Math.max(from.scale, to.scale) * 1.001);
      }),
    );
  });
});

describe("a fit", () => {
  it("shows the rings as they are, which fill the stage", () => {
    const x = Float32Array.of(-384, 380);
    const y = Float32Array.of(-200, 250);
    expect(fitCamera(x, y, { width: 800, height: 600 })).toEqual(INITIAL_CAMERA);
  });

  it("shows every node that was dragged further out, too", async () => {
    const points = fc.array(point, { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(points, fc.integer({ min: 400, max: 4_000 }), (points, width) => {
        const screen = { width, height: 700 };
        const x = Float32Array.from(points, ({ x }) => x);
        const y = Float32Array.from(points, ({ y }) => y);
        const camera = fitCamera(x, y, screen);
        expect(camera.scale).toBeLessThanOrEqual(1);

        for (const i of points.keys()) {
          const place = toScreen(camera, screen, { x: x[i] ?? 0, y: y[i] ?? 0 });
          expect(place.x).toBeGreaterThan(-2);
          expect(place.x).toBeLessThan(width + 2);
          expect(place.y).toBeGreaterThan(-2);
          expect(place.y).toBeLessThan(screen.height + 2);
        }
      }),
    );
  });

  it("on a stage without size is the first camera", () => {
    const one = Float32Array.of(30);
    expect(fitCamera(one, one, { width: 0, height: 600 })).toBe(INITIAL_CAMERA);
  });
});

describe("a camera that the user drags", () => {
  const screen = { width: 900, height: 600 };

  it("stays where it is among the nodes", () => {
    const among = { x: 10, y: 10, scale: 2 };
    const x = Float32Array.of(-100, 100, 0);
    const y = Float32Array.of(-100, -100, 100);
    expect(confineCamera(among, x, y, screen)).toBe(among);
  });

  it("can't lose sight of a lone node, and keeps its zoom", async () => {
    await fc.assert(
      fc.property(camera, point, (dragged, node) => {
        const confined = confineCamera(
          dragged,
          Float32Array.of(node.x),
          Float32Array.of(node.y),
          screen,
        );

        const { x, y } = toScreen(confined, screen, node);
        expect(Math.hypot(x - screen.width / 2, y - screen.height / 2)).toBeLessThan(
          screen.height / 4,
        );
        expect(confined.scale).toBe(dragged.scale);
      }),
    );
  });
});
