/** Paints a packet around (0, 0): the shape of its kind, hollow for a reply, and its tail. */
import type { Pen } from "#viewer/core/picture/pen/pen.ts";
import { paintVoteMark } from "#viewer/core/picture/pen/symbols.ts";
import { DIRECTIONS } from "#viewer/core/picture/scene/index.ts";
import {
  PALETTES,
  type ThemeName,
  crossPath,
  isPointed,
  kindStyle,
  packetPath,
  voteOfKind,
} from "#viewer/core/picture/theme/index.ts";
import { canvasPen } from "./canvas-pen.ts";

const FULL_CIRCLE = 2 * Math.PI;

/**
 * The levels of detail of a packet. `less` is for many packets, and `least` for many while the
 * layout or the camera moves.
 */
export const DETAIL = { least: 0, less: 1, full: 2 } as const;
export type PacketDetail = (typeof DETAIL)[keyof typeof DETAIL];
/**
 * The length of a packet's tail at each level of detail, as a multiple of half the packet's width.
 */
const TAILS = [0, 2, 4] as const;
/** Packets larger than this have no tail. They fly along an arrow, which shows their direction. */
const LARGEST_WITH_TAIL = 5.25;

function tailLength(size: number, detail: PacketDetail): number {
  return size > LARGEST_WITH_TAIL ? 0 : size * TAILS[detail];
}

/** The direction to draw a packet in. It is 0 for one that looks the same in all, to save images. */
export function drawnDirection(kind: string, size: number, direction: number): number {
  return size <= LARGEST_WITH_TAIL || isPointed(kindStyle(kind).shape) ? direction : 0;
}

/**
 * How far a packet with its tail extends from its centre. `size` is half the packet's width, in CSS
 * pixels.
 */
export function packetReach(size: number, detail: PacketDetail): number {
  return Math.max(size, tailLength(size, detail)) + size + 2;
}

/**
 * Paints a packet without its tail. With `hasBorder`, a filled packet gets an outline that sets it
 * off from what is below.
 */
export function paintPacket(pen: Pen, look: PacketLook, hasBorder: boolean): void {
  const { kind, direction, theme, size } = look;
  const vote = voteOfKind(kind);
  if (vote !== undefined) {
    return paintVoteMark(pen, vote, { x: 0, y: 0, scale: (size + 2) / 11 }, theme);
  }

  const { shape, hollow, color } = kindStyle(kind);
  const { background } = PALETTES[theme];
  const isLarge = size > LARGEST_WITH_TAIL;
  const inner = hollow && isLarge ? size * 0.8 : size;
  const angle = (direction / DIRECTIONS) * FULL_CIRCLE;
  const outline = packetPath(shape, shape === "square" ? snappedSquare(inner) : inner, angle);
  if (hollow) {
    const width = Math.min(2.5, size * 0.38);
    return pen.path(outline, { fill: background, stroke: color[theme], width, join: "round" });
  }

  if (hasBorder) {
    pen.path(outline, { stroke: background, width: isLarge ? size / 2 : 0.6, join: "round" });
  }

  pen.path(outline, { fill: color[theme] });
}

/**
 * How far the cross over a lost packet extends from its centre, as a multiple of half the packet's
 * width.
 */
export const CROSS = 1.6;

/** Crosses out a message that was lost. */
export function paintCross(pen: Pen, theme: ThemeName, size: number): void {
  pen.path(crossPath(size * CROSS), { stroke: PALETTES[theme].alarm, width: 2 });
}

/** Half the width of a speck, chosen to cover whole pixels. */
export const SPECK = 1.5;

/**
 * Paints a packet as a speck, a square of three pixels. That is for so many packets that only their
 * colours can be told apart.
 */
export function paintSpeck(pen: Pen, kind: string, theme: ThemeName): void {
  const { hollow, color } = kindStyle(kind);
  const square = (half: number) => ({ x: -half, y: -half, width: 2 * half, height: 2 * half });
  pen.rect(square(SPECK), color[theme]);
  if (hollow) pen.rect(square(SPECK / 3), PALETTES[theme].background);
}

interface PacketLook {
  readonly kind: string;
  readonly direction: number;
  readonly theme: ThemeName;
  /** Half the packet's width. */
  readonly size: number;
}

/**
 * Draws a packet with its tail. The tail is a gradient, so this needs a canvas instead of a `Pen`.
 */
export function drawPacket(
  context: CanvasRenderingContext2D,
  { kind, direction, theme, size }: PacketLook,
  detail: PacketDetail,
): void {
  const length = tailLength(size, detail);
  const angle = (direction / DIRECTIONS) * FULL_CIRCLE;
  if (length > 0) drawTail(context, kindStyle(kind).color[theme], size, length, angle);
  paintPacket(canvasPen(context), { kind, direction, theme, size }, detail === DETAIL.full);
}

/** Resizes the canvas to fit one packet, and draws the packet in its middle. */
export function drawPacketOn(
  canvas: HTMLCanvasElement,
  look: PacketLook & { readonly pixelRatio: number },
): void {
  const { size, pixelRatio } = look;
  const side = 2 * Math.ceil(packetReach(size, DETAIL.full) * pixelRatio);
  canvas.height = side;
  canvas.width = side;
  const context = canvas.getContext("2d");
  if (context === null) return;
  context.translate(canvas.width / 2, canvas.height / 2);
  context.scale(pixelRatio, pixelRatio);
  drawPacket(context, look, DETAIL.full);
}

function drawTail(
  context: CanvasRenderingContext2D,
  color: string,
  size: number,
  length: number,
  angle: number,
): void {
  const x = Math.cos(angle);
  const y = Math.sin(angle);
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

/** Adjusts a square packet's size so that its sides fall between pixels and look sharp. */
function snappedSquare(size: number): number {
  const share = 0.86;
  return Math.max(0.5, Math.round(size * share - 0.5) + 0.5) / share;
}
