/**
 * Finds a place for each node's label: outside the ring, where it covers no node, other label or
 * reserved area. The most important labels are placed first, and in a crowd they may cover other
 * nodes. Less important ones are left out if there is no room.
 */
import { type Point, type Size, clamp } from "../../base/index.ts";
import type { CutName } from "../../cluster/index.ts";
import type { Box, NameSide as Side, LayoutBounds } from "../layout/index.ts";
import { DETAIL_SIZE, type LabelTexts, labelSize, lineHeightOf, linesOf } from "./label-size.ts";
import {
  IN_GAPS,
  NARROWEST,
  ON_KEPT_SIDE,
  SLIDING,
  SMALLEST_FONT,
  VARIANTS,
  type Variant,
} from "./label-variants.ts";
import { textWidth } from "./text-width.ts";

type LabelAnchor = "start" | "middle" | "end";

/** A placed label: a node's name, with the lines under it. */
export interface SceneLabel extends LabelTexts {
  readonly node: number;
  /** `x` is the start, middle or end of the text, as `anchor` says. `y` is its top. */
  readonly x: number;
  readonly y: number;
  readonly anchor: LabelAnchor;
  readonly isAbove: boolean;
  /** The area that the label takes up. */
  readonly box: Box;
}

export interface LabelRequest extends LabelTexts {
  readonly node: number;
  /** The side of the node on which the layout has kept room for the label. */
  readonly side?: Side | undefined;
  /** A shorter text that replaces `detail` if the label then fits on `side`. */
  readonly shortDetail?: string | undefined;
  /**
   * The part of `detail` that is kept when there is no room for the rest. It is dropped only if the
   * name wouldn't fit otherwise.
   */
  readonly leastDetail?: string;
  /** The node is selected or hovered, so its name is shown even if it covers other names. */
  readonly isPicked: boolean;
  /** The name is shown even if it must be cut, or covers nodes whose name is not required. */
  readonly isRequired: boolean;
  /** The name may shift a little: a voter's must fit between its neighbours and the learners. */
  readonly mayStepAside?: boolean;
}

interface LabelArea {
  readonly size: Size;
  readonly free: LayoutBounds;
  /** Each node's centre, and the distance from there to its outermost ring. */
  readonly x: Float32Array;
  readonly y: Float32Array;
  readonly reach: Float32Array;
  readonly count: number;
  /** The centre of the rings on which the nodes stand. */
  readonly middle: Point;
  readonly hasNamesBeside: boolean;
  readonly cutName: CutName;
}

const LINE = lineHeightOf(DETAIL_SIZE);
/** The gap between a node and its name, for a font size. */
const gapFor = (size: number): number => Math.round(size * 0.9 - 5);
/** The padding on each side of a label's text, in pixels. */
const PAD = 3;
/** How far a label beside the top or bottom node extends beyond it, into the stage's margin. */
const OVERHANG = 5;
/** How far off centre a name above or below its node may be, at the edge of the picture. */
const MOST_SHIFT = 24;
/**
 * A node counts as the top or bottom of its ring if its horizontal distance from the centre is less
 * than this fraction of its whole distance. Its name then goes above or below it.
 */
const UPRIGHT = 0.3;
/**
 * A node that extends at most this many pixels from its centre counts as small, and a required name
 * may cover it.
 */
const SMALL_REACH = 11;
/** Rather than being cut shorter than this, a name may cover a small node. */
const LEAST_LETTERS = 8;
/** The fewest letters that a name is cut to, when it gets only the width `NARROWEST`. */
const FEWEST_LETTERS = 5;
/** If at most this share of the names find no place, they try again, also inside the ring. */
const GAPS_SHARE = 0.2;

/** What a label must keep clear of. */
interface Neighbours {
  /** The nodes that are in view. */
  readonly near: readonly number[];
  /** The nodes whose names are required. */
  readonly required: ReadonlySet<number>;
  readonly placed: readonly SceneLabel[];
}

/** One choice of what to write under a name. */
type Details = Required<Pick<LabelTexts, "problem" | "detail" | "term" | "hasTermLine">>;

/** Places the labels one after another. `requests` begin with the most important. */
export function placeLabels(requests: readonly LabelRequest[], area: LabelArea): SceneLabel[] {
  const placed: SceneLabel[] = [];
  const unplaced: LabelRequest[] = [];
  const near = findNodesInView(area);
  const required = new Set(requests.filter(({ isRequired }) => isRequired).map(({ node }) => node));

  // The label beside the top node can't give way, so it goes first whatever the roles are.
  const isFirst = ({ node, side }: LabelRequest): number =>
    Number(side === "right" && isTip(node, area));
  for (const request of requests.toSorted((a, b) => isFirst(b) - isFirst(a))) {
    const sides = orderSides(request, area);
    const place = (on: readonly Side[], variants: readonly Variant[], asked = request) =>
      placeLabel(asked, area, { near, required, placed }, on, variants);

    const label =
      placeOnKeptSide(request, area, { near, required, placed }) ??
      place(sides, VARIANTS) ??
      (request.leastDetail ? place(sides, VARIANTS, { ...request, leastDetail: "" }) : undefined) ??
      (request.isPicked ? createLabel(request, area, sides[0] ?? "below") : undefined);

    if (label === undefined) {
      unplaced.push(request);
    } else {
      placed.push(label);
    }
  }

  // A few gaps among the names look like a fault. In a crowd, more names would only hide the wires.
  if (unplaced.length > GAPS_SHARE * requests.length) return placed;

  for (const request of unplaced) {
    const sides = orderSides(request, area);
    const neighbours = { near, required, placed };
    const label =
      placeLabel(request, area, neighbours, sides, IN_GAPS) ??
      placeLabel(request, area, neighbours, sides.slice(2), IN_GAPS);
    if (label !== undefined) placed.push(label);
  }

  return placed;
}

/**
 * Tries the side that the layout has reserved, because arrows pass the others. The lines below the
 * name give way first, and only then is the name smaller or cut.
 */
function placeOnKeptSide(
  request: LabelRequest,
  area: LabelArea,
  neighbours: Neighbours,
): SceneLabel | undefined {
  const { side, problem, shortDetail: detail = request.detail } = request;
  if (side === undefined) return undefined;

  const place = (variants: readonly Variant[], lines?: Partial<Details>) =>
    placeLabel({ ...request, ...lines }, area, neighbours, [side], variants);
  const placeShortened = (variants: readonly Variant[]) =>
    place(variants) ??
    place(variants, { detail }) ??
    place(variants, { detail, problem: breakInTwo(problem) });
  return (
    placeShortened(side === "above" ? SLIDING : SLIDING.slice(0, 1)) ?? placeShortened(ON_KEPT_SIDE)
  );
}

/** Breaks a line at the first space after its first third: “not answering / the leader”. */
function breakInTwo(line: string): string {
  const space = line.indexOf(" ", line.length / 3);
  return space === -1 ? line : `${line.slice(0, space)}\n${line.slice(space + 1)}`;
}

/** Places a label in the first of the `variants` for which one of the `sides` has room. */
function placeLabel(
  request: LabelRequest,
  area: LabelArea,
  neighbours: Neighbours,
  sides: readonly Side[],
  variants: readonly Variant[],
): SceneLabel | undefined {
  const { problem, detail, leastDetail = "" } = request;
  const full = listDetails(request);
  const withoutTerm = [...full, { problem, detail, term: undefined, hasTermLine: false }];
  const least = [{ problem: "", detail: leastDetail, term: undefined, hasTermLine: false }];

  for (const variant of variants) {
    const { hasDetail, isWhole, font } = variant;
    const size = Math.max(DETAIL_SIZE, Math.round(request.size * (font ?? SMALLEST_FONT)));

    // The smallest font size gets its turn further down in `VARIANTS`.
    if (font !== undefined && size === DETAIL_SIZE && variants === VARIANTS) continue;
    if (!appliesTo(request, variant)) continue;

    const details = hasDetail ? (isWhole || font ? full : withoutTerm) : least;
    const label = placeVariant(request, area, neighbours, sides, variant, size, details);
    if (label !== undefined) return label;
  }

  return undefined;
}

/**
 * Lists the lines to try under the name, from the most complete. A problem first shares its line
 * with the role, because in a split the terms explain the two leaders. Then the term and the role
 * are dropped, before the label moves to another side. The node's shape shows the role anyway.
 *
 * For example, “cut off / leader / term 7” becomes “leader, cut off / term 7”, and then “cut off /
 * leader”.
 */
function listDetails(request: LabelRequest): readonly Details[] {
  const { problem, detail, term, leastDetail = "" } = request;
  const details = [{ problem, detail, term, hasTermLine: request.hasTermLine === true }];
  if (problem === "") return details;

  if (term !== undefined && leastDetail !== "" && leastDetail !== problem) {
    details.push({ problem: `${leastDetail}, ${problem}`, detail: "", term, hasTermLine: false });
  }

  details.push(
    { problem, detail, term: undefined, hasTermLine: false },
    { problem, detail: leastDetail, term: undefined, hasTermLine: false },
  );
  return details;
}

/** Whether a variant is worth trying for this label. */
function appliesTo(request: LabelRequest, variant: Variant): boolean {
  // Without lines under the name, this variant would only repeat one that has no details.
  const hasOnlyName = request.problem === "" && request.detail === "";
  if (hasOnlyName && variant.hasDetail === true && variant.font === undefined) return false;

  if (request.isRequired) return true;
  if (variant.isRequired === true) return false;
  if (variant.aside !== undefined) return request.mayStepAside === true;

  // A short name is left out rather than cut.
  return variant.isWhole === true || request.name.length > LEAST_LETTERS;
}

/** Tries one variant on each side in turn, and there with each of the `details`. */
function placeVariant(
  request: LabelRequest,
  area: LabelArea,
  neighbours: Neighbours,
  sides: readonly Side[],
  { width, isWhole, covers, lines, aside }: Variant,
  size: number,
  details: readonly Details[],
): SceneLabel | undefined {
  const { node } = request;
  const { near, placed } = neighbours;
  const obstacles = covers === undefined ? near : findObstacles(neighbours, area, covers);
  // In a small cluster, only the last resorts may stand nearer to another node.
  const mayStray = request.side === undefined || covers !== undefined;

  // Try the two outer sides first. Only a required name that may be cut also tries the inner ones,
  // where the wires run.
  for (const side of isWhole === true || !request.isRequired ? sides.slice(0, 2) : sides) {
    const name = cutToFit(request, size, area, side, width);
    if (name === undefined || (isWhole === true && name !== request.name)) continue;

    for (const { problem, detail, term, hasTermLine } of details) {
      // Copy the fields by name, because spreading is slow and a moving picture places every name
      // in each frame.
      const texts = { node, size, name, problem, detail, term, hasTermLine };
      const label = createLabel(texts, area, side, lines, aside);
      if (!isFree(label.box, area, obstacles, [], node)) continue;
      if (placed.some((other) => collide(label, other))) continue;
      if (mayStray || isNearestToOwn(label, area, near)) return label;
    }
  }

  return undefined;
}

/** Whether two labels cover each other. */
function collide(a: SceneLabel, b: SceneLabel): boolean {
  return overlap(a.box, b.box) && partsOf(a).some((x) => partsOf(b).some((y) => overlap(x, y)));
}

/** A problem's line may be far longer than the others, and leaves room above and below it. */
function partsOf(label: SceneLabel): readonly Box[] {
  const { box, x, size, problem } = label;
  if (problem === "") return [box];

  const share = (labelSize({ ...label, problem: "" }).width + 2 * PAD) / (box.right - box.left);
  const top = box.top + lineHeightOf(size);
  return [
    { ...box, top, bottom: top + lineHeightOf(size) * linesOf(problem).length },
    { ...box, left: x + (box.left - x) * share, right: x + (box.right - x) * share },
  ];
}

/** The nodes that a label must avoid, although it may cover the small ones, or all. */
function findObstacles(
  { near, required }: Neighbours,
  { reach }: LabelArea,
  covers: Variant["covers"],
): readonly number[] {
  return near.filter(
    (node) => required.has(node) || (covers === "small" && (reach[node] ?? 0) > SMALL_REACH),
  );
}

/** Whether a label is nearer to its own node than to any other. */
function isNearestToOwn(
  { node, box }: SceneLabel,
  area: LabelArea,
  near: readonly number[],
): boolean {
  const own = distanceTo(box, node, area);
  return near.every((other) => other === node || distanceTo(box, other, area) > own);
}

/** The distance from a box to a node's centre. */
function distanceTo(box: Box, node: number, { x, y }: Pick<LabelArea, "x" | "y">): number {
  const atX = x[node] ?? 0;
  const atY = y[node] ?? 0;
  const dx = Math.max(box.left - atX, 0, atX - box.right);
  const dy = Math.max(box.top - atY, 0, atY - box.bottom);
  return Math.sqrt(dx * dx + dy * dy);
}

/** Whether the node is at the top or bottom of its ring. */
function isTip(node: number, { x, y, middle }: LabelArea): boolean {
  return Math.abs((x[node] ?? 0) - middle.x) < UPRIGHT * Math.abs((y[node] ?? 0) - middle.y);
}

/**
 * Returns the sides of a node in the order in which its label tries them: the reserved side, and
 * then those that face away from the centre.
 */
function orderSides(
  { node, side: kept }: LabelRequest,
  { x, y, middle, hasNamesBeside }: LabelArea,
): readonly Side[] {
  const dx = (x[node] ?? 0) - middle.x;
  const dy = (y[node] ?? 0) - middle.y;
  const length = Math.hypot(dx, dy);
  const isUpper = dy < -0.5 && length > 1;
  const upright: readonly Side[] = isUpper ? ["above", "below"] : ["below", "above"];
  const beside: readonly Side[] = dx < -0.5 ? ["left", "right"] : ["right", "left"];
  const isUpright = !hasNamesBeside || Math.abs(dx) < UPRIGHT * length || length < 1;
  const [first, second] = isUpright ? [upright, beside] : [beside, upright];

  return [...new Set([kept, first[0], second[0], first[1], second[1]])].filter(
    (side) => side !== undefined,
  );
}

/**
 * Returns the name, cut so that it is at most `most` pixels wide and stays on the stage. Returns
 * undefined if too few letters would remain.
 */
function cutToFit(
  { node, name }: LabelRequest,
  size: number,
  { size: { width }, x, reach, cutName }: LabelArea,
  side: Side,
  most: number,
): string | undefined {
  const at = x[node] ?? 0;
  const away = (reach[node] ?? 0) + gapFor(size) + 2 * PAD;

  const free = {
    left: at - away,
    right: width - at - away,
    above: 2 * (Math.min(at, width - at) + MOST_SHIFT - PAD),
    below: 2 * (Math.min(at, width - at) + MOST_SHIFT - PAD),
  }[side];

  const least = Math.min(name.length, most === NARROWEST ? FEWEST_LETTERS : LEAST_LETTERS);
  for (let letters = name.length; letters >= least; letters--) {
    const cut = cutName(name, letters);
    if (textWidth(cut, size, true) <= Math.min(free, most)) return cut;
  }

  return undefined;
}

const ANCHORS: Readonly<Record<Side, LabelAnchor>> = {
  above: "middle",
  below: "middle",
  left: "end",
  right: "start",
};

/**
 * Computes a label's position on one side of its node, whether or not that place is free. `lines`
 * and `aside` shift it, as in a `Variant`.
 */
function createLabel(
  request: Omit<LabelRequest, "isPicked" | "isRequired">,
  area: LabelArea,
  side: Side,
  lines = 0,
  aside = 0,
): SceneLabel {
  const { node, name, problem, detail, term, hasTermLine = false, size } = request;
  const { x: xs, y: ys, reach, size: picture, middle: center } = area;
  const { width, height } = labelSize(request);
  const away = (reach[node] ?? 0) + gapFor(size);
  const anchor = ANCHORS[side];
  const at = xs[node] ?? 0;

  // Above or below its node, a label shifts sideways to stay on the stage. One extra pixel allows
  // for rounding.
  const half = width / 2 + PAD + 1;
  const inside = clamp(at + aside * MOST_SHIFT, half, Math.max(half, picture.width - half));
  const mostShift = Math.max(MOST_SHIFT, away);
  const upright = clamp(inside, at - mostShift, at + mostShift);
  const x = Math.round({ left: at - away, right: at + away, above: upright, below: upright }[side]);

  // At the top or bottom of a ring, arrows leave a node sideways. So a name beside such a node is
  // moved outwards.
  const middle = ys[node] ?? 0;
  const shift = lines * LINE;
  const outwards = isTip(node, area)
    ? Math.sign(middle - center.y) * Math.max(0, (reach[node] ?? 0) + OVERHANG - height / 2)
    : 0;
  const beside = middle - height / 2 + outwards + shift + aside * LINE;

  const y = Math.round(
    {
      above: middle - away - height + size / 4 - Math.abs(shift),
      below: middle + away - size / 4 + Math.abs(shift),
      left: beside,
      right: beside,
    }[side],
  );

  const left = { start: x, middle: x - width / 2, end: x - width }[anchor] - PAD;
  const box = { left, top: y, right: left + width + 2 * PAD, bottom: y + height };
  const isAbove = side === "above";
  return { node, x, y, anchor, name, problem, detail, term, hasTermLine, size, box, isAbove };
}

/**
 * Whether a box lies on the stage and covers nothing: no reserved area, nothing in `placed`, and
 * none of the `near` nodes except `node`.
 */
export function isFree(
  box: Box,
  area: Pick<LabelArea, "free" | "x" | "y" | "reach">,
  near: readonly number[],
  placed: readonly { readonly box: Box }[],
  node?: number,
): boolean {
  const { free, reach } = area;
  if (box.left < 0 || box.top < 2 || box.right > free.width || box.bottom > free.height) {
    return false;
  }
  if (free.tools.some((other) => overlap(box, other))) return false;
  if (placed.some((other) => overlap(box, other.box))) return false;
  return near.every(
    (other) => other === node || distanceTo(box, other, area) >= (reach[other] ?? 0),
  );
}

export function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

function findNodesInView({ x, y, reach, count, size }: LabelArea): readonly number[] {
  const near: number[] = [];
  for (let i = 0; i < count; i++) {
    const atX = x[i] ?? 0;
    const atY = y[i] ?? 0;
    const away = reach[i] ?? 0;
    const isInside =
      atX > -away && atY > -away && atX < size.width + away && atY < size.height + away;
    if (isInside) near.push(i);
  }

  return near;
}
