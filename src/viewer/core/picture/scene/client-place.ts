/**
 * Decides where to draw a client that has sent a request to a member. The client is a small box
 * beside that member, with a straight arrow to it, and neither may cover anything.
 *
 * The search tries the box's last place first, so that it doesn't jump. Then it walks around the
 * member, clockwise from the top, once for each length of arrow, and takes the first free spot. For
 * example, if a label stands above the member, the box ends up to the right of that label. If no
 * spot is free, it tries the box's next form (a *plate*), and then allows spots nearer to the links.
 */
import { type Point, type Size, clamp } from "../../base/index.ts";
import { Board, type Curve, type Plate, boxAround, touches } from "../arrows/index.ts";
import type { Box, Layout } from "../layout/index.ts";
import { straightLink } from "./compose-links.ts";
import { offsetAcross } from "./divided-paths.ts";
import type { Scene } from "./scene.ts";

export interface ClientPlace<Form> extends Point {
  readonly plate: Form;
  readonly toMember: Curve;
}

/** What the search needs to know of a picture, be it the graph or the classroom's ring. */
interface ClientRoom<Form> {
  /** The middle of the member that is asked, and its radius. */
  readonly middle: Point;
  readonly radius: number;
  /** A box that would stick out of these is tried at their edge. */
  readonly bounds: Box;
  /** The box covers one of these only if it has to. */
  readonly links: readonly Curve[];
  /** The arrow crosses none of these. */
  readonly obstacles: readonly Box[];
  readonly isFree: (plate: Form, at: Point) => boolean;
}

/** The lengths of the arrow to try, in pixels, best first. */
const LENGTHS = [44, 28, 64, 90, 16, 130, 180];
const DIRECTIONS = 36;
/** The gap at either end of the arrow. */
const GAP = 4;
/** How far the box keeps from a straight link, best first. The arrows along a link bend outwards. */
const CLEARANCES = [20, 12, 0];

/**
 * Places a box in the graph. It covers no node or text, and stays on its member's side of a partition.
 */
export function placeClient(
  scene: Scene,
  { bounds }: Layout,
  node: number,
  plates: readonly Plate[],
  last: Point | undefined,
): ClientPlace<Plate> | undefined {
  const { nodes, divide } = scene;
  const texts = [
    ...scene.labels,
    ...(scene.failing?.stamps ?? []),
    ...(divide?.captions ?? []),
    ...scene.cuts,
    ...scene.clients,
  ];

  // The scene's arrows are still those of the last frame.
  const board = new Board({ ...scene, arrows: [] }, bounds, texts);
  const all = Array.from({ length: nodes.count }, (_, i) => i);

  // Of the arrows that end at the line of a partition, mostly the member's own come near its client.
  const links = all
    .flatMap((to) => all.slice(0, to).map((from) => ({ from, to })))
    .filter(
      ({ from, to }) => from === node || to === node || divide?.lineBetween(from, to) === undefined,
    )
    .map((link) => straightLink(nodes, link));

  const obstacles = [
    ...texts.map(({ box }) => box),
    ...all.filter((i) => i !== node).map((i) => nodeBox(scene, i)),
  ];

  const middle = { x: nodes.x[node] ?? 0, y: nodes.y[node] ?? 0 };
  const radius = nodes.reach[node] ?? 0;

  const isAcross = ({ left, top, right, bottom }: Box): boolean => {
    const corners = [left, right].flatMap((x) => [top, bottom].map((y) => ({ x, y })));
    const offsets = [middle, ...corners].map((point) => offsetAcross(scene, point));
    const lines = divide?.curves.map((line) => offsetAcross(scene, line)) ?? [];
    return lines.some((line) => Math.min(...offsets) < line && line < Math.max(...offsets));
  };

  const isFree = (plate: Plate, at: Point): boolean =>
    !isAcross(boxAround(plate, at, GAP)) && board.isFree(plate, at, []);
  const view = { left: 0, top: 0, right: bounds.width, bottom: bounds.height };
  const room = { middle, radius, bounds: view, links, obstacles, isFree };

  return findClientPlace(room, plates, last);
}

/** Places the first of `plates` that has room, at `last` if that is still free. */
export function findClientPlace<Form extends Size>(
  { middle, radius, bounds, links, obstacles, isFree }: ClientRoom<Form>,
  plates: readonly Form[],
  last: Point | undefined,
): ClientPlace<Form> | undefined {
  const reach = radius + GAP;
  for (const clearance of CLEARANCES) {
    const avoided = clearance > 0 ? links : [];
    for (const plate of plates) {
      for (const spot of spots(plate, middle, reach, last)) {
        const { x, y } = movedInto(bounds, plate, spot);
        if (!isFree(plate, { x, y })) continue;
        const area = boxAround(plate, { x, y });
        if (avoided.some((link) => touches(link, area, clearance))) continue;
        const toMember = arrowTo(middle, reach, plate, { x, y });
        if (toMember && !obstacles.some((box) => touches(toMember, box, 2))) {
          return { plate, x, y, toMember };
        }
      }
    }
  }

  return undefined;
}

function* spots(
  plate: Size,
  middle: Point,
  reach: number,
  last: Point | undefined,
): Iterable<Point> {
  if (last !== undefined) yield last;
  for (const length of LENGTHS) {
    for (let turn = 0; turn < DIRECTIONS; turn++) {
      const angle = (turn / DIRECTIONS) * 2 * Math.PI;
      const heading = { x: Math.sin(angle), y: -Math.cos(angle) };
      const away = reach + length + toEdge(plate, heading);
      yield {
        x: Math.round(middle.x + heading.x * away),
        y: Math.round(middle.y + heading.y * away),
      };
    }
  }
}

function movedInto(
  { left, top, right, bottom }: Box,
  { width, height }: Size,
  { x, y }: Point,
): Point {
  return {
    x: clamp(x, Math.ceil(left + width / 2), Math.floor(right - width / 2)),
    y: clamp(y, Math.ceil(top + height / 2), Math.floor(bottom - height / 2)),
  };
}

/** Undefined if the box is too near to the member for an arrow, or too far from it. */
function arrowTo(middle: Point, reach: number, plate: Size, from: Point): Curve | undefined {
  const away = Math.hypot(middle.x - from.x, middle.y - from.y);
  const heading = { x: (middle.x - from.x) / away, y: (middle.y - from.y) / away };
  const start = toEdge(plate, heading);
  const length = away - start - reach;
  if (length < Math.min(...LENGTHS) - GAP || length > Math.max(...LENGTHS) + GAP) return undefined;
  const x = from.x + heading.x * start;
  const y = from.y + heading.y * start;
  return { x, y, spanX: heading.x * length, spanY: heading.y * length, bow: 0, isLoop: false };
}

/** The distance from the middle of the box to the start of an arrow in that direction. */
function toEdge({ width, height }: Size, heading: Point): number {
  return Math.min(width / Math.abs(heading.x), height / Math.abs(heading.y)) / 2 + GAP;
}

function nodeBox({ nodes }: Scene, i: number): Box {
  const x = nodes.x[i] ?? 0;
  const y = nodes.y[i] ?? 0;
  const reach = nodes.reach[i] ?? 0;
  return { left: x - reach, top: y - reach, right: x + reach, bottom: y + reach };
}
