/** Paints what the log and the ballot table have in common in an image: the pane, and its rows. */
import type { Point, Size } from "#viewer/core/base/index.ts";
import type { Pen, TextFont, TextLook } from "#viewer/core/picture/pen/pen.ts";
import { paintStatusIcon } from "#viewer/core/picture/pen/icons.ts";
import { textWidth } from "#viewer/core/picture/scene/index.ts";
import { PALETTES, type Palette, type ThemeName } from "#viewer/core/picture/theme/index.ts";
import type { RowMember } from "../replicated-log/log-picture.ts";

export const PANE_WIDTH = 520;
export const LEFT = 16;
export const RIGHT = PANE_WIDTH - 24;
export const TITLE_Y = 28;
export const TOP = 76;
/** The headings stand this far above the first row. */
export const HEADING_RISE = 16;
/** The height reserved for the words below the rows, in pixels. */
export const FOOT = 90;
export const GAP = 10;
/** The least height of a cell that has two lines. */
export const TWO_LINES = 34;
export const DASH = [6, 4];
const BOLD = { size: 16, weight: 600 };

export type Box = Point & Size;

export class PanePainter {
  readonly pen: Pen;
  readonly theme: ThemeName;
  readonly colors: Palette;

  constructor(pen: Pen, theme: ThemeName) {
    this.pen = pen;
    this.theme = theme;
    this.colors = PALETTES[theme];
  }

  /** Puts the pane to the right of the graph. `name` is its class in an SVG file. */
  frame(graph: Size, name: string, title: string, paint: () => void): void {
    const { background, ink } = this.colors;
    this.pen.group({ x: graph.width, y: 0, name }, () => {
      this.pen.rect({ x: 0, y: 0, width: PANE_WIDTH, height: graph.height }, background);
      this.write(title, LEFT, TITLE_Y, { ...BOLD, color: ink });
      paint();
    });
  }

  write(words: string, x: number, y: number, look: Partial<TextLook> = {}): void {
    this.pen.text(words, x, y, { size: 14, color: this.colors.muted, isCentered: true, ...look });
  }

  /** Writes a column's heading above its first cell. */
  heading(words: string, { x, y, width }: Box, look: Partial<TextLook> = {}): void {
    const size = Math.min(14, (1.65 * width) / words.length);
    this.write(words, x + width / 2, y - HEADING_RISE, { anchor: "middle", size, ...look });
  }

  /** Paints the member before the cells of its row, and the cut above it. */
  member({ isAfterCut, status, name }: RowMember, row: Box): void {
    const { alarm, ink } = this.colors;
    if (isAfterCut) {
      const cut = `M${LEFT} ${row.y - GAP / 2}H${RIGHT}`;
      this.pen.path(cut, { stroke: alarm, width: 3, dash: DASH });
    }

    const middle = row.y + row.height / 2;
    paintStatusIcon(this.pen, status, { x: LEFT + 10, y: middle, scale: 1 }, this.theme);
    this.write(name, LEFT + 28, middle, { ...BOLD, color: ink });
  }
}

/** The room for the cells of the first row, if the last row must end above `bottom`. */
export function firstRow(rows: readonly RowMember[], bottom: number): Record<keyof Box, number> {
  const x = LEFT + 44 + Math.max(50, ...rows.map(({ name }) => textWidth(name, BOLD.size, true)));
  const pitch = Math.min(58, (bottom - TOP) / rows.length);
  return { x, y: TOP, width: RIGHT - x, height: pitch - GAP };
}

export function cellBox(row: Box, column: number, columns: number): Box {
  const pitch = (row.width + GAP) / columns;
  return { ...row, x: row.x + column * pitch, width: pitch - GAP };
}

export function cutToWidth(words: string, { size, weight }: TextFont, width: number): string {
  const fits = (cut: string): boolean => textWidth(cut, size, weight === BOLD.weight) <= width;
  if (fits(words)) return words;
  const letters = Array.from(words);
  while (letters.length > 1 && !fits(`${letters.join("")}…`)) letters.pop();
  return `${letters.join("")}…`;
}

/** The SVG path of a rounded rectangle that lies `inset` pixels inside the box. */
export function outline({ x, y, width, height }: Box, inset: number): string {
  const across = width - 2 * inset - 8;
  const down = height - 2 * inset - 8;
  return `M${x + inset + 4} ${y + inset}h${across}q4 0 4 4v${down}q0 4 -4 4h${-across}q-4 0 -4 -4v${-down}q0 -4 4 -4z`;
}
