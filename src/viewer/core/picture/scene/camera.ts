/** The camera of the graph: its position and zoom. */
import { type Point, type Size, clamp } from "../../base/index.ts";
import { CIRCLE_LIMIT } from "../layout/index.ts";
import { voteRing } from "../theme/index.ts";

/**
 * The point of the layout (the "world") in the middle of the screen, and the zoom in screen pixels
 * per world unit.
 */
export interface Camera {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

export const SMALLEST_SCALE = 0.02;
export const LARGEST_SCALE = 6;
/** The least space, in pixels, that `fitCamera` leaves around the centre of an outermost node. */
const MARGIN = 16;

/** Shows the nodes as they were laid out: they fill the screen. */
export const INITIAL_CAMERA: Camera = { x: 0, y: 0, scale: 1 };

export function toScreen(camera: Camera, screen: Size, world: Point): Point {
  return {
    x: (world.x - camera.x) * camera.scale + screen.width / 2,
    y: (world.y - camera.y) * camera.scale + screen.height / 2,
  };
}

export function toWorld(camera: Camera, screen: Size, at: Point): Point {
  return {
    x: (at.x - screen.width / 2) / camera.scale + camera.x,
    y: (at.y - screen.height / 2) / camera.scale + camera.y,
  };
}

export function panCamera(camera: Camera, byX: number, byY: number): Camera {
  return { ...camera, x: camera.x - byX / camera.scale, y: camera.y - byY / camera.scale };
}

/** Zooms around a point of the screen, which keeps showing the same point of the world. */
export function zoomCamera(camera: Camera, screen: Size, factor: number, around: Point): Camera {
  const scale = clamp(camera.scale * factor, SMALLEST_SCALE, LARGEST_SCALE);
  const held = toWorld(camera, screen, around);
  return {
    x: held.x - (around.x - screen.width / 2) / scale,
    y: held.y - (around.y - screen.height / 2) / scale,
    scale,
  };
}

/**
 * Returns a camera that shows all nodes. It is the initial camera, unless some nodes lie outside of
 * that view.
 */
export function fitCamera(
  x: Float32Array,
  y: Float32Array,
  { width, height }: Size,
  radius?: Float32Array,
): Camera {
  if (width === 0 || height === 0) return INITIAL_CAMERA;
  let left = -width / 2;
  let right = width / 2;
  let top = -height / 2;
  let bottom = height / 2;
  let largest = 0;
  for (let i = 0; i < x.length; i++) {
    const own = radius?.[i] ?? 0;
    largest = Math.max(largest, own);
    // In a small cluster any node may get a ring, and the camera must not move when it does.
    const margin = Math.max(MARGIN, x.length <= CIRCLE_LIMIT ? voteRing(own).reach : own);
    left = Math.min(left, (x[i] ?? 0) - margin);
    right = Math.max(right, (x[i] ?? 0) + margin);
    top = Math.min(top, (y[i] ?? 0) - margin);
    bottom = Math.max(bottom, (y[i] ?? 0) + margin);
  }

  // The zoom at which `needed` pixels fit into `extent`. It leaves a border for the names,
  // which shrink less than distances do.
  const scaleFor = (extent: number, needed: number): number =>
    (extent - Math.min(2 * largest, needed - extent)) / needed;
  const scale = Math.min(scaleFor(width, right - left), scaleFor(height, bottom - top));

  return {
    x: (left + right) / 2,
    y: (top + bottom) / 2,
    scale: clamp(scale, SMALLEST_SCALE, 1),
  };
}

/** The outline of the cluster is measured in these directions. */
const HEADINGS = Array.from({ length: 16 }, (_, i) => ({
  x: Math.cos((i * Math.PI) / 8),
  y: Math.sin((i * Math.PI) / 8),
}));
/** How far the middle of the screen may leave that outline, as a share of the shorter side. */
const LEEWAY = 1 / 6;

/**
 * Moves the camera back until the middle of the screen is within or near the outline of the nodes.
 * Returns the same object if it is there already.
 */
export function confineCamera(
  camera: Camera,
  x: Float32Array,
  y: Float32Array,
  { width, height }: Size,
): Camera {
  const leeway = (Math.min(width, height) * LEEWAY) / camera.scale;
  const walls = HEADINGS.map((heading) => ({
    heading,
    limit:
      x.reduce(
        (most, atX, i) => Math.max(most, atX * heading.x + (y[i] ?? 0) * heading.y),
        -Infinity,
      ) + leeway,
  }));

  let confined = camera;
  // Step back through the wall that is furthest behind. In a corner that takes a few steps.
  for (let step = 0; step < 4 * walls.length; step++) {
    const { x: atX, y: atY, scale } = confined;
    const beyond = walls.map(({ heading, limit }) => atX * heading.x + atY * heading.y - limit);
    const most = Math.max(...beyond);
    const heading = HEADINGS[beyond.indexOf(most)];
    if (heading === undefined || most * scale < 0.5) break;
    confined = { x: atX - most * heading.x, y: atY - most * heading.y, scale };
  }

  return confined;
}

/** The user can zoom out until the cluster has this share of its fitted size. */
const SMALLEST_SHARE = 1 / 4;
/** Zooming in keeps the centre of one node at least this many pixels inside the screen. */
const KEPT_INSIDE = 40;

/**
 * Zooms like `zoomCamera`, but so that the nodes can still be seen. Zooming out stops when the
 * cluster is small. Zooming in on empty ground takes the nearest node along.
 */
export function zoomOnNodes(
  camera: Camera,
  screen: Size,
  factor: number,
  around: Point,
  { x, y }: { readonly x: Float32Array; readonly y: Float32Array },
): Camera {
  const smallest = (fitCamera(x, y, screen).scale * SMALLEST_SHARE) / camera.scale;
  // The limit rises when a far node returns. A camera that is beyond it then stays where it is.
  const next = zoomCamera(camera, screen, Math.max(factor, Math.min(1, smallest)), around);
  if (factor <= 1) return next;

  const reachX = Math.abs(screen.width / 2 - KEPT_INSIDE) / next.scale;
  const reachY = Math.abs(screen.height / 2 - KEPT_INSIDE) / next.scale;

  // For each node, the nearest camera that shows it. That is `next` if the node is in view.
  const showing = Array.from(x, (atX, i): Camera => {
    const atY = y[i] ?? 0;
    return {
      x: clamp(next.x, atX - reachX, atX + reachX),
      y: clamp(next.y, atY - reachY, atY + reachY),
      scale: next.scale,
    };
  });

  const shift = (to: Camera): number => Math.hypot(to.x - next.x, to.y - next.y);
  return showing.reduce((best, each) => (shift(each) < shift(best) ? each : best));
}

/** Interpolates between two cameras, with `share` from 0 to 1. The scale changes geometrically. */
export function interpolateCamera(from: Camera, to: Camera, share: number): Camera {
  return {
    x: from.x + (to.x - from.x) * share,
    y: from.y + (to.y - from.y) * share,
    scale: from.scale * (to.scale / from.scale) ** share,
  };
}

/** Whether two cameras differ so little that the picture looks the same. */
export function isSameCamera(a: Camera, b: Camera): boolean {
  return (
    Math.abs(a.scale / b.scale - 1) < 0.0005 &&
    Math.abs(a.x - b.x) * b.scale < 0.1 &&
    Math.abs(a.y - b.y) * b.scale < 0.1
  );
}
