/**
 * Paints a small scene with the canvas's own calls. That is for moving nodes, where no pixel of the
 * last frame can be kept: the script only lists the shapes, and a GPU can do the rest.
 */
import { CIRCLE_LIMIT } from "#viewer/core/picture/layout/index.ts";
import { strokesOf } from "#viewer/core/picture/pen/pen.ts";
import { type Scene, packetSize } from "#viewer/core/picture/scene/index.ts";
import {
  NODE_STATUSES,
  PALETTES,
  timerColors,
  timerGaps,
} from "#viewer/core/picture/theme/index.ts";
import { canvasPen, measuredWidth } from "./canvas-pen.ts";
import { paintSceneLines } from "./draw-backdrop.ts";
import { isForemost } from "./draw-sprites.ts";
import { paintGlyph } from "./node-glyph.ts";
import { nodeLabelOf, paintLabel } from "./node-label.ts";
import { DETAIL, drawPacket, paintCross } from "./packet-glyph.ts";

/** Without a GPU, sprites are faster for more packets than this. */
const MOST_PACKETS = 50;

/** The buffers cost by the pixel. Without a GPU, they are faster below this pixel ratio. */
const LEAST_RATIO = 1.5;

/** Whether a scene in which the nodes move is cheaper to paint directly than through the buffers. */
export function paysToPaintDirectly({ nodes, packets, departures }: Scene, ratio: number): boolean {
  const isSmall = nodes.count <= CIRCLE_LIMIT && packets.count <= MOST_PACKETS;
  return ratio >= LEAST_RATIO && isSmall && departures.length === 0;
}

export function paintDirectly(
  context: CanvasRenderingContext2D,
  scene: Scene,
  ratio: number,
): void {
  const { nodes, packets, theme, greyed } = scene;
  const { width, height } = context.canvas;
  const palette = PALETTES[theme];
  const size = packetSize(nodes);
  const pen = canvasPen(context);

  // Like sprites, shapes stand on the middle of a pixel, so that nothing shifts when motion ends.
  const snap = (value: number): number => Math.round(value * ratio) + 0.5;
  const moveTo = (x = 0, y = 0): void => context.setTransform(ratio, 0, 0, ratio, snap(x), snap(y));

  const lookOf = (kind = 0, direction = 0) => ({
    kind: scene.lookOf(scene.kindName(kind)),
    direction,
    theme,
    size,
  });

  const paintNode = (i: number): void => {
    const status = NODE_STATUSES[nodes.status[i] ?? 0] ?? "unknown";
    const radius = Math.round(nodes.radii[i] ?? 0);
    moveTo(nodes.x[i], nodes.y[i]);
    paintGlyph(pen, { status, flags: nodes.flags[i] ?? 0, radius, palette, greyed });
  };

  context.resetTransform();
  pen.rect({ x: 0, y: 0, width, height }, palette.background);
  moveTo(0, 0);
  paintSceneLines(strokesOf(pen), scene);
  const { left, track } = timerColors(palette);
  context.setLineDash([]);
  context.lineCap = "butt";

  for (const timer of scene.paintedTimers ?? []) {
    moveTo(timer.x, timer.y);
    context.lineWidth = timer.width;
    strokeArc(context, timer.radius, [0, timer.share], left);
    strokeArc(context, timer.radius, [timer.share, 1], track);
    context.lineWidth = timer.width + 1;
    for (const gap of timerGaps(timer.doubt)) {
      strokeArc(context, timer.radius, gap, palette.background);
    }
  }

  for (const { x, y, kind, direction } of scene.crosses) {
    moveTo(x, y);
    drawPacket(context, lookOf(kind, direction), DETAIL.least);
    paintCross(pen, theme, size);
  }

  for (let i = 0; i < nodes.count; i++) if (!isForemost(scene, i)) paintNode(i);
  for (let i = 0; i < packets.count; i++) {
    moveTo(packets.x[i], packets.y[i]);
    drawPacket(context, lookOf(packets.kind[i], packets.direction[i]), DETAIL.full);
  }

  for (let i = 0; i < nodes.count; i++) if (isForemost(scene, i)) paintNode(i);
  for (const { x, y, paint } of [...(scene.failing?.stamps ?? []), ...scene.plates]) {
    moveTo(x, y);
    paint(pen);
  }

  for (const label of scene.labels) {
    moveTo(label.x, label.y);
    paintLabel(pen, nodeLabelOf(scene, label), measuredWidth);
  }
}

/** `from` and `to` are in turns, clockwise from the top. */
function strokeArc(
  context: CanvasRenderingContext2D,
  radius: number,
  [from, to]: readonly [number, number],
  color: string,
): void {
  context.strokeStyle = color;
  context.beginPath();
  context.arc(0, 0, radius, (from - 0.25) * 2 * Math.PI, (to - 0.25) * 2 * Math.PI);
  context.stroke();
}
