/** Takes columns such as "Current term" or "Role" out of a table that has a row for each server. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import {
  type CellRow,
  type Grid,
  columnOf,
  hasNumbers,
  isBlank,
  isList,
  saysCrashed,
} from "./cells.ts";
import {
  CAPTION,
  ENTRY_LABEL,
  LOG_LABEL,
  NAME_LABEL,
  ROLE_NAME,
  STATE_LABEL,
  isIndexLabel,
  isServerName,
} from "./labels.ts";
import { numberedHeadings } from "./numbered-headings.ts";
import { type PastedText, countsUp } from "./pasted-rows.ts";

export interface NarrowedTable {
  readonly lines: readonly PastedText[];
  /** The headings of the columns that were taken out. */
  readonly further: readonly string[];
  /** The line of the headings, if only their numbers show what they are. */
  readonly numbered?: number | undefined;
}

type ColumnKind = "name" | "log" | "further";

/** Columns that hold words, which can't be mistaken for entries. */
const WORDS_LABEL = /^(?:role|state|status|notes?|remarks?|comments?)$/i;
const TERM_LABEL = /^term$/i;

/**
 * Removes the columns that are neither name nor log. Returns undefined if the grid has no real
 * headings, or can be read as it is.
 */
export function withoutFurtherColumns(
  { heading, body }: Grid,
  lines: readonly PastedText[],
): Result<NarrowedTable, string> | undefined {
  const rows = body.filter((row) => isTableRow(row, heading));
  if (rows.length === 0) return undefined;

  const plain = numberedHeadings(heading, rows);
  const numbered = plain && heading.line;
  const labels = labelsOf(plain ?? heading.cells, rows);
  if (!plain && (rows[0] !== body[0] || !areHeadings(labels, heading, rows))) return undefined;

  if (hasRowPerEntry(labels, rows)) {
    return fail(
      `The table below line ${heading.line} has a row for each entry. Write a row for each ` +
        "server, such as S1: 1 1 2, or a column for each.",
    );
  }

  const kinds = kindsOfColumns(labels, rows);
  const further = labels.filter((_, column) => kinds[column] === "further");
  if (further.length === 0) {
    const corner = kinds[0] === "name" && labels[0] && !isIndexLabel(labels[0]) ? "Name" : "index";
    const text = indexRowOf(labels, kinds, corner);
    const renamed = lines.map((each) => (each.line === numbered ? { ...each, text } : each));
    return plain && ok({ lines: renamed, further, numbered });
  }

  if (!kinds.includes("log")) {
    return fail(`Line ${heading.line}: which column has the terms of the entries? Call it "Log".`);
  }

  const texts = new Map([[heading.line, indexRowOf(labels, kinds)]]);
  const areFull = rows.every(({ cells }) => cells.length === labels.length);

  // Servers without names are called by their roles, if those tell them apart.
  const roles = rows.map(({ cells }) => cells.find((cell) => ROLE_NAME.test(cell)));
  const areDistinct = new Set(roles).size === rows.length;
  for (const [at, row] of rows.entries()) {
    const own = areFull ? kinds : kindsOfCells(row, labels, kinds);
    if (own === undefined) {
      const label = further.find((each) => !WORDS_LABEL.test(each)) ?? further[0];
      return fail(
        `Line ${row.line}: which numbers are the log, and which belong to "${label}"? Put a | ` +
          "between the columns of each line, or keep only the names and the logs.",
      );
    }
    texts.set(row.line, narrowed(row, own, areDistinct ? roles[at] : undefined));
  }

  const kept = lines.map(({ line, text }) => ({ line, text: texts.get(line) ?? text }));
  return ok({ lines: kept.filter(({ text }) => text !== ""), further, numbered });
}

function isTableRow({ cells, isPlaced }: CellRow, heading: CellRow): boolean {
  const [first = "", ...rest] = cells;
  if (CAPTION.test(first) || STATE_LABEL.test(first) || rest.length === 0) return false;
  if (heading.isPlaced) return isPlaced && (isServerName(first) || rest.some(Boolean));
  if (!rest.some(Boolean)) return false;
  const isShort = rest.length < heading.cells.length;
  return (isServerName(first) && isShort) || rest.some((cell) => hasNumbers(cell) || isBlank(cell));
}

/** The headings, with the top left cell added or removed so that they line up with the rows. */
function labelsOf(cells: readonly string[], rows: readonly CellRow[]): readonly string[] {
  const [corner = ""] = cells;
  const hasNoNames = rows.every(
    ({ cells: [first = "", ...rest] }) =>
      rest.length < cells.length - 1 && (hasNumbers(first) || isBlank(first)),
  );
  if (hasNoNames && (corner === "" || isIndexLabel(corner))) return cells.slice(1);

  const isData = [ENTRY_LABEL, LOG_LABEL, STATE_LABEL].some((each) => each.test(corner));
  const isLost =
    isData &&
    cells.some((label) => STATE_LABEL.test(label) || ENTRY_LABEL.test(label)) &&
    !isIndexLabel(corner) &&
    !WORDS_LABEL.test(corner) &&
    columnOf(rows, 0).every((cell) => /\p{L}|:$/u.test(cell)) &&
    rows.some((row) => row.cells.length > cells.length);

  return isLost ? ["", ...cells] : cells;
}

/** Whether the labels are column headings, rather than a title with commas or the first log. */
function areHeadings(
  labels: readonly string[],
  heading: CellRow,
  rows: readonly CellRow[],
): boolean {
  const [corner = ""] = labels;
  const numbers = labels.filter(hasNumbers);
  if (isServerName(corner) || (numbers.length > 0 && !countsUp(numbers))) return false;

  const hasState = labels.some((label) => STATE_LABEL.test(label));
  const hasCorner = corner === "" || NAME_LABEL.test(corner) || isIndexLabel(corner);
  const hasLists = rows.some(({ cells }) => cells.length === labels.length && cells.some(isList));
  if (heading.isPlaced) {
    const isEmptyLog = labels.some((label) => label === "[]" || isBlank(label));
    return hasCorner || hasState || (hasLists && numbers.length === 0 && !isEmptyLog);
  }

  if (hasCorner && hasLists && rows.every(({ isPlaced }) => isPlaced)) return true;
  // Two plain words, such as "Log state", are a title.
  if (/^\S+ [a-z]+$/i.test(heading.text.trim()) && !/[a-z][A-Z]/.test(heading.text)) return false;

  const hasLog = numbers.length > 1 || labels.some((label) => LOG_LABEL.test(label));
  const known = [STATE_LABEL, WORDS_LABEL, LOG_LABEL, ENTRY_LABEL, NAME_LABEL];
  const areKnown = labels
    .slice(1)
    .every((label) => isIndexLabel(label) || known.some((each) => each.test(label)));
  const isDated = numbers.length === 1 && hasNumbers(labels.at(-1) ?? "");

  return hasState && areKnown && !isDated && (hasLog || (hasCorner && labels.length > 2));
}

function hasRowPerEntry(labels: readonly string[], rows: readonly CellRow[]): boolean {
  const columns = [
    labels.findIndex(isIndexLabel),
    labels.findIndex((label) => TERM_LABEL.test(label)),
  ];
  const hasLog = labels.some((label) => isLogLabel(label) && !isIndexLabel(label));
  const areSingle = columns.every((column) =>
    columnOf(rows, column).every((cell) => /^\d+$/.test(cell)),
  );
  return !hasLog && areSingle && rows.every(({ cells }) => cells.length <= labels.length);
}

function isLogLabel(label: string): boolean {
  return ENTRY_LABEL.test(label) || (LOG_LABEL.test(label) && !STATE_LABEL.test(label));
}

function kindsOfColumns(
  labels: readonly string[],
  rows: readonly CellRow[],
): readonly ColumnKind[] {
  const name = nameColumnOf(labels, rows);
  const logs = logColumnsOf(labels, rows, name);
  return labels.map((label, column) => {
    if (column === name) return "name";
    // An empty heading belongs to the one on its left, as in a spreadsheet's merged cells.
    const owner = label === "" ? labels.slice(0, column).findLastIndex(Boolean) : column;
    return logs.includes(owner) || (label === "" && owner <= name) ? "log" : "further";
  });
}

/** The index of the column that holds the servers' names, or -1. */
function nameColumnOf(labels: readonly string[], rows: readonly CellRow[]): number {
  const named = labels.findIndex((label) => NAME_LABEL.test(label));
  if (named !== -1) return named;
  const first = labels.findIndex((_, column) => columnOf(rows, column).some(Boolean));
  const label = labels[first] ?? "";
  const isData = (isLogLabel(label) && !isIndexLabel(label)) || STATE_LABEL.test(label);
  return isData && columnOf(rows, first).some(hasNumbers) ? -1 : first;
}

/** The columns that most likely hold the log. Empty if several columns each hold a whole log. */
function logColumnsOf(
  labels: readonly string[],
  rows: readonly CellRow[],
  name: number,
): readonly number[] {
  const claims: readonly ((label: string, hasLists: boolean) => boolean)[] = [
    (label) => ENTRY_LABEL.test(label),
    (label) => /^log(?: entries)?(?: ?[([].*)?$/i.test(label),
    (label, hasLists) =>
      hasLists && !isIndexLabel(label) && (isLogLabel(label) || TERM_LABEL.test(label)),
    (label, hasLists) => hasLists && !STATE_LABEL.test(label),
    isLogLabel,
    (label) => !STATE_LABEL.test(label) && !WORDS_LABEL.test(label),
    (label) =>
      TERM_LABEL.test(label) &&
      labels.every((each) => each === label || WORDS_LABEL.test(each) || !STATE_LABEL.test(each)),
  ];

  const hasLists = (column: number): boolean => columnOf(rows, column).some(isList);
  for (const claim of claims) {
    const columns = labels.flatMap((label, column) =>
      column !== name && label !== "" && claim(label, hasLists(column)) ? [column] : [],
    );
    const areParts = labels.some((label) => /\d/.test(label));
    if (columns.length > 0) return columns.filter(hasLists).length > 1 && !areParts ? [] : columns;
  }

  return [];
}

/** The kind of each cell in a row. Undefined if a number could belong to either of two columns. */
function kindsOfCells(
  { cells, isPlaced }: CellRow,
  labels: readonly string[],
  kinds: readonly ColumnKind[],
): readonly ColumnKind[] | undefined {
  const areWords = (from: number): boolean =>
    labels.every((label, at) => at < from || kinds[at] !== "further" || WORDS_LABEL.test(label));
  const start = kinds.indexOf("log");
  const end = kinds.lastIndexOf("log") + 1;
  const fits = cells.slice(labels.length).every(isBlank);
  if (isPlaced && fits && cells.length >= (areWords(end) ? labels.length : end)) return kinds;
  if (!areWords(isPlaced ? end : 0)) return undefined;

  const first = isPlaced
    ? start
    : cells.findIndex((cell, at) => kinds[at] !== "name" && (at >= start || hasNumbers(cell)));
  const after = cells.findIndex((cell, at) => at >= first && /^[<←]|^\(?\p{L}{2}/u.test(cell));

  return cells.map((_, at) => {
    if (first === -1 || at < first) return kinds[at] ?? "further";
    return end < kinds.length && after !== -1 && at >= after ? "further" : "log";
  });
}

function indexRowOf(
  labels: readonly string[],
  kinds: readonly ColumnKind[],
  corner = "index",
): string {
  const indexes = labels
    .filter((_, at) => kinds[at] === "log")
    .flatMap((label) => ENTRY_LABEL.exec(label)?.[1] ?? []);
  return indexes.length === 0 ? "" : `${corner}|${indexes.join("|")}`;
}

/** The row's text with only its name and log, marked as crashed if a removed cell said so. */
function narrowed({ cells }: CellRow, kinds: readonly ColumnKind[], role = ""): string {
  const cellsOf = (kind: ColumnKind) => cells.filter((_, at) => kinds[at] === kind);
  const name = cellsOf("name")[0]?.replace(/^\d+$/, "$&:") ?? role;
  const log = cellsOf("log").some(Boolean) ? cellsOf("log").join("|") : "-";
  return `${name}|${log}${cellsOf("further").some(saysCrashed) ? " <- crashed" : ""}`;
}
