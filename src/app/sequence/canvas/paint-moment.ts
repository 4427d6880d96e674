/** Paints the diagram's words, and the moment shown: its line, its time, and what flies then. */
import type { ArrowLabel, DiagramScene } from "../../../core/picture/diagram/index.ts";
import {
  type Palette,
  type ThemeName,
  kindStyle,
  packetPath,
} from "../../../core/picture/theme/index.ts";
import { FONT, across } from "./paint-ground.ts";

type Context = CanvasRenderingContext2D;

const FLAG = { width: 80, height: 20, corner: 4 };
/** The middle of the flag: its distance from the left edge, or above the plot. */
const FLAG_AT = { down: 42, across: 14 } as const;
const MESSAGE_PX = 5;

/** The labels of folded arrows. */
export function paintLabels(
  context: Context,
  labels: readonly ArrowLabel[],
  palette: Palette,
): void {
  context.font = `11px ${FONT}`;
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.lineJoin = "round";
  context.lineWidth = 3;
  context.strokeStyle = palette.background;
  context.fillStyle = palette.ink;
  for (const { x, y, text } of labels) context.strokeText(text, x, y);
  for (const { x, y, text } of labels) context.fillText(text, x, y);
}

/** What happens on the lanes: “goes down”, “no heartbeat for 2.8 s”. */
export function paintRemarks(context: Context, { remarks }: DiagramScene, palette: Palette): void {
  context.strokeStyle = palette.muted;
  context.lineWidth = 1;
  context.beginPath();
  for (const { x1, y1, x2, y2 } of remarks.silences) {
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
  }
  context.stroke();
  context.textBaseline = "middle";
  context.lineJoin = "round";
  context.lineWidth = 4;
  context.strokeStyle = palette.background;
  for (const { text, x, y, isLeft, status } of remarks.words) {
    const isRemark = status === undefined || status === "blind";
    context.font = `${isRemark ? 400 : 600} 12px ${FONT}`;
    context.textAlign = isLeft ? "right" : "left";
    context.fillStyle = isRemark ? palette.muted : palette.text[status];
    context.strokeText(text, x, y);
    context.fillText(text, x, y);
  }
}

/** Makes pale what comes after the moment shown. */
export function paintVeil(context: Context, scene: DiagramScene, palette: Palette): void {
  const { playhead, plot, orientation } = scene;
  if (playhead === undefined) return;
  const isAcross = orientation === "across";
  const end = isAcross ? plot.x + plot.width : plot.y + plot.height;
  const begin = Math.max(playhead.position, isAcross ? plot.x : plot.y);
  if (begin >= end) return;
  context.fillStyle = palette.background;
  context.globalAlpha = 0.6;
  if (isAcross) context.fillRect(begin, plot.y - 8, end - begin + 16, plot.height + 16);
  else context.fillRect(plot.x - 8, begin, plot.width + 16, end - begin + 16);
  context.globalAlpha = 1;
}

/** The line at the moment shown, with its time in a flag, and the messages in flight. */
export function paintMoment(
  context: Context,
  scene: DiagramScene,
  palette: Palette,
  theme: ThemeName,
): void {
  const { playhead, plot, orientation } = scene;
  if (playhead === undefined) return;
  const { position, label } = playhead;
  const isAcross = orientation === "across";
  const [low, room] = isAcross ? [plot.x, plot.width] : [plot.y, plot.height];
  if (position < low || position > low + room) return;
  context.strokeStyle = context.fillStyle = palette.ink;
  context.lineWidth = 2;
  context.beginPath();
  across(context, scene, position);
  context.stroke();
  const x = isAcross ? position : FLAG_AT.down;
  const y = isAcross ? plot.y - FLAG_AT.across : position;
  const { width, height, corner } = FLAG;
  context.beginPath();
  context.roundRect(x - width / 2, y - height / 2, width, height, corner);
  context.fill();
  context.font = `600 12px ${FONT}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.fillStyle = palette.background;
  context.fillText(label, x, y);
  for (const message of scene.inFlight) paintMessage(context, scene, message, palette, theme);
}

function paintMessage(
  context: Context,
  { kindName }: DiagramScene,
  { x, y, kind }: DiagramScene["inFlight"][number],
  palette: Palette,
  theme: ThemeName,
): void {
  const { shape, hollow, color } = kindStyle(kindName(kind));
  const outline = new Path2D(packetPath(shape, MESSAGE_PX));
  context.save();
  context.translate(x, y);
  context.fillStyle = hollow ? palette.background : color[theme];
  context.strokeStyle = color[theme];
  context.lineWidth = 1.5;
  // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas is no array
  context.fill(outline);
  context.stroke(outline);
  context.restore();
}
