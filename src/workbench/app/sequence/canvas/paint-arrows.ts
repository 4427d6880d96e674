/** Paints arrows: a few in detail, many as hairlines, which are ten times as fast. */
import {
  ARROW_FLAG,
  REPLY_DASH,
  type Arrows,
  type SequenceOrientation,
  outcomeStrokes,
  loopCurve,
  noLatencyRing,
  arrowShape,
} from "#workbench/core/picture/sequence/index.ts";
import { type Pen, type Tracer, traceLine } from "#viewer/core/picture/pen/pen.ts";
import {
  type LookOf,
  PALETTES,
  type ThemeName,
  kindStyle,
} from "#viewer/core/picture/theme/index.ts";
import { canvasPen } from "#viewer/app/paint/index.ts";

export interface ArrowStyle {
  readonly theme: ThemeName;
  readonly kindName: (kind: number) => string;
  readonly lookOf: LookOf;
  readonly orientation: SequenceOrientation;
}

/** With more arrows than this on a strip, all are hairlines. */
const DETAILED = 250;
const WIDTH = 1.3;
const BUNDLE_WIDTH = 3;

/** Paints all arrows of a strip. `ratio`: device pixels per CSS pixel. */
export function paintArrows(
  context: CanvasRenderingContext2D,
  arrows: Arrows,
  style: ArrowStyle,
  ratio: number,
): void {
  const pen = canvasPen(context);
  for (const group of groupsOf(arrows, style)) {
    if (arrows.count <= DETAILED) {
      paintDetailed(pen, arrows, group, style);
    } else {
      paintHairlines(context, arrows, group, ratio);
    }
  }
  paintOutcomes(pen, arrows, 0, arrows.count, style);
}

export function paintArrow(pen: Pen, arrows: Arrows, n: number, style: ArrowStyle): void {
  paintDetailed(pen, arrows, groupOf(arrows, n, style), style);
  paintOutcomes(pen, arrows, n, n + 1, style);
}

/** Paints the selected arrow bold, with a border. */
export function paintSelected(pen: Pen, arrows: Arrows, n: number, style: ArrowStyle): void {
  const border = { stroke: PALETTES[style.theme].selection, width: BUNDLE_WIDTH + 4 };
  pen.path((path) => traceShaft(path, arrows, n, style.orientation), { ...border, cap: "round" });
  paintDetailed(pen, arrows, { ...groupOf(arrows, n, style), isBold: true }, style);
  paintOutcomes(pen, arrows, n, n + 1, style);
}

/** Arrows that look alike. One path for all of them is much faster than one for each. */
interface ArrowGroup {
  readonly color: string;
  readonly isReply: boolean;
  readonly isBold: boolean;
  readonly members: number[];
}

/** Creates a group with the look of arrow `n`, and that arrow as its only member. */
function groupOf(arrows: Arrows, n: number, { theme, kindName, lookOf }: ArrowStyle): ArrowGroup {
  const { color, hollow } = kindStyle(lookOf(kindName(arrows.kind[n] ?? 0)));
  const isBold = has(arrows, n, ARROW_FLAG.bundle);
  return { color: color[theme], isReply: hollow, isBold, members: [n] };
}

function groupsOf(arrows: Arrows, style: ArrowStyle): Iterable<ArrowGroup> {
  const groups = new Map<number, ArrowGroup>();
  for (let n = 0; n < arrows.count; n++) {
    const key = (arrows.kind[n] ?? 0) * 2 + Number(has(arrows, n, ARROW_FLAG.bundle));
    const group = groups.get(key);
    if (group === undefined) {
      groups.set(key, groupOf(arrows, n, style));
    } else {
      group.members.push(n);
    }
  }

  return groups.values();
}

function has(arrows: Arrows, n: number, anyOfFlags: number): boolean {
  return ((arrows.flags[n] ?? 0) & anyOfFlags) !== 0;
}

function paintDetailed(pen: Pen, arrows: Arrows, group: ArrowGroup, style: ArrowStyle): void {
  const { color, members } = group;
  const shafts = (path: Tracer): void => {
    for (const n of members) traceShaft(path, arrows, n, style.orientation);
  };

  const heads = (path: Tracer): void => {
    for (const n of members) {
      if (has(arrows, n, ARROW_FLAG.self | ARROW_FLAG.lost)) continue;
      const [tipX, tipY, aX, aY, bX, bY] = arrowShape(arrows, n).head;
      traceLine(path, tipX, tipY, aX, aY);
      path.lineTo(bX, bY);
      path.close();
    }
  };

  const rings = (path: Tracer): void => {
    for (const n of members) {
      if (!has(arrows, n, ARROW_FLAG.noLatency) || has(arrows, n, ARROW_FLAG.self)) continue;
      const { x, y, radius } = noLatencyRing(arrowShape(arrows, n));
      path.circle(x, y, radius);
    }
  };

  const dash = group.isReply ? REPLY_DASH : undefined;
  pen.path(shafts, { stroke: color, width: group.isBold ? BUNDLE_WIDTH : WIDTH, dash });
  pen.path(heads, { fill: color, stroke: color, width: WIDTH });
  pen.path(rings, { fill: PALETTES[style.theme].background, stroke: color, width: WIDTH });
}

/** Adds the arrow's line to the path, or a loop if a node sent the message to itself. */
function traceShaft(
  path: Tracer,
  arrows: Arrows,
  n: number,
  orientation: SequenceOrientation,
): void {
  path.moveTo(arrows.x1[n] ?? 0, arrows.y1[n] ?? 0);
  if (has(arrows, n, ARROW_FLAG.self)) {
    path.curveTo(...loopCurve(arrows, n, orientation));
    return;
  }
  const { x2, y2 } = arrowShape(arrows, n);
  path.lineTo(x2, y2);
}

/**
 * Paints arrows as thin lines with square heads, which are larger if an arrow stands for several
 * messages. This is the canvas's fast path; SVG files always get detailed arrows.
 */
function paintHairlines(
  context: CanvasRenderingContext2D,
  arrows: Arrows,
  { color, isBold, members }: ArrowGroup,
  ratio: number,
): void {
  context.fillStyle = color;
  context.strokeStyle = color;
  context.lineWidth = 1 / ratio;
  context.beginPath();

  for (const n of members) {
    context.moveTo(arrows.x1[n] ?? 0, arrows.y1[n] ?? 0);
    context.lineTo(arrows.x2[n] ?? 0, arrows.y2[n] ?? 0);
  }

  context.stroke();
  const size = isBold ? 5 : 3;
  for (const n of members) {
    if (has(arrows, n, ARROW_FLAG.lost | ARROW_FLAG.self)) continue;
    context.fillRect((arrows.x2[n] ?? 0) - size / 2, (arrows.y2[n] ?? 0) - size / 2, size, size);
  }
}

/** Marks the lost and refused messages among the arrows from index `from` to `to` (exclusive). */
function paintOutcomes(
  pen: Pen,
  arrows: Arrows,
  from: number,
  to: number,
  style: ArrowStyle,
): void {
  const trace = (path: Tracer): void => {
    for (let n = from; n < to; n++) {
      if (!has(arrows, n, ARROW_FLAG.lost | ARROW_FLAG.refused)) continue;
      const strokes = outcomeStrokes(arrowShape(arrows, n), arrows.flags[n] ?? 0);
      for (const stroke of strokes) traceLine(path, ...stroke);
    }
  };
  pen.path(trace, { stroke: PALETTES[style.theme].alarm, width: 2 });
}
