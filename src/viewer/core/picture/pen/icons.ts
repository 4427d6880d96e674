/** Paints the icons beside a text in the sequence and in captions: a node's status, a kind of message. */
import type { Point } from "../../base/index.ts";
import type { NodeStatus } from "../../cluster/index.ts";
import {
  PALETTES,
  STATUS_STYLES,
  type ThemeName,
  kindStyle,
  packetPath,
  voteOfKind,
} from "../theme/index.ts";
import { type Pen, paintPart } from "./pen.ts";
import { paintVoteMark } from "./symbols.ts";

/** Paints the icon of a node's status. At scale 1 it fills a box of 20 pixels. */
export function paintStatusIcon(
  pen: Pen,
  status: NodeStatus,
  place: Point & { readonly scale: number },
  theme: ThemeName,
): void {
  const palette = PALETTES[theme];
  pen.group(place, () => {
    for (const part of STATUS_STYLES[status].icon) {
      paintPart(pen, part, palette.status[status], palette);
    }
  });
}

/**
 * Paints the symbol of a kind of message. `size` is about half the symbol's width, and `width` is
 * that of its outline.
 */
export function paintKindSymbol(
  pen: Pen,
  kind: string,
  { x, y, size, width }: Point & { readonly size: number; readonly width: number },
  theme: ThemeName,
): void {
  const vote = voteOfKind(kind);
  if (vote !== undefined) return paintVoteMark(pen, vote, { x, y, scale: size / 8 }, theme);
  const { shape, hollow, color } = kindStyle(kind);
  const stroke = color[theme];
  const fill = hollow ? PALETTES[theme].background : stroke;
  pen.group({ x, y }, () => pen.path(packetPath(shape, size), { fill, stroke, width }));
}
