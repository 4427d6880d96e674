/** Draws a node: the shape of its status, the ring around a selected one, and its badges. */
import { NODE_FLAG } from "../../../core/picture/scene/index.ts";
import {
  type Palette,
  STATUS_STYLES,
  type ShapePart,
  hinderedRing,
  shapeStroke,
} from "../../../core/picture/theme/index.ts";
import type { NodeStatus } from "../../../core/stream/cluster/index.ts";
import type { DrawSprite } from "./sprite.ts";

type Context = CanvasRenderingContext2D;

export interface NodeGlyph {
  readonly status: NodeStatus;
  /** Bits of NODE_FLAG. */
  readonly flags: number;
  /** In CSS pixels. */
  readonly radius: number;
  readonly palette: Palette;
  /** The picture is out of date: it is drawn in grey. */
  readonly greyed: boolean;
}

/** Below this radius there is no room for badges. */
const BADGE_RADIUS = 8;

/** The distance from the middle to the outermost ring. */
export function glyphReach(radius: number): number {
  return radius * 1.3 + 8;
}

export function drawGlyph({ status, flags, radius, palette, greyed }: NodeGlyph): DrawSprite {
  return (context) => {
    const isGrey = greyed || (flags & NODE_FLAG.stale) !== 0;
    const color = palette.status[isGrey ? "inactive" : status];
    const isHovered = (flags & NODE_FLAG.hovered) !== 0;
    const ringWidth = (flags & NODE_FLAG.selected) !== 0 ? 2 : Number(isHovered);
    context.lineJoin = "round";
    const { reach, shape } = STATUS_STYLES[status];
    if (ringWidth > 0) drawRing(context, radius * reach, ringWidth, palette);
    if ((flags & NODE_FLAG.hindered) !== 0)
      drawPart(
        context,
        hinderedRing(radius * reach),
        radius,
        isGrey ? color : palette.alarm,
        palette,
      );
    const stroke = shapeStroke(radius);
    for (const part of shape(radius, stroke)) {
      drawPart(context, part, radius, color, palette);
    }
    if (radius < BADGE_RADIUS) return;
    const ink = status === "leader" ? palette.background : color;
    if ((flags & NODE_FLAG.current) !== 0) {
      // The middle of these two is taken.
      const isAside = status === "inactive" || status === "unknown";
      drawEye(context, radius, ink, isAside ? radius * 0.42 : 0);
    }
    if ((flags & NODE_FLAG.pinned) !== 0) drawPin(context, radius, ink);
  };
}

function drawPart(
  context: Context,
  { d, letter, fill, stroke, dash, isRound = false }: ShapePart,
  radius: number,
  color: string,
  { surface, background }: Palette,
): void {
  // Palette colours have six hexadecimal digits: two more make them thin.
  const fills = { color, tint: `${color}33`, surface, background };
  if (fill !== undefined) context.fillStyle = fills[fill];
  if (letter !== undefined) {
    context.font = `600 ${Math.round(radius)}px system-ui, sans-serif`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.fillText(letter, 0, radius * 0.06);
  }
  const path = d === undefined ? undefined : new Path2D(d);
  if (path === undefined) return;
  if (fill !== undefined) context.fill(path);
  if (stroke === undefined) return;
  context.strokeStyle = color;
  context.lineWidth = stroke;
  context.lineCap = isRound ? "round" : "butt";
  context.setLineDash([...(dash ?? [])]);
  context.stroke(path);
  context.setLineDash([]);
}

function circle(context: Context, radius: number): void {
  context.beginPath();
  context.arc(0, 0, Math.max(0.5, radius), 0, 2 * Math.PI);
}

function disc(context: Context, radius: number, color: string): void {
  circle(context, radius);
  context.fillStyle = color;
  context.fill();
}

function drawRing(context: Context, reach: number, width: number, palette: Palette): void {
  context.strokeStyle = width > 1 ? palette.selection : palette.muted;
  context.lineWidth = width;
  circle(context, reach + 4);
  context.stroke();
}

/** An eye inside the node that exports: its view is what the page shows. */
function drawEye(context: Context, radius: number, ink: string, aside: number): void {
  const size = radius * (aside === 0 ? 0.36 : 0.26);
  context.save();
  context.translate(aside, aside);
  context.beginPath();
  context.moveTo(-size, 0);
  context.quadraticCurveTo(0, -size * 1.2, size, 0);
  context.quadraticCurveTo(0, size * 1.2, -size, 0);
  context.strokeStyle = ink;
  context.lineWidth = Math.max(1, radius * 0.05);
  context.stroke();
  disc(context, size * 0.3, ink);
  context.restore();
}

function drawPin(context: Context, radius: number, ink: string): void {
  const size = radius * 0.11;
  context.save();
  context.translate(0, -radius * 0.62);
  disc(context, size, ink);
  context.beginPath();
  context.moveTo(0, 0);
  context.lineTo(0, size * 2.4);
  context.strokeStyle = ink;
  context.lineWidth = Math.max(1, radius * 0.05);
  context.stroke();
  context.restore();
}
