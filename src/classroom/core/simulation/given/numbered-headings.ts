/**
 * Knows the headings of entries by their numbers, whatever their words or language. In the
 * examples, ";" separates cells and "/" separates lines. There are two cases:
 *
 * - A series of like headings: "Knoten;Eintrag 1;Eintrag 2;Amtszeit" becomes "Knoten;1;2;Amtszeit".
 * - Plain numbers after an unknown word: "id;1;2" might be the log of a server called "id", so the
 *   rows must show that it isn't.
 */
import { groupBy } from "../../../../core/base/index.ts";
import { type CellRow, columnOf, hasNumbers, isBlank, isList, saysCrashed } from "./cells.ts";
import {
  CAPTION,
  CORNER_LABEL,
  ENTRY_LABEL,
  ROLE_NAME,
  isIndexLabel,
  isServerName,
} from "./labels.ts";
import { countsUp } from "./pasted-rows.ts";

/** A number, with the ending of an ordinal such as "2nd". */
const NUMBER = /(\d+)\p{Ll}{0,3}/u;
/** These headings stand above entries, but their numbers are no indexes. */
const NO_INDEX = /^(?:term|col)/i;

/**
 * The headings, with a plain index for each entry. Undefined if their numbers don't show them to be
 * headings, or if their words already do.
 */
export function numberedHeadings(
  heading: CellRow,
  rows: readonly CellRow[],
): readonly string[] | undefined {
  const labels = heading.isPlaced ? heading.cells : withJoinedNumbers(heading.cells);
  const [corner = ""] = labels;
  // "S1;1;2" is a log, and a row such as "K1;[1,1,2]" has no column for each entry.
  if (isServerName(corner) || rows.some(({ cells }) => cells.some(isList))) return undefined;
  if (!labels.some((label) => ENTRY_LABEL.test(label))) return withPlainSeries(labels, rows);
  const isKnown = isIndexLabel(corner) || CORNER_LABEL.test(corner);
  return isWord(corner) && !isKnown && isNoLog(heading, rows) ? labels : undefined;
}

/** Joins "Eintrag" and "1", which are two cells where only spaces separate the headings. */
function withJoinedNumbers(cells: readonly string[]): readonly string[] {
  const isStem = (at: number): boolean =>
    isWord(cells[at] ?? "") &&
    hasNumbers(cells[at + 1] ?? "") &&
    [cells[at - 2], cells[at + 2]].includes(cells[at]);
  return cells.flatMap((cell, at) => {
    if (isStem(at - 1)) return [];
    return isStem(at) ? `${cell} ${cells[at + 1]}` : cell;
  });
}

/** Replaces a series of headings, such as "Eintrag 3;Eintrag 4", with their indexes: "3;4". */
function withPlainSeries(
  labels: readonly string[],
  rows: readonly CellRow[],
): readonly string[] | undefined {
  const series = seriesIn(labels);
  if (series === undefined) return undefined;
  const [first = 0] = series;
  const label = labels[first] ?? "";
  if (!mayNameEntry(label) || !fitsRows(series, labels.length, rows)) return undefined;
  // "Column2;Column3" and "e0;e1" both begin at index 1.
  const start = NO_INDEX.test(label) ? 1 : Math.max(1, numberIn(label));
  return labels.map((each, at) => (series.includes(at) ? String(start + at - first) : each));
}

/** The columns of neighbouring headings that differ only in a number, which counts up. */
function seriesIn(labels: readonly string[]): readonly number[] | undefined {
  const numberAt = (column: number): number => numberIn(labels[column] ?? "");
  const alike = groupBy(labels.keys(), (column) => labels[column]?.replace(NUMBER, "#"));
  return [...alike.values()].find(
    (columns) => columns.length > 1 && countsUp(columns) && countsUp(columns.map(numberAt)),
  );
}

function numberIn(label: string): number {
  return Number(NUMBER.exec(label)?.[1]);
}

/** "Eintrag 1" and "Term 1" may name an entry; "Figure 1", "Server 1" and "(1)" don't. */
function mayNameEntry(label: string): boolean {
  const isTitle = CAPTION.test(label) && !NO_INDEX.test(label);
  return !isTitle && !isServerName(label) && /\p{L}/u.test(label);
}

/** Whether the rows line up with `width` headings, of which `series` stand above the entries. */
function fitsRows(series: readonly number[], width: number, rows: readonly CellRow[]): boolean {
  const [first = 0] = series;
  // In "e1;e2 / K1;1;1" the cell above the names was lost. That puts the series above names and
  // makes the rows wider. One without the other, as in "e1;e2 / K1;1", doesn't fit.
  const isAboveNames = columnOf(rows, first).some(
    (cell) => /[\p{L}:]/u.test(cell) && !isBlank(cell),
  );
  const areRowsWider = rows.some(({ cells }) => cells[width]);
  if (isAboveNames !== areRowsWider) return false;

  // In "Knoten;e1;e2 / 1;2 / 1;2" the rows leave out their names, so each begins with a term.
  const lacksName = ({ cells }: CellRow): boolean =>
    cells.length < width && hasNumbers(cells[0] ?? "");
  const areNamesLeftOut = first > 0 && series.includes(width - 1) && rows.every(lacksName);
  return !areNamesLeftOut;
}

/**
 * Whether the line can't be a log like those below it, because it has a word where they all have a
 * number: above numbered servers, as in "id;1;2 / 1;3;3 / 2;3;3", or above a further column, as in
 * "id;1;2;Amtszeit / K1;3;3;4 / K2;3;3;4".
 */
function isNoLog({ cells, isPlaced }: CellRow, rows: readonly CellRow[]): boolean {
  const indexes = cells.filter(hasNumbers);
  const width = Math.max(...rows.map((row) => row.cells.length));
  if (indexes.length < 2 || !countsUp([0, ...indexes]) || width !== cells.length) return false;
  const isAboveNumbers = (label: string, column: number): boolean =>
    isWord(label) &&
    columnOf(rows, column).every(hasNumbers) &&
    (column > 0 ? isPlaced : new Set(columnOf(rows, 0)).size === rows.length);
  return rows.length > 1 && cells.some(isAboveNumbers);
}

/** Whether the cell is a word that a log's own line would not have among its terms. */
function isWord(cell: string): boolean {
  return (
    /^\p{L}[^\d:]+$/u.test(cell) && !isBlank(cell) && !saysCrashed(cell) && !ROLE_NAME.test(cell)
  );
}
