/** Draws a packet as it is in the picture, on a canvas of its own. */
import { PALETTES, type ThemeName, kindStyle } from "../../../core/picture/theme/index.ts";
import { DETAIL, drawPacket, packetReach } from "./packet-glyph.ts";

export interface PacketLook {
  readonly kind: string;
  readonly direction: number;
  readonly theme: ThemeName;
  /** Half its width. */
  readonly size: number;
  readonly pixelRatio: number;
}

/** The packet is in the middle of the canvas, which gets the size that it needs. */
export function drawPacketOn(canvas: HTMLCanvasElement, look: PacketLook): void {
  const { kind, direction, theme, size, pixelRatio } = look;
  canvas.width = canvas.height = 2 * Math.ceil(packetReach(size, DETAIL.full) * pixelRatio);
  const context = canvas.getContext("2d");
  if (context === null) return;
  context.translate(canvas.width / 2, canvas.height / 2);
  context.scale(pixelRatio, pixelRatio);
  const style = kindStyle(kind);
  const { background } = PALETTES[theme];
  drawPacket(style, style.color[theme], background, size, DETAIL.full, direction)(context);
}
