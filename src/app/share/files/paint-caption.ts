/**
 * Lays out and paints the caption below a shared image: title, time of day, cluster, and a legend
 * of roles and kinds. In its units, every image is `CAPTION_WIDTH` wide.
 */
import { type Point, type Size, displayText } from "../../../core/base/index.ts";
import type { Pen } from "../../../core/picture/pen/pen.ts";
import { paintKindSymbol, paintStatusIcon } from "../../../core/picture/pen/symbols.ts";
import {
  ITS_REPLY,
  PALETTES,
  STATUS_STYLES,
  type ThemeName,
} from "../../../core/picture/theme/index.ts";
import type { NodeStatus } from "../../../core/stream/cluster/index.ts";
import { isReply, requestKindOf } from "../../../core/stream/protocol/index.ts";

export interface Caption {
  readonly title: string;
  /** “14:31:49 UTC · pfsd-1” */
  readonly details: string;
  /** “node-4 leads”, and in a video what happens. */
  readonly state?: string;
  readonly kinds: readonly string[];
  readonly roles?: readonly NodeStatus[];
  /** Kinds and roles have a line each in every frame, so that all have the same height. */
  readonly isFilm?: true;
}

interface CaptionText extends Point {
  readonly text: string;
  readonly isBold: boolean;
}

type CaptionSymbol = Point & ({ readonly kind: string } | { readonly role: NodeStatus });

export interface CaptionLayout {
  readonly height: number;
  readonly texts: readonly CaptionText[];
  readonly symbols: readonly CaptionSymbol[];
}

export const CAPTION_WIDTH = 328;
const TEXT_SIZE = 12;
const MARGIN = 12;
const LINE = 16;
const SYMBOL = 4;
const ICON_SCALE = 0.55;
const SYMBOL_GAP = 12;
const KIND_GAP = 8;
/** The assumed width of a letter: generous for any system's font, so that texts don't collide. */
const LETTER = { usual: 6.3, bold: 6.9 };
const TITLE_LENGTH = 200;
const KIND_LENGTH = 40;

export function captionLayout({
  title,
  details,
  state,
  kinds,
  roles = [],
  isFilm,
}: Caption): CaptionLayout {
  const room = CAPTION_WIDTH - 2 * MARGIN;
  const texts: CaptionText[] = [];
  const symbols: CaptionSymbol[] = [];
  const write = (text: string, x: number, y: number, isBold = false): void => {
    texts.push({ x, y, text, isBold });
  };
  const lines = wrapped(displayText(title, TITLE_LENGTH), room / LETTER.bold);
  let y = 0;
  for (const line of lines) write(line, MARGIN, (y += LINE), true);
  if (state !== undefined) write(cut(displayText(state, TITLE_LENGTH), room), MARGIN, (y += LINE));
  const shownDetails = cut(displayText(details, TITLE_LENGTH), room);
  write(shownDetails, MARGIN, (y += LINE));
  const legend = kinds.map((kind) => {
    const isAnswer = isReply(kind) && kinds.includes(requestKindOf(kind));
    const name = isAnswer ? ITS_REPLY : displayText(kind, KIND_LENGTH);
    return { kind, name, width: SYMBOL_GAP + name.length * LETTER.usual + KIND_GAP };
  });
  const width = legend.reduce((sum, part) => sum + part.width, -KIND_GAP);
  const free = room - shownDetails.length * LETTER.usual - 2 * KIND_GAP;
  const isBeside = isFilm !== true && width <= free;
  let x = isBeside ? CAPTION_WIDTH - MARGIN - width : MARGIN;
  if (!isBeside) y += LINE;
  for (const part of legend) {
    if (x + part.width - KIND_GAP > CAPTION_WIDTH - MARGIN + 0.1) break;
    symbols.push({ kind: part.kind, x: x + SYMBOL, y: y - SYMBOL });
    write(part.name, x + SYMBOL_GAP, y);
    x += part.width;
  }
  x = MARGIN;
  if (roles.length > 0) y += LINE;
  for (const role of roles) {
    const { text } = STATUS_STYLES[role];
    const needed = SYMBOL_GAP + text.length * LETTER.usual;
    if (x + needed > CAPTION_WIDTH - MARGIN) {
      if (isFilm === true) break;
      [x, y] = [MARGIN, y + LINE];
    }
    symbols.push({ role, x: x + SYMBOL, y: y - SYMBOL });
    write(text, x + SYMBOL_GAP, y);
    x += needed + 1.5 * KIND_GAP;
  }
  return { height: y + 8, texts, symbols };
}

/** The caption's height below an image of that width, in the image's units. */
export function captionHeight({ height }: CaptionLayout, imageWidth: number): number {
  return (height * imageWidth) / CAPTION_WIDTH;
}

export function paintCaption(pen: Pen, layout: CaptionLayout, image: Size, theme: ThemeName): void {
  const { background, edge, ink, muted } = PALETTES[theme];
  const area = { x: 0, y: 0, width: CAPTION_WIDTH };
  pen.group({ name: "caption", y: image.height, scale: image.width / CAPTION_WIDTH }, () => {
    // A little higher than the caption, because a canvas is rounded up to whole pixels.
    pen.rect({ ...area, height: layout.height + 4 }, background);
    pen.rect({ ...area, height: 1 }, edge, 0.3);
    for (const { x, y, text, isBold } of layout.texts) {
      const look = isBold ? { weight: 600, color: ink } : { color: muted };
      pen.text(text, x, y, { ...look, size: TEXT_SIZE, maxWidth: CAPTION_WIDTH - x });
    }
    for (const { x, y, ...symbol } of layout.symbols) {
      if ("role" in symbol) paintStatusIcon(pen, symbol.role, { x, y, scale: ICON_SCALE }, theme);
      else paintKindSymbol(pen, symbol.kind, { x, y, size: SYMBOL, width: 1 }, theme);
    }
  });
}

function cut(text: string, room: number): string {
  const letters = Math.floor(room / LETTER.usual);
  return text.length > letters ? `${text.slice(0, letters - 1)}…` : text;
}

/** Two lines at most, broken between words where that is possible. */
function wrapped(text: string, letters: number): readonly string[] {
  if (text.length <= letters) return [text];
  const space = text.lastIndexOf(" ", letters);
  const end = space > letters / 2 ? space : Math.floor(letters);
  const rest = text.slice(end).trimStart();
  return [text.slice(0, end), rest.length > letters ? `${rest.slice(0, letters - 1)}…` : rest];
}
