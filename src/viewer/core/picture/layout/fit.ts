/**
 * Scales a small cluster's shape to fill the stage, with nodes as large as their labels leave room
 * for.
 */
import { type Point, type Size, clamp, distance } from "../../base/index.ts";
import type { NameSide } from "./bounds.ts";
import type { RestingNode, Shape } from "./shape.ts";

/**
 * The reference size: five nodes have this radius on a stage of this width and height. The sizes of
 * labels and captions below are for that radius.
 */
const USUAL = { radius: 42, width: 700, height: 512 };
/**
 * The space for a label (name, role and term), including its gap to the node, and the largest share
 * of the stage's width that it may take.
 */
const LABEL = {
  beside: { width: 190, height: 50, share: 0.28 },
  // The term may go under the role here, so the label is narrower.
  corners: { width: 160, height: 76, share: 0.215 },
  stacked: { width: 176, height: 84, share: 0.28 },
};
/** The height kept free for a partition's captions, above and below the nodes. */
const CAPTIONS = { top: 56, bottom: 30 };
/** How far a leader's ring or a candidate's corners extend, in node radii. */
const REACH = 1.3;
/** A node's largest radius, relative to the distance to the next one. */
const SHARE = 0.3;
/**
 * Nodes shrink further, to this `share`, so that the arrows between neighbours are no stubs. They
 * don't go below `radius` for that, since their roles must stay recognisable.
 */
const FOR_ARROWS = { share: 0.21, radius: 18 };
/**
 * In a partition, nodes shrink by this factor, since each side has only a part of the stage for its
 * arrows.
 */
export const IN_PARTITION = 0.82;
const SMALLEST_RADIUS = 4;
const MAX_DISTORTION = 1.5;
const FLAT = 2;
/** A ring of up to this many nodes has space for labels between them. */
const FEW = 7;
const MARGIN = 10;
/** A stage that is narrower than the usual one counts as wide from this shape and width on. */
const WIDE = { ratio: 1.25, least: 600 };
/** The share of a flat stage's height that a label may reserve in a partition of many nodes. */
const FLAT_LABEL_SHARE = 0.12;

/**
 * Where names go: `beside` their nodes, or `stacked` above and below them. With `corners` they go
 * beside the nodes at the top and bottom only, where a ring leaves the stage's corners empty.
 */
type Naming = keyof typeof LABEL;

/**
 * How a shape is mapped to the stage: pixels from the stage's centre = units × `scale` + `shift`.
 */
interface Fit {
  readonly scale: Point;
  readonly shift: Point;
  readonly radius: number;
  readonly hasNamesBeside: boolean;
  readonly nameSides: readonly NameSide[];
}

/**
 * A node on one axis: its position in the shape's units, and the pixels that it needs before and
 * after that.
 */
type AxisExtent = readonly [at: number, before: number, after: number];

/** The factor by which text grows with a node's radius. At 1, names are 22 px high. */
export function textScaleOf(radius: number): number {
  return clamp(radius / USUAL.radius, 0.6, 1.3);
}

export function fitShape(shape: Shape, size: Size): Fit {
  const stacked = largestFit(shape, size, "stacked");
  if (shape.sideCount > 1 && !shape.nodes.some((node) => ringSize(shape, node) > 5)) return stacked;

  // A flat ring keeps its names above and below the nodes, because names beside them would lie on
  // the arrows.
  if (stacked.scale.x > FLAT * stacked.scale.y) return stacked;
  const beside = largestFit(shape, size, "beside");

  // A ring of many nodes prefers names beside them: on its left and right there is no room above or
  // below a node.
  if (shape.sideCount === 1 && shape.nodes.length > 9 && beside.radius >= stacked.radius) {
    return beside;
  }

  const worth = ({ scale, radius }: Fit): number => scale.x ** 1.5 * scale.y * radius ** 2;
  const best = worth(beside) > worth(stacked) ? beside : stacked;

  // Names go into the stage's corners only for a ring of up to five nodes on a wide stage.
  // Otherwise they would collide with the names on the left and right.
  const isWide = size.width >= clamp(WIDE.ratio * size.height, WIDE.least, USUAL.width);
  if (shape.sideCount > 1 || shape.nodes.length > 5 || !isWide) return best;

  const corners = largestFit(shape, size, "corners");
  return worth(corners) > worth(best) ? corners : best;
}

function largestFit(shape: Shape, size: Size, naming: Naming): Fit {
  const { nodes } = shape;
  const closest = Math.min(
    ...nodes.flatMap((a, i) => nodes.slice(0, i).map((b) => distance(a, b))),
  );
  const nameSides = nodes.map((node) => nameSideOf(shape, node, naming));
  const growth = Math.sqrt(Math.min(size.width / USUAL.width, size.height / USUAL.height));
  const isRing = shape.sideCount === 1 && nodes.length > 1;

  // How much wider than high the shape may be drawn. A ring of many nodes is stretched further,
  // since its arrows and names need the room.
  const stretch = MAX_DISTORTION * (isRing ? Math.max(1, nodes.length / (FEW + 1)) : 1);
  // Cap the vertical scale. Two nodes side by side have no height, so nothing else would limit it,
  // nor the width that follows from it.
  const highest = isRing ? size.height / closest : Infinity;
  const share = shape.sideCount > 1 ? IN_PARTITION : nodes.length > 3 ? 1 : 1.1;
  for (let radius = Math.round(USUAL.radius * growth * share); ; radius--) {
    const spans = nodes.map((node, i) => spansOf(node, nameSides[i], naming, radius, shape, size));
    const across = spans.map(({ x }) => x);
    const down = spans.map(({ y }) => y);
    const wide = largestScale(across, size.width);
    const high = Math.min(highest, largestScale(down, size.height));
    const spacing = closest * Math.min(wide, high);
    if (radius > SHARE * spacing && radius > SMALLEST_RADIUS) continue;
    if (radius > FOR_ARROWS.share * spacing && radius > FOR_ARROWS.radius) continue;

    const scale = {
      x: Math.min(wide, stretch * high),
      y: Math.min(high, MAX_DISTORTION * wide),
    };

    const shift = { x: -middleOf(across, scale.x), y: -middleOf(down, scale.y) };
    return { scale, shift, radius, hasNamesBeside: naming === "beside", nameSides };
  }
}

function ringSize({ nodes }: Shape, node: RestingNode): number {
  return nodes.filter(({ side }) => side === node.side).length;
}

/**
 * Chooses the side of a node for its label. That is the outside of the ring, except that the top
 * and bottom nodes of a small ring have it on the right, to save height.
 */
function nameSideOf(shape: Shape, node: RestingNode, naming: Naming): NameSide {
  const { x, y } = node.outwards;
  const isBeside = naming === "beside" || (naming === "corners" && Math.abs(x) < 0.8);
  const count = ringSize(shape, node);
  const upright = y < -0.01 ? "above" : "below";
  // On the left and right of a ring of many nodes, a node's neighbours are above and below it, so
  // its name must go beside it.
  const isFlanked = count > FEW && Math.abs(y) < 0.6;
  if (Math.abs(x) >= 0.3) return isBeside || isFlanked ? (x < 0 ? "left" : "right") : upright;
  return shape.sideCount === 1 && count > 1 && count <= (isBeside ? FEW : 4) ? "right" : upright;
}

function spansOf(
  node: RestingNode,
  side: NameSide | undefined,
  naming: Naming,
  radius: number,
  { sideCount, nodes }: Shape,
  { width, height }: Size,
): { readonly x: AxisExtent; readonly y: AxisExtent } {
  const reach = REACH * radius;
  const text = textScaleOf(radius);
  const isBeside = side === "left" || side === "right";
  const label = LABEL[isBeside ? (naming === "corners" ? naming : "beside") : "stacked"];

  // Limit the room for a label by the stage's width. On a phone, long labels are shifted or cut
  // rather than shrinking the cluster.
  const share = isBeside && nodes.length > FEW ? 0.16 : label.share;
  const long = Math.min(label.width * text, width * share);
  const halfX = isBeside ? reach : Math.max(reach, long / 2);
  const halfY = isBeside ? Math.max(reach, (label.height * text) / 2) : reach;

  // A name beside the ring's top or bottom node reserves room on both sides, so that the cluster
  // stays centred.
  const isTip = isBeside && Math.abs(node.outwards.x) < 0.3;
  // On a flat stage, room for whole labels and captions would squeeze many nodes into a heap.
  const isSqueezed = sideCount > 1 && nodes.length > FEW && width > FLAT * height;
  const high = Math.min(label.height * text, isSqueezed ? FLAT_LABEL_SHARE * height : Infinity);
  const fitsBetween = sideCount === 2 && (nodes.length <= FEW || isSqueezed) && width >= 840 * text;
  const bands = sideCount === 1 || fitsBetween ? 0 : text;

  return {
    x: [
      node.x,
      halfX + (side === "left" || isTip ? long : 0),
      halfX + (side === "right" ? long : 0),
    ],
    y: [
      node.y,
      halfY + (side === "above" ? high : 0) + bands * CAPTIONS.top,
      halfY + (side === "below" ? high : 0) + bands * CAPTIONS.bottom,
    ],
  };
}

function largestScale(spans: readonly AxisExtent[], length: number): number {
  let scale = length;
  for (const [from, before] of spans) {
    for (const [to, , after] of spans) {
      const free = Math.max(length / 5, length - 2 * MARGIN - before - after);
      if (to - from > 1) scale = Math.min(scale, free / (to - from));
    }
  }
  return scale;
}

function middleOf(spans: readonly AxisExtent[], scale: number): number {
  const from = Math.min(...spans.map(([at, before]) => at * scale - before));
  const to = Math.max(...spans.map(([at, , after]) => at * scale + after));
  return (from + to) / 2;
}
