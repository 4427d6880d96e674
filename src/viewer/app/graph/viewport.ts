/**
 * The graph's camera. It keeps the whole cluster in view until the user pans or zooms, and a part
 * of it after that.
 */
import type { Point, Size } from "#viewer/core/base/index.ts";
import type { Layout } from "#viewer/core/picture/layout/index.ts";
import {
  type Camera,
  INITIAL_CAMERA,
  confineCamera,
  interpolateCamera,
  fitCamera,
  panCamera,
  isSameCamera,
  zoomOnNodes,
} from "#viewer/core/picture/scene/index.ts";

export type Viewport = ReturnType<typeof createViewport>;

/**
 * Time constant of the camera's easing: it covers about two thirds of the distance in this time.
 */
const GLIDE_MS = 120;

export function createViewport(reducedMotion: () => boolean) {
  let camera = INITIAL_CAMERA;
  let isFitting = true;
  let isFirst = true;
  let lastSize: Size | undefined;
  let lastLayout: Layout | undefined;

  const move = (to: Camera): void => {
    camera = to;
    isFitting = false;
  };

  return {
    get camera(): Camera {
      return camera;
    },
    get isMoved(): boolean {
      return !isFitting;
    },
    /** Eases the camera towards its target. Returns true while it is still moving. */
    advance(layout: Layout, size: Size, elapsedMs: number): boolean {
      lastLayout = layout;
      if (layout.count === 0) return false;

      const resized = size !== lastSize;
      lastSize = size;

      if (!isFitting) {
        camera = confineCamera(camera, layout.x, layout.y, size);
        return false;
      }

      const target = fitCamera(layout.x, layout.y, size, layout.radius);
      const isAtOnce = isFirst || resized || reducedMotion();
      isFirst = false;
      if (isSameCamera(camera, target)) return false;

      if (isAtOnce) {
        camera = target;
        return false;
      }

      camera = interpolateCamera(camera, target, 1 - Math.exp(-elapsedMs / GLIDE_MS));
      return true;
    },
    /** Shows the whole cluster again from now on. */
    fit(): void {
      isFitting = true;
    },
    zoom(size: Size, factor: number, around: Point): void {
      if (lastLayout?.count) move(zoomOnNodes(camera, size, factor, around, lastLayout));
    },
    pan(byX: number, byY: number): void {
      move(panCamera(camera, byX, byY));
    },
  };
}
