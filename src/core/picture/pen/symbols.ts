/** Paints the small symbols that stand beside a text: a node's status, and a kind of message. */
import type { Point } from "../../base/index.ts";
import type { NodeStatus } from "../../stream/cluster/index.ts";
import { PALETTES, STATUS_STYLES, type ThemeName, kindStyle, packetPath } from "../theme/index.ts";
import { type Pen, paintPart } from "./pen.ts";

/** At scale 1 the icon fills a box of 20 pixels. */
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

/** `size` is about half the symbol's width; `width` is that of its outline. */
export function paintKindSymbol(
  pen: Pen,
  kind: string,
  { x, y, size, width }: Point & { readonly size: number; readonly width: number },
  theme: ThemeName,
): void {
  const { shape, hollow, color } = kindStyle(kind);
  const stroke = color[theme];
  const fill = hollow ? PALETTES[theme].background : stroke;
  pen.group({ x, y }, () => pen.path(packetPath(shape, size), { fill, stroke, width }));
}
