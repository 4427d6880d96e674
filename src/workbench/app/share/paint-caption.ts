/**
 * Lays out and paints the caption below a shared image: title, state, time and source, and legend.
 * The layout is always `CAPTION_WIDTH` wide, and is scaled to the image when painted.
 */
import { type Point, type Size, displayText } from "#viewer/core/base/index.ts";
import type { Pen } from "#viewer/core/picture/pen/pen.ts";
import { paintKindSymbol, paintStatusIcon } from "#viewer/core/picture/pen/icons.ts";
import { paintRing, paintVoteMark } from "#viewer/core/picture/pen/symbols.ts";
import {
  COPY_SIGN,
  PALETTES,
  RING_SIGN,
  type ThemeName,
} from "#viewer/core/picture/theme/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { textWidth } from "#viewer/core/picture/scene/index.ts";
import { type LegendEntry, SIGNS } from "../graph/legend/legend-entries.ts";
import { paintEye } from "#viewer/app/paint/index.ts";
import { wrapText } from "./wrap-text.ts";

type Entry =
  | LegendEntry
  | { readonly type: "role"; readonly role: NodeStatus; readonly text: string };

export interface ImageCaption {
  readonly title: string;
  /** The time and the source, such as “14:31:49 UTC · pfsd-1”. */
  readonly details: string;
  /** The cluster's state, such as “node-4 leads”. A video adds the latest change. */
  readonly state?: string;
  readonly legend: readonly Entry[];
  /**
   * Set for a video. State and legend then have a fixed number of lines, so that all frames have
   * the same height.
   */
  readonly isFilm?: true;
}

interface CaptionText extends Point {
  readonly text: string;
  readonly style: keyof typeof STYLES;
}

/** A symbol of the legend. Its position is the middle of its left edge. */
type CaptionSymbol = Point & Entry;

interface CaptionLayout {
  readonly height: number;
  readonly texts: readonly CaptionText[];
  readonly symbols: readonly CaptionSymbol[];
}

export const CAPTION_WIDTH = 1_120;
const STYLES = {
  title: { size: 20, line: 27, weight: 600, color: "ink" },
  state: { size: 18, line: 25, weight: 400, color: "ink" },
  note: { size: 14, line: 25, weight: 400, color: "muted" },
} as const;
const MARGIN = 24;
const TEXT_WIDTH = CAPTION_WIDTH - 2 * MARGIN;
const SYMBOL = 18;
const GAP = { symbol: 7, entry: 16 };
const TEXT_LENGTH = 600;

export function captionLayout({
  title,
  details,
  state = "",
  legend,
  isFilm,
}: ImageCaption): CaptionLayout {
  const texts: CaptionText[] = [];
  const symbols: CaptionSymbol[] = [];
  let x = MARGIN;
  let y = 4;

  const write = (whole: string, style: CaptionText["style"], mostLines: number): number => {
    const font = { size: STYLES[style].size, isBold: style === "title" };
    const lines = wrapText(displayText(whole, TEXT_LENGTH), font, TEXT_WIDTH, mostLines);
    for (const text of lines) {
      y += STYLES[style].line;
      texts.push({ x, y, text, style });
    }
    return mostLines - lines.length;
  };

  write(title, "title", 3);
  const spareLines = write(state, "state", isFilm ? 2 : 5);
  if (isFilm) y += spareLines * STYLES.state.line;
  write(details, "note", isFilm ? 1 : 2);
  const { size, line } = STYLES.note;
  if (isFilm || legend.length > 0) y += line;

  for (const entry of legend) {
    const indent = indentOf(entry);
    const width = indent + textWidth(entry.text, size);
    if (x + width > MARGIN + TEXT_WIDTH) {
      if (isFilm) break;
      x = MARGIN;
      y += line;
    }

    symbols.push({ ...entry, x, y: y - size / 3 });
    texts.push({ x: x + indent, y, text: entry.text, style: "note" });
    x += width + GAP.entry;
  }

  return { height: y + 16, texts, symbols };
}

/** The room that an entry's symbol takes before its text. */
function indentOf(entry: Entry): number {
  if (entry.type === "note") return 0;
  return (entry.type === "sign" ? SIGNS[entry.sign].width : SYMBOL) + GAP.symbol;
}

/** The caption's height below an image of that width, in the image's units. */
export function captionHeight({ height }: CaptionLayout, imageWidth: number): number {
  return (height * imageWidth) / CAPTION_WIDTH;
}

export function paintCaption(pen: Pen, layout: CaptionLayout, image: Size, theme: ThemeName): void {
  const palette = PALETTES[theme];
  const area = { x: 0, y: 0, width: CAPTION_WIDTH };

  pen.group({ name: "caption", y: image.height, scale: image.width / CAPTION_WIDTH }, () => {
    // Make the background a little taller, because a canvas's height is rounded up to whole pixels.
    pen.rect({ ...area, height: layout.height + 4 }, palette.background);
    pen.rect({ ...area, height: 1 }, palette.edge, 0.3);
    for (const { x, y, text, style } of layout.texts) {
      const { size, weight, color } = STYLES[style];
      pen.text(text, x, y, { size, weight, color: palette[color], maxWidth: CAPTION_WIDTH - x });
    }
    for (const symbol of layout.symbols) paintSymbol(pen, symbol, theme);
  });
}

function paintSymbol(pen: Pen, { x, y, ...entry }: CaptionSymbol, theme: ThemeName): void {
  const { alarm, ink, muted } = PALETTES[theme];
  const at = { x: x + SYMBOL / 2, y, scale: 0.8 };
  if (entry.type === "role") {
    paintStatusIcon(pen, entry.role, at, theme);
  } else if (entry.type === "vote") {
    paintVoteMark(pen, entry.vote, at, theme);
  } else if (entry.type === "current") {
    pen.group(at, () => paintEye(pen, 32, ink));
  } else if (entry.type === "ring") {
    const parts = entry.isOfEntry ? COPY_SIGN : RING_SIGN;
    pen.group({ ...at, scale: 0.7 }, () => paintRing(pen, parts, entry.isOfEntry, theme));
  } else if (entry.type === "kind") {
    paintKindSymbol(pen, entry.kind, { ...at, size: 5, width: 1.5 }, theme);
  } else if (entry.type === "sign") {
    const stroke = entry.sign === "lost" || entry.sign === "failing" ? alarm : muted;
    const look = entry.sign === "traffic" ? { fill: muted } : { stroke, width: 2 };
    pen.group({ x, y: y - 7 }, () => pen.path(SIGNS[entry.sign].d, { ...look, cap: "round" }));
  }
}
