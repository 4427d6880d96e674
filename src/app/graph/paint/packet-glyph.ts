/** Draws a packet: the shape of its kind, hollow for a reply, and a short tail. */
import {
  type KindStyle,
  type PacketShape,
  crossPath,
  packetPath,
} from "../../../core/picture/theme/index.ts";
import { DIRECTIONS } from "../../../core/picture/scene/index.ts";
import type { DrawSprite } from "./sprite.ts";

const FULL_CIRCLE = 2 * Math.PI;

/** `less` for many packets, `least` while everything moves. */
export const DETAIL = { least: 0, less: 1, full: 2 } as const;
export type PacketDetail = (typeof DETAIL)[keyof typeof DETAIL];
/** The length of the tail by detail, in halves of the packet's width. */
const TAILS = [0, 2, 4] as const;

/** `size` is half the packet's width, in CSS pixels. */
export function packetReach(size: number, detail: PacketDetail): number {
  return size * (Math.max(1, TAILS[detail]) + 1) + 2;
}

export function drawPacket(
  style: KindStyle,
  color: string,
  background: string,
  size: number,
  detail: PacketDetail,
  direction: number,
): DrawSprite {
  return (context) => {
    const length = size * TAILS[detail];
    if (length > 0) drawTail(context, color, size, length, (direction / DIRECTIONS) * FULL_CIRCLE);
    const outline = outlineOf(style.shape, size);
    context.lineJoin = "round";
    context.fillStyle = style.hollow ? background : color;
    context.fill(outline);
    // Among many packets there is no border.
    if (!style.hollow && detail < DETAIL.full) return;
    context.strokeStyle = style.hollow ? color : background;
    context.lineWidth = style.hollow ? Math.max(1.2, size * 0.38) : 0.6;
    context.stroke(outline);
  };
}

/** Crosses out a message that was lost. */
export function drawCross(size: number, color: string): DrawSprite {
  return (context) => {
    context.strokeStyle = color;
    context.lineWidth = 2;
    context.stroke(new Path2D(crossPath(size * CROSS)));
  };
}

export const CROSS = 1.6;

/** A square of three pixels, for so many packets that only colours can be told apart. */
export function drawSpeck(style: KindStyle, color: string, background: string): DrawSprite {
  return (context) => {
    context.fillStyle = color;
    context.fillRect(-SPECK, -SPECK, 2 * SPECK, 2 * SPECK);
    if (!style.hollow) return;
    context.fillStyle = background;
    context.fillRect(-SPECK / 3, -SPECK / 3, (2 * SPECK) / 3, (2 * SPECK) / 3);
  };
}

/** Half its width; it covers whole pixels. */
export const SPECK = 1.5;

function drawTail(
  context: CanvasRenderingContext2D,
  color: string,
  size: number,
  length: number,
  angle: number,
): void {
  const [x, y] = [Math.cos(angle), Math.sin(angle)];
  const half = size * 0.62;
  const fade = context.createLinearGradient(0, 0, -x * length, -y * length);
  fade.addColorStop(0, color);
  fade.addColorStop(1, "rgb(0 0 0 / 0)");
  context.globalAlpha = 0.7;
  context.fillStyle = fade;
  context.beginPath();
  context.moveTo(-y * half, x * half);
  context.lineTo(-x * length, -y * length);
  context.lineTo(y * half, -x * half);
  context.closePath();
  context.fill();
  context.globalAlpha = 1;
}

function outlineOf(shape: PacketShape, size: number): Path2D {
  return new Path2D(packetPath(shape, shape === "square" ? snappedSquare(size) : size));
}

/** The nearest size whose sides fall between pixels, so that none is half covered. */
function snappedSquare(size: number): number {
  const share = 0.86;
  return Math.max(0.5, Math.round(size * share - 0.5) + 0.5) / share;
}
