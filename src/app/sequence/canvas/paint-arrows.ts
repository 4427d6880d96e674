/** Paints arrows on a canvas: a few in detail, many as hairlines, which are ten times as fast. */
import {
  ARROW_FLAG,
  REPLY_DASH,
  type Arrows,
  type DiagramOrientation,
  outcomeStrokes,
  loopCurve,
  footRing,
  arrowShape,
} from "../../../core/picture/diagram/index.ts";
import type { Palette } from "../../../core/picture/theme/index.ts";
import type { KindPens } from "./kind-pens.ts";

type Context = CanvasRenderingContext2D;

export interface ArrowStyle {
  readonly pens: KindPens;
  readonly kindName: (kind: number) => string;
  readonly palette: Palette;
  readonly orientation: DiagramOrientation;
  /** Device pixels for each CSS pixel. */
  readonly ratio: number;
}

/** With more arrows than this on a strip all are hairlines. */
export const DETAILED = 250;
const WIDTH = 1.3;
const FOLD_WIDTH = 3;

export function paintArrows(context: Context, arrows: Arrows, style: ArrowStyle): void {
  const isDetailed = arrows.count <= DETAILED;
  context.lineCap = "butt";
  context.lineJoin = "miter";
  for (const group of groupsOf(arrows, style)) {
    context.strokeStyle = group.color;
    context.fillStyle = group.color;
    if (isDetailed) paintDetailed(context, arrows, group, style);
    else paintPlain(context, arrows, group, style);
  }
  paintOutcomes(context, arrows, style);
}

/** Draws the selected arrow with a border. */
export function paintSelected(
  context: Context,
  arrows: Arrows,
  n: number,
  style: ArrowStyle,
): void {
  const { color, isReply } = style.pens.of(style.kindName(arrows.kind[n] ?? 0));
  const group: ArrowGroup = { color, isReply, isFold: true, members: [n] };
  context.save();
  context.lineCap = "round";
  context.strokeStyle = style.palette.selection;
  context.lineWidth = FOLD_WIDTH + 4;
  context.beginPath();
  trace(context, arrows, n, style.orientation);
  context.stroke();
  context.lineCap = "butt";
  context.strokeStyle = color;
  context.fillStyle = color;
  paintDetailed(context, arrows, group, style);
  paintOutcomes(context, { ...arrows, count: n + 1 }, style, n);
  context.restore();
}

interface ArrowGroup {
  readonly color: string;
  readonly isReply: boolean;
  readonly isFold: boolean;
  readonly members: number[];
}

/** Groups arrows by colour: one path for each is much faster than one for each arrow. */
function groupsOf(arrows: Arrows, { pens, kindName }: ArrowStyle): Iterable<ArrowGroup> {
  const groups = new Map<string, ArrowGroup>();
  for (let n = 0; n < arrows.count; n++) {
    const { color, isReply } = pens.of(kindName(arrows.kind[n] ?? 0));
    const isFold = ((arrows.flags[n] ?? 0) & ARROW_FLAG.fold) !== 0;
    const key = `${color}${isReply ? "r" : ""}${isFold ? "f" : ""}`;
    let group = groups.get(key);
    if (group === undefined) {
      group = { color, isReply, isFold, members: [] };
      groups.set(key, group);
    }
    group.members.push(n);
  }
  return groups.values();
}

function paintDetailed(
  context: Context,
  arrows: Arrows,
  group: ArrowGroup,
  style: ArrowStyle,
): void {
  const { palette } = style;
  context.lineWidth = group.isFold ? FOLD_WIDTH : WIDTH;
  context.beginPath();
  for (const n of group.members) trace(context, arrows, n, style.orientation);
  context.setLineDash(group.isReply ? REPLY_DASH : []);
  context.stroke();
  context.setLineDash([]);
  context.lineWidth = WIDTH;
  context.beginPath();
  for (const n of group.members) {
    const flags = arrows.flags[n] ?? 0;
    if ((flags & (ARROW_FLAG.self | ARROW_FLAG.dropped)) !== 0) continue;
    const [tipX, tipY, aX, aY, bX, bY] = arrowShape(arrows, n).head;
    context.moveTo(tipX, tipY);
    context.lineTo(aX, aY);
    context.lineTo(bX, bY);
    context.closePath();
  }
  context.fill();
  context.stroke();
  context.fillStyle = palette.background;
  context.beginPath();
  for (const n of group.members) {
    const flags = arrows.flags[n] ?? 0;
    if ((flags & ARROW_FLAG.noLatency) === 0 || (flags & ARROW_FLAG.self) !== 0) continue;
    const { x, y, radius } = footRing(arrowShape(arrows, n));
    context.moveTo(x + radius, y);
    context.arc(x, y, radius, 0, 2 * Math.PI);
  }
  context.fill();
  context.stroke();
}

/** The shaft, or the loop. */
function trace(context: Context, arrows: Arrows, n: number, orientation: DiagramOrientation): void {
  context.moveTo(arrows.x1[n] ?? 0, arrows.y1[n] ?? 0);
  if (((arrows.flags[n] ?? 0) & ARROW_FLAG.self) !== 0) {
    context.bezierCurveTo(...loopCurve(arrows, n, orientation));
    return;
  }
  const { x2, y2 } = arrowShape(arrows, n);
  context.lineTo(x2, y2);
}

/** Draws hairlines with a square as the head; a larger one for folds. */
function paintPlain(context: Context, arrows: Arrows, group: ArrowGroup, style: ArrowStyle): void {
  const { ratio } = style;
  const hair = 1 / ratio;
  context.lineWidth = hair;
  context.beginPath();
  for (const n of group.members) {
    const [x1, y1] = [arrows.x1[n] ?? 0, arrows.y1[n] ?? 0];
    const [x2, y2] = [arrows.x2[n] ?? 0, arrows.y2[n] ?? 0];
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
  }
  context.stroke();
  const size = group.isFold ? 5 : 3;
  for (const n of group.members) {
    if (((arrows.flags[n] ?? 0) & (ARROW_FLAG.dropped | ARROW_FLAG.self)) !== 0) continue;
    const [x, y] = [arrows.x2[n] ?? 0, arrows.y2[n] ?? 0];
    context.fillRect(x - size / 2, y - size / 2, size, size);
  }
}

/** Marks dropped and refused messages, on top of all arrows. */
function paintOutcomes(context: Context, arrows: Arrows, style: ArrowStyle, from = 0): void {
  context.strokeStyle = style.palette.alarm;
  context.lineWidth = 2;
  context.beginPath();
  for (let n = from; n < arrows.count; n++) {
    const flags = arrows.flags[n] ?? 0;
    if ((flags & (ARROW_FLAG.dropped | ARROW_FLAG.refused)) === 0) continue;
    for (const [x1, y1, x2, y2] of outcomeStrokes(arrowShape(arrows, n), flags)) {
      context.moveTo(x1, y1);
      context.lineTo(x2, y2);
    }
  }
  context.stroke();
}
