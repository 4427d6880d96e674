/**
 * Composes the picture of a network partition: the lines between its sides, a caption for each side,
 * and one that describes the cut. The lines are vertical, unless the nodes have kept their ring.
 */
import { type Instant, type Point, type Size, clamp } from "../../base/index.ts";
import type { Cluster } from "../../cluster/index.ts";
import { type Partition, cutText } from "../overlays/index.ts";
import { type PlacedPlate, boxAround, pointOn } from "../arrows/index.ts";
import { detailSizeOf, nameSizeFor, textWidth } from "../labels/index.ts";
import { type Box, type Layout, offsetAlong } from "../layout/index.ts";
import type { TextLook } from "../pen/pen.ts";
import { PALETTES } from "../theme/index.ts";
import { type Camera, toScreen } from "./camera.ts";
import type { Divide, Scene } from "./scene.ts";
import { captionPlacer, cutThrough, middleOf } from "./slanted-cut.ts";

interface DivideInput {
  readonly partition?: Partition | undefined;
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly camera: Camera;
  readonly size: Size;
  readonly at: Instant;
  readonly isLastKnown?: boolean;
  readonly step?: object | undefined;
}

type TextLine = readonly [text: string, look: TextLook];

/** On a side narrower than this, labels may cross the divider instead of omitting the role. */
const ROOMY_SIDE = 250;
const MARGIN = 8;
/** The height of a caption's line, as a multiple of its font size. */
const LINE_HEIGHT = 1.25;

/**
 * Returns the lines and captions of a partition. Returns undefined if there is no partition, or while nodes
 * are still gliding to their sides. Call it after `composeNodes`.
 */
export function composeDivide(scene: Scene, picture: DivideInput): Divide | undefined {
  const { partition, layout, camera, size, at, cluster } = picture;
  const { cut: slanted, dividers } = layout;
  if (partition === undefined || (slanted === undefined && dividers.length === 0)) return undefined;

  const normal = slanted?.normal ?? { x: 1, y: 0 };
  const lines = (slanted ? [slanted.offset] : dividers).map((offset) => {
    const point = toScreen(camera, size, { x: offset * normal.x, y: offset * normal.y });
    return Math.round(offsetAlong(normal, point));
  });
  const columnAt = (point: Point): number =>
    lines.filter((line) => line < offsetAlong(normal, point)).length;
  const centreOf = (i: number): Point => ({ x: scene.nodes.x[i] ?? 0, y: scene.nodes.y[i] ?? 0 });
  const columnOf = layout.uuids.map((_, i) => columnAt(centreOf(i)));
  const sideOf = layout.uuids.map((uuid) =>
    partition.sides.find((side) => side.members.includes(uuid)),
  );

  // On a ring, the members that are on no side stand among the others.
  const columns = Array.from({ length: lines.length + 1 }, (_, n) =>
    sideOf.find((side, i) => side && columnOf[i] === n),
  );
  const isAstray = (side: (typeof sideOf)[number], i: number): boolean =>
    (side ?? !slanted) !== false && columns.indexOf(side) !== columnOf[i];
  if (sideOf.some(isAstray)) return undefined;

  const through = slanted && cutThrough(scene, layout, { normal, offset: lines[0] ?? 0 });
  const place = through && captionPlacer(scene, layout, through);
  const ends = through ? [pointOn(through, 0), pointOn(through, 1)] : [];
  const [upper = centreOf(0), lower = centreOf(0)] = ends.toSorted((a, b) => a.y - b.y);

  const { ink, muted, border, ...palette } = PALETTES[scene.theme];
  const alarm = scene.greyed ? muted : palette.alarm;
  const large = nameSizeFor(layout.radius[0] ?? 0);
  const small = detailSizeOf(large);
  const areDown = layout.uuids.every((uuid, i) => sideOf[i] ?? cluster.nodes.get(uuid)?.isInactive);

  const heads = columns.map((side, n) => {
    const isMinority = side?.share === "minority";
    const texts: readonly TextLine[] = side
      ? [
          [
            `${side.voters} of ${partition.voters}`,
            { size: large, weight: 700, color: isMinority ? alarm : ink },
          ],
          [side.share ?? "seen", { size: small, color: isMinority ? alarm : muted }],
        ]
      : [[areDown ? "down" : "side unknown", { size: small, color: muted }]];

    if (place) {
      const plate = caption(texts, upper, "middle", size.width);
      const isOnSide = ({ left, top, right, bottom }: Box): boolean =>
        columnAt({ x: (left + right) / 2, y: (top + bottom) / 2 }) === n;

      // It stands behind its side, as seen from the cut.
      const { x, y } = middleOf(sideOf.flatMap((each, i) => (each === side ? centreOf(i) : [])));
      const way = (2 * n - 1) * 4 * large;
      const behind = { x: x + way * normal.x, y: y + way * normal.y };
      return movedTo(plate, place(plate, behind, isOnSide));
    }

    const left = lines[n - 1] ?? 0;
    const right = lines[n] ?? size.width;
    const anchor = lines.length > 1 ? "middle" : n === 0 ? "end" : "start";
    const x = { start: left + small, middle: (left + right) / 2, end: right - small }[anchor];

    return caption(texts, { x, y: MARGIN }, anchor, Math.max(2 * small, right - left - MARGIN));
  });

  const cuts = lines.slice(0, partition.sides.length - 1);
  const hasAge = picture.step === undefined && !scene.greyed && picture.isLastKnown !== true;
  const text = cutText(partition, hasAge ? at : undefined);
  const half = textWidth(text, small, true) / 2;
  const middle = clamp(((cuts[0] ?? 0) + (cuts.at(-1) ?? 0)) / 2, half, size.width - half);
  const bottom = size.height - MARGIN - small * LINE_HEIGHT;
  const look = { size: small, weight: 700, color: alarm };

  const below = caption([[text, look]], { x: middle, y: bottom }, "middle", size.width);
  // The caption keeps its spot while the age grows.
  const widest = { ...below, width: textWidth(text.replace(/\d+/g, "00"), small, true) };
  const captions = [...heads, place ? movedTo(below, place(widest, lower)) : below];

  return {
    since: partition.since,
    captions,
    curves: through
      ? [through]
      : lines.map((x) => ({ x, y: 0, spanX: 0, spanY: bottom, bow: 0, isLoop: false })),
    boxes: [...captions.map(({ box }) => box), ...(through ? [] : wallsAt(lines, size))],
    nextAt:
      text === cutText(partition, undefined)
        ? Infinity
        : at + 1_000 - ((at - partition.since) % 1_000),
    isOnASide: (node) => sideOf[node] !== undefined,
    lineBetween(from, to) {
      if (!sideOf[from] || !sideOf[to] || sideOf[from] === sideOf[to]) return undefined;
      const own = columnOf[from] ?? 0;
      const other = columnOf[to] ?? 0;
      return lines[own < other ? own : own - 1];
    },
    paintLines(strokes) {
      const cut = { name: "cut", stroke: alarm, width: 3, dash: [10, 7] } as const;
      if (through) return strokes.line([upper.x, upper.y, lower.x, lower.y], cut);
      for (const x of lines) {
        strokes.line(
          [x, MARGIN, x, bottom - MARGIN],
          cuts.includes(x) ? cut : { stroke: border, width: 1 },
        );
      }
    },
  };
}

function movedTo(plate: PlacedPlate, { x, y }: Point): PlacedPlate {
  const at = { x: Math.round(x), y: Math.round(y) };
  return { ...plate, ...at, box: boxAround(plate, at, 1) };
}

function wallsAt(lines: readonly number[], { width, height }: Size): readonly Box[] {
  if (width / (lines.length + 1) < ROOMY_SIDE) return [];
  return lines.map((x) => ({ left: x - 1, top: 0, right: x + 1, bottom: height }));
}

/** Builds a caption from lines of text that begin at `top`, squeezed to at most `maxWidth`. */
function caption(
  texts: readonly TextLine[],
  top: Point,
  anchor: NonNullable<TextLook["anchor"]>,
  maxWidth: number,
): PlacedPlate {
  const widths = texts.map(([text, { size }]) => textWidth(text, size, true));
  const width = Math.ceil(Math.min(maxWidth, Math.max(...widths)));
  const height = texts.reduce((sum, [, { size }]) => sum + size * LINE_HEIGHT, 0);
  const offset = { start: -width / 2, middle: 0, end: width / 2 }[anchor];

  const plate: Omit<PlacedPlate, "box"> = {
    x: Math.round(top.x - offset),
    y: Math.round(top.y + height / 2),
    width,
    height,
    text: texts.map(([text]) => text).join(" "),
    key: JSON.stringify([texts, anchor, width]),
    paint(pen) {
      let y = -height / 2;
      for (const [text, look] of texts) {
        pen.text(text, offset, y + look.size * 0.95, { ...look, anchor, maxWidth: width });
        y += look.size * LINE_HEIGHT;
      }
    },
  };

  return { ...plate, box: boxAround(plate, plate, 1) };
}
