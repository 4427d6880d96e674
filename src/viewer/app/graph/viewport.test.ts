import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { INITIAL_CAMERA } from "#viewer/core/picture/scene/index.ts";
import { toScreen } from "#viewer/core/picture/scene/camera.ts";
import { type Viewport, createViewport } from "./viewport.ts";

const SIZE = { width: 800, height: 600 };

function layoutOf(count: number) {
  const layout = createLayout();
  const nodes = Array.from({ length: count }, (_, n) => ({ uuid: `n${n}` }));
  layout.resize(SIZE);
  layout.sync(reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0)));
  return layout;
}

/** Steps of 16 ms until the camera rests; how many there were. */
function glide(viewport: Viewport, layout = layoutOf(5), size = SIZE): number {
  let steps = 0;
  while (viewport.advance(layout, size, 16)) {
    steps += 1;
    if (steps > 1_000) throw new Error("the camera does not come to rest");
  }
  return steps;
}

describe("the viewport", () => {
  it("stays where it is while there is nothing to show", () => {
    const viewport = createViewport(() => false);
    expect(viewport.advance(layoutOf(0), SIZE, 16)).toBe(false);
    expect(viewport.camera).toBe(INITIAL_CAMERA);
  });

  it("shows the first picture whole, at once", () => {
    const viewport = createViewport(() => false);
    const layout = layoutOf(5);
    expect(glide(viewport, layout)).toBe(0);

    for (const uuid of layout.uuids) {
      const { x, y } = toScreen(
        viewport.camera,
        SIZE,
        layout.positionOf(uuid) ?? { x: 1e9, y: 1e9 },
      );
      expect(x > 30 && x < 770 && y > 30 && y < 570).toBe(true);
    }
  });

  it("glides when the picture grows, and comes to rest", () => {
    const viewport = createViewport(() => false);
    const layout = layoutOf(5);
    glide(viewport, layout);
    const before = viewport.camera;
    layout.pin("n0", { x: 900, y: 0 });
    expect(viewport.advance(layout, SIZE, 16)).toBe(true);
    const step = Math.abs(viewport.camera.scale - before.scale);
    const steps = glide(viewport, layout);
    expect(steps).toBeGreaterThan(5);
    expect(steps).toBeLessThan(120);
    expect(step).toBeLessThan(Math.abs(viewport.camera.scale - before.scale) / 3);
    const { camera } = viewport;
    expect([viewport.advance(layout, SIZE, 16), viewport.camera === camera]).toEqual([false, true]);
  });

  it("leaps where less motion is wanted, and when the stage gets another size", () => {
    const layout = layoutOf(5);
    const calm = createViewport(() => true);
    glide(calm, layout);
    layout.pin("n0", { x: 900, y: 0 });
    const before = calm.camera;
    expect(calm.advance(layout, SIZE, 16)).toBe(false);
    expect(calm.camera).not.toBe(before);

    const viewport = createViewport(() => false);
    glide(viewport, layout);
    const { scale } = viewport.camera;
    expect(viewport.advance(layout, { width: 390, height: 600 }, 16)).toBe(false);
    expect(viewport.camera.scale).toBeLessThan(scale);
  });

  it("stops fitting when the viewer moves it, until *Fit* is pressed", () => {
    const viewport = createViewport(() => false);
    const layout = layoutOf(5);
    glide(viewport, layout);
    const fitted = viewport.camera;
    viewport.pan(40, -10);
    viewport.zoom(SIZE, 2, { x: 300, y: 250 });
    const moved = viewport.camera;
    layout.pin("n0", { x: 900, y: 0 });
    expect(viewport.advance(layout, SIZE, 16)).toBe(false);
    expect(viewport.advance(layout, { width: 500, height: 500 }, 16)).toBe(false);
    expect(viewport.camera).toBe(moved);
    layout.pin("n0", layoutOf(5).positionOf("n0") ?? { x: 0, y: 0 });
    viewport.advance(layout, SIZE, 16);
    viewport.fit();
    expect(viewport.advance(layout, SIZE, 16)).toBe(true);
    glide(viewport, layout);
    expect(viewport.camera.scale).toBeCloseTo(fitted.scale, 2);
    expect(viewport.camera.x).toBeCloseTo(fitted.x, 0);
  });

  it.each([1, 2, 3, 5, 9, 60])(
    "keeps one of %i nodes in view however far it is panned",
    (count) => {
      const layout = layoutOf(count);
      for (let angle = 0; angle < 2 * Math.PI; angle += 0.1) {
        const viewport = createViewport(() => false);
        viewport.pan(5_000 * Math.cos(angle), 5_000 * Math.sin(angle));
        glide(viewport, layout);
        const { camera } = viewport;
        const places = layout.uuids.map((uuid) => toScreen(camera, SIZE, layout.positionOf(uuid)!));
        expect(places.some(({ x, y }) => x > 0 && x < 800 && y > 0 && y < 600)).toBe(true);
        glide(viewport, layout);
        expect(viewport.camera).toBe(camera);
      }
    },
  );

  it.each([1, 2, 3, 5, 9, 60])("keeps one of %i nodes in view wherever it zooms in", (count) => {
    const layout = layoutOf(count);
    for (const x of [5, 200, 400, 795]) {
      for (const y of [5, 300, 450]) {
        const viewport = createViewport(() => false);
        glide(viewport, layout);

        for (let notch = 0; notch < 30; notch++) {
          viewport.zoom(SIZE, 1.2, { x, y });
          glide(viewport, layout);
        }

        const { camera } = viewport;
        expect(camera.scale).toBe(6);
        const places = layout.uuids.map((uuid) => toScreen(camera, SIZE, layout.positionOf(uuid)!));
        expect(places.some(({ x, y }) => x > 0 && x < 800 && y > 0 && y < 600)).toBe(true);
      }
    }
  });

  it.each([1, 5, 60, 1_000])(
    "zooms sixfold onto one of %i nodes, and out to a quarter",
    (count) => {
      const layout = layoutOf(count);
      const viewport = createViewport(() => false);
      glide(viewport, layout);
      const fitted = viewport.camera.scale;

      const scaleAfter = (factor: number): number => {
        for (let notch = 0; notch < 40; notch++) {
          viewport.zoom(SIZE, factor, toScreen(viewport.camera, SIZE, layout.positionOf("n0")!));
          glide(viewport, layout);
        }
        return viewport.camera.scale;
      };

      expect(scaleAfter(1.2)).toBe(6);
      expect(scaleAfter(1 / 1.2)).toBeCloseTo(fitted / 4, 1);
    },
  );

  it("zooms out further while a node is pinned far away", () => {
    const layout = layoutOf(5);
    const viewport = createViewport(() => true);
    layout.pin("n0", { x: 8_000, y: 0 });
    glide(viewport, layout);
    const fitted = viewport.camera.scale;
    viewport.zoom(SIZE, 1 / 2, { x: 400, y: 300 });
    expect(fitted).toBeLessThan(1 / 4);
    expect(viewport.camera.scale).toBeCloseTo(fitted / 2, 5);
  });

  it("moved in the middle of a glide stays where the viewer put it", () => {
    const viewport = createViewport(() => false);
    const layout = layoutOf(5);
    glide(viewport, layout);
    layout.pin("n0", { x: 900, y: 0 });
    viewport.advance(layout, SIZE, 16);
    viewport.pan(5, 5);
    const { camera } = viewport;
    expect([viewport.advance(layout, SIZE, 16), viewport.camera]).toEqual([false, camera]);
  });
});
