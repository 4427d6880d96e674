/**
 * The caption below a shared image: title, time of day, cluster, and a legend of roles and kinds.
 * As data, in units of which the image is `CAPTION_WIDTH` wide, for canvas and SVG alike.
 */
import { displayText } from "../../base/index.ts";
import type { NodeStatus } from "../../stream/cluster/index.ts";
import { isReply, requestKindOf } from "../../stream/protocol/index.ts";
import type { Scene } from "../scene/index.ts";
import {
  ITS_REPLY,
  type KindStyle,
  NODE_STATUSES,
  PALETTES,
  STATUS_STYLES,
  type ThemeName,
  kindStyle,
  packetPath,
} from "../theme/index.ts";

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

export interface CaptionText {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly isBold: boolean;
  readonly color: string;
}

export interface CaptionSymbol {
  readonly x: number;
  readonly y: number;
  /** A path around its middle. */
  readonly d: string;
  readonly fill: string;
  readonly stroke: string;
  readonly strokeWidth?: number;
  readonly dash?: readonly number[] | undefined;
  readonly scale?: number;
}

export interface CaptionLayout {
  readonly height: number;
  readonly texts: readonly CaptionText[];
  readonly symbols: readonly CaptionSymbol[];
}

export const CAPTION_WIDTH = 328;
export const CAPTION_SIZE = 12;
const MARGIN = 12;
const LINE = 16;
const SYMBOL = 4;
/** The icons of roles are made for a box of 20. */
const ICON_SCALE = 0.55;
const SYMBOL_GAP = 12;
const KIND_GAP = 8;
/** Of a letter, as wide as most are in any system's font: nothing may run into each other. */
const LETTER = { usual: 6.3, bold: 6.9 };
const TITLE_LENGTH = 200;
const KIND_LENGTH = 40;

export function captionLayout(
  { title, details, state, kinds, roles = [], isFilm }: Caption,
  theme: ThemeName,
): CaptionLayout {
  const palette = PALETTES[theme];
  const room = CAPTION_WIDTH - 2 * MARGIN;
  const texts: CaptionText[] = [];
  const symbols: CaptionSymbol[] = [];
  const write = (text: string, x: number, y: number, isBold = false): void => {
    texts.push({ x, y, text, isBold, color: isBold ? palette.ink : palette.muted });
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
    symbols.push(symbolOf(kindStyle(part.kind), x + SYMBOL, y - SYMBOL, theme));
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
    symbols.push(...iconOf(role, x + SYMBOL, y - SYMBOL, theme));
    write(text, x + SYMBOL_GAP, y);
    x += needed + 1.5 * KIND_GAP;
  }
  return { height: y + 8, texts, symbols };
}

/** The kinds of message in flight; a reply only where its request is not. */
export function kindsIn({ packets, kindName }: Pick<Scene, "packets" | "kindName">): string[] {
  const numbers = new Set(packets.kind.subarray(0, packets.count));
  const names = new Set([...numbers].map((kind) => kindName(kind)));
  return [...names].toSorted();
}

export function rolesIn({ nodes }: Pick<Scene, "nodes">): readonly NodeStatus[] {
  const shown = nodes.status.subarray(0, nodes.count);
  return NODE_STATUSES.filter((_, status) => shown.includes(status));
}

function iconOf(role: NodeStatus, x: number, y: number, theme: ThemeName): CaptionSymbol[] {
  const color = PALETTES[theme].status[role];
  return STATUS_STYLES[role].icon.map(({ d = "", fill, stroke = 1, dash }) => ({
    x,
    y,
    d,
    fill: fill === undefined ? "none" : color,
    stroke: color,
    strokeWidth: stroke,
    dash,
    scale: ICON_SCALE,
  }));
}

function symbolOf({ shape, hollow, color }: KindStyle, x: number, y: number, theme: ThemeName) {
  const stroke = color[theme];
  const fill = hollow ? PALETTES[theme].background : stroke;
  return { x, y, d: packetPath(shape, SYMBOL), fill, stroke };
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
