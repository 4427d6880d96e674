/**
 * Computes the size of a node's label, which follows from its texts and the font size of the name.
 */
import type { Size } from "../../base/index.ts";
import { textScaleOf } from "../layout/index.ts";
import { textWidth } from "./text-width.ts";

export interface LabelTexts {
  readonly name: string;
  /** What is wrong with the node, under its name; may be empty. */
  readonly problem: string;
  /** The node's role in words; may be empty. */
  readonly detail: string;
  /** The node's Raft term, shown in a small coloured box beside the name or in a last line. */
  readonly term?: number | undefined;
  readonly isTermBeside?: boolean;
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

/**
 * The text and size of the small box that shows a term. `gap` is its distance from a name beside
 * it.
 */
export function termChip(term: number, nameSize: number) {
  const text = `term ${term}`;
  const size = Math.max(DETAIL_SIZE - 1, Math.round(nameSize * 0.73));
  const width = Math.round(textWidth(text, size, true) + size * 0.9);
  return { text, size, width, height: nameSize + 2, gap: Math.round(nameSize * 0.45) };
}

export function labelSize({ name, problem, detail, term, isTermBeside, size }: LabelTexts): Size {
  const small = detailSizeOf(size);
  const widths = [problem, detail].filter(Boolean).map((line) => textWidth(line, small));
  let height = lineHeightOf(size) + widths.length * lineHeightOf(small);
  let first = textWidth(name, size, true);
  if (term !== undefined) {
    const chip = termChip(term, size);
    widths.push(chip.width);
    if (isTermBeside === true) first += chip.gap + chip.width;
    else height += lineHeightOf(size);
  }
  return { width: Math.max(first, ...widths), height };
}
