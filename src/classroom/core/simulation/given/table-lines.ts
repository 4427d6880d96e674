/** Cuts the lines of a typed or pasted table into cells. */
import { cellsIn } from "#viewer/core/base/index.ts";
import { mayBePairs } from "./mixed-terms.ts";
import { REMARK, plainLines } from "./plain-lines.ts";

export interface TableLine {
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
  /** A name before a colon is the first cell, and keeps its colon. */
  readonly cells: readonly string[];
  /** Whether it is cut at tabs, bars, semicolons or commas, and so can have empty cells. */
  readonly isSeparated: boolean;
}

/** A word of aligned text. A remark is one word. */
export const WORD = /\(\p{L}{2}[^()]*\)|\S+/gu;

const SEPARATORS = ["\t", "|", ";", ","];
/** An empty row, a rule, a code fence, or Excel's `sep=;`. */
const NO_CONTENT = /^(?:[\s,;|"]*|[\s|:+=-]*[-=]{2}[\s|:+=-]*|```.*|sep=.)$/;
/** Markdown's shortest rule, `|-|-|`. Further down, such a row is an empty log. */
const SHORT_RULE = /^[\s|:-]+$/;
const NAME_AND_REST = /^([^\t|;"]+:(?=\s|$)|[^\t|;",:]+:)(.*)$/;

export function tableLinesIn(table: string): readonly TableLine[] {
  const texts = plainLines(withoutIndentTabs(table.split(/\r\n?|\n/)));
  const belowHeading = texts.findIndex((text) => text.includes("|")) + 1;
  const isRule = (text: string, at: number): boolean =>
    at === belowHeading && text.includes("|") && SHORT_RULE.test(text);

  const lines = texts.flatMap((text, at) =>
    NO_CONTENT.test(text) || isRule(text, at) ? [] : [{ line: at + 1, text, ...cut(text) }],
  );
  return withoutMargin(lines);
}

/** Unless a tab stands between two cells somewhere, tabs at a line's beginning only indent it. */
function withoutIndentTabs(lines: readonly string[]): readonly string[] {
  if (lines.some((line) => line.trim().includes("\t"))) return lines;
  return lines.map((line) => line.replace(/^\s+/, (indent) => indent.replaceAll("\t", "    ")));
}

function cut(text: string): Pick<TableLine, "cells" | "isSeparated"> {
  const [, name, rest = ""] = NAME_AND_REST.exec(text) ?? [];
  if (name === undefined) return cutAtSeparator(text);

  const { cells } = cutAtSeparator(rest.replace(/^ *[\t|;,]/, ""));
  return { cells: [name.trim(), ...cells], isSeparated: false };
}

/** Cuts at one kind of separator. Only commas may be mixed with spaces. */
export function cutAtSeparator(text: string): Pick<TableLine, "cells" | "isSeparated"> {
  const separator = SEPARATORS.find((sign) => text.includes(sign));
  if (separator === undefined) return { cells: text.match(WORD) ?? [], isSeparated: false };
  if (mayBePairs(text.replace(REMARK, "").trim())) return { cells: [text], isSeparated: true };

  const parts = separator === "|" ? text.replace(/^ *\|/, "").split("|") : cellsIn(text, separator);
  const cells = (parts ?? [text]).map((cell) => cell.trim());
  const mayMix = separator === "," && !text.includes('"');
  return { cells: mayMix ? cells.flatMap(cutAtSpaces) : cells, isSeparated: true };
}

/** A cell that begins with a term may have more of them. "3 May" and "1 (crashed)" don't. */
function cutAtSpaces(cell: string): readonly string[] {
  return /^\d+ +(?!\p{L}{2}|\(\p{L})\S/u.test(cell) ? (cell.match(WORD) ?? []) : [cell];
}

/** Removes the empty columns to the left of a spreadsheet's table, and empty cells to its right. */
function withoutMargin(lines: readonly TableLine[]): readonly TableLine[] {
  const starts = lines.flatMap(({ cells, isSeparated }) =>
    isSeparated ? cells.findIndex(Boolean) : [],
  );
  const margin = Math.max(0, Math.min(...starts));

  return lines.map((line) => ({
    ...line,
    cells: line.cells.slice(line.isSeparated ? margin : 0, line.cells.findLastIndex(Boolean) + 1),
  }));
}
