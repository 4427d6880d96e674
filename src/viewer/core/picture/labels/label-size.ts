/**
 * Computes the size of a node's label, which follows from its texts and the font size of the name.
 */
import type { Size } from "../../base/index.ts";
import { textScaleOf } from "../layout/index.ts";
import { textWidth } from "./text-width.ts";

export interface LabelTexts {
  readonly name: string;
  /** What is wrong with the node, under its name; may be empty, or have several lines. */
  readonly problem: string;
  /** The node's role in words; may be empty, or have several lines. */
  readonly detail: string;
  /** The node's Raft term, shown in a small coloured box in the last line. */
  readonly term?: number | undefined;
  /** The term's line is kept even without a term, so that the name stays where it was. */
  readonly hasTermLine?: boolean;
  /** The font size of the name. */
  readonly size: number;
}

/** The smallest font size. */
export const DETAIL_SIZE = 12;

/** The font size of names in a small cluster, which grows with the nodes' radius. */
export function nameSizeFor(radius: number): number {
  return Math.round(22 * textScaleOf(radius));
}

/** The font size of the lines under a name. */
export function detailSizeOf(nameSize: number): number {
  return Math.max(DETAIL_SIZE, Math.round(nameSize * 0.82));
}

export function lineHeightOf(fontSize: number): number {
  return fontSize + 4 + Math.floor(fontSize / 18);
}

/** The text and size of the small box that shows a term. */
export function termChip(term: number, nameSize: number) {
  const text = `term ${term}`;
  const size = Math.max(DETAIL_SIZE - 1, Math.round(nameSize * 0.73));
  const width = Math.round(textWidth(text, size, true) + size * 0.9);
  return { text, size, width, height: nameSize + 2 };
}

/** A longer role is wrapped, if there is a line to spare. */
const ROLE_LETTERS = 13;

/** The lines of the role. “inactive for 3 s” runs on into the term's line, and so stays narrow. */
export function detailLines({ detail, term, hasTermLine }: LabelTexts): readonly string[] {
  if (detail.includes("\n")) return detail.split("\n");
  const isWrapped = hasTermLine === true && term === undefined && detail.length > ROLE_LETTERS;
  const space = isWrapped ? detail.indexOf(" ") : -1;
  return space === -1 ? [detail] : [detail.slice(0, space), detail.slice(space + 1)];
}

export function linesOf(text: string): readonly string[] {
  return text === "" ? [] : text.split("\n");
}

export function labelSize(texts: LabelTexts): Size {
  const { name, problem, detail, term, hasTermLine, size } = texts;
  const small = detailSizeOf(size);
  const widths = [...linesOf(problem), ...detailLines(texts)].map((line) => textWidth(line, small));

  // Leave room for the longest of the usual roles, so that an election changes no label's size.
  if (hasTermLine === true && small > DETAIL_SIZE) widths.push(textWidth("candidate", small));
  if (term !== undefined) widths.push(termChip(term, size).width);
  const smallLines = linesOf(problem).length + linesOf(detail).length;
  const largeLines = term !== undefined || hasTermLine === true ? 2 : 1;

  return {
    width: Math.max(textWidth(name, size, true), ...widths),
    height: largeLines * lineHeightOf(size) + smallLines * lineHeightOf(small),
  };
}
