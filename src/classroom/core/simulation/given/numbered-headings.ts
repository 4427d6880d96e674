/** Knows the headings of entries by their numbers, whatever their words or language. */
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

/** Replaces neighbouring headings that differ only in a number that counts up with their indexes. */
function withPlainSeries(
  labels: readonly string[],
  rows: readonly CellRow[],
): readonly string[] | undefined {
  const numberAt = (column: number): number => Number(NUMBER.exec(labels[column] ?? "")?.[1]);
  const alike = groupBy(labels.keys(), (column) => labels[column]?.replace(NUMBER, "#"));
  const series = [...alike.values()].find(
    (columns) => columns.length > 1 && countsUp(columns) && countsUp(columns.map(numberAt)),
  );
  if (series === undefined) return undefined;
  const [first] = series;
  const label = labels[first] ?? "";
  const isTitle = CAPTION.test(label) && !NO_INDEX.test(label);
  if (isTitle || isServerName(label) || !/\p{L}/u.test(label)) return undefined;
  // Rows are wider than the headings only if the cell above their names was lost.
  const isAboveNames = columnOf(rows, first).some(
    (cell) => /[\p{L}:]/u.test(cell) && !isBlank(cell),
  );
  if (isAboveNames !== rows.some(({ cells }) => cells[labels.length])) return undefined;
  // Logs without names may leave out the first column.
  const lacksName = ({ cells }: CellRow): boolean =>
    cells.length < labels.length && hasNumbers(cells[0] ?? "");
  if (first > 0 && series.includes(labels.length - 1) && rows.every(lacksName)) return undefined;
  const start = NO_INDEX.test(label) ? 1 : Math.max(1, numberAt(first));
  return labels.map((each, at) => (series.includes(at) ? String(start + at - first) : each));
}

/**
 * Whether a line such as "id, 1, 2, 3" can't be a log like those below it, because it has a word
 * where they all have a number: above numbered servers, or above a further column.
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
