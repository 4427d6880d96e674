/** Reads a table that has a column for each server, and a row for each index. */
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
import { termOf } from "../inputs/given-logs.ts";
import {
  CAPTION,
  CORNER_LABEL,
  ENTRY_LABEL,
  LOG_LABEL,
  NAME_LABEL,
  STATE_LABEL,
  isIndexLabel,
  isServerName,
} from "./labels.ts";
import { columnsNote, skippedNote } from "./notes.ts";
import {
  type TableLayout,
  type PastedRow,
  type PastedText,
  countsUp,
  isBorder,
} from "./pasted-rows.ts";

/** Headings such as "Term 1" or "e2" count entries, not servers. */
const ENTRY_SERIES = /^(?:term|entry|index|idx|slot|pos|position|col|column|[eit#])?[-_= ]?\d+$/i;

/** Reads each column as a log. Returns undefined if the headings are not the names of servers. */
export function layoutByColumns(
  grid: Grid,
  lines: readonly PastedText[],
): Result<TableLayout, string> | undefined {
  const { heading, body } = withCorner(withIndexesFirst(grid));
  const rows = entryRowsIn(body);
  const hasIndexes = hasIndexColumn(heading, rows);
  const columns = heading.cells.flatMap((label, column) =>
    (column > 0 || !hasIndexes) && mayBeServer(label, columnOf(rows, column)) ? [column] : [],
  );
  const names = columns.map((column) => heading.cells[column] ?? "");

  const hasServerRows = body.some(
    ({ cells: [first = "", ...rest] }) =>
      isServerName(first) && rest.some(hasNumbers) && rest.every(isTermCell),
  );
  if (rows.length === 0 || names.length < 2 || hasServerRows) return undefined;
  if (heading.cells.some(hasNumbers)) return undefined;

  const known = names.filter(isServerName);
  const areNamedBelow = (body[0]?.cells.filter(isServerName).length ?? 0) > 1;
  if (known.length === 0 && areNamedBelow) return undefined;

  const arePlain = known.length === names.length || (known.length > 1 && heading.isPlaced);
  const direction = arePlain ? "columns" : directionOf(heading, names, rows, hasIndexes);
  if (direction === "rows") return undefined;

  if (direction === "unknown") {
    return fail(
      `Does line ${heading.line} name a server for each column? If so, call them S1, S2 and so ` +
        "on. If each line is a log, delete that line.",
    );
  }

  const odd = arePlain ? names.find((name) => !known.includes(name)) : undefined;
  if (odd !== undefined) {
    return fail(
      `Is the column "${odd}" a server? If so, name it like the others. If not, delete it.`,
    );
  }

  const misfit = misfitIn(heading, rows, hasIndexes);
  if (misfit !== undefined) return fail(misfit);

  const others = body.filter((row) => !rows.includes(row));
  const states = others.filter((row) => row.isPlaced || row.cells.length === heading.cells.length);
  const indexes = hasIndexes ? indexesOf(rows) : [];
  const servers: PastedRow[] = [];
  for (const column of columns) {
    const { name, remarks } = serverOf(heading.cells[column] ?? "");
    const words = termsBelow(name, column, rows);
    if (!words.ok) return words;

    servers.push({
      ...heading,
      name,
      mark: "cell",
      tail: "",
      words: words.value,
      remarks: columnOf(states, column).some(saysCrashed) ? [...remarks, "crashed"] : remarks,
      indexes: indexes.slice(0, words.value.length),
    });
  }

  const unread = lines.filter(({ line }) => ![heading, ...rows].some((row) => row.line === line));
  const titles = unread.filter(({ text }) => !isBorder(text) && /[\p{L}\d]/u.test(text));
  const further = heading.cells.slice(hasIndexes ? 1 : 0).filter((label) => !names.includes(label));
  const notes = [skippedNote(titles, unread), columnsNote(further)];

  return ok({
    servers,
    header: undefined,
    notes,
    doubts: ["Each server’s log is read down its column."],
    doubtful: [],
  });
}

function withIndexesFirst({ heading, body }: Grid): Grid {
  const column = heading.cells.findIndex(isIndexLabel);
  if (column < 1 || !heading.isPlaced) return { heading, body };
  const moved = (row: CellRow): CellRow => ({
    ...row,
    cells: [row.cells[column] ?? "", ...row.cells.toSpliced(column, 1)],
  });
  const hasServers = heading.cells.some(isServerName);
  return hasServers ? { heading: moved(heading), body: body.map(moved) } : { heading, body };
}

/** Restores the empty cell above the indexes, which is easily lost in copying. */
function withCorner({ heading, body }: Grid): Grid {
  const rows = entryRowsIn(body);
  const isLost =
    isServerName(heading.cells[0] ?? "") &&
    Boolean(rows[0]?.cells[heading.cells.length]) &&
    countsUp(indexesOf(rows));
  return { heading: isLost ? { ...heading, cells: ["", ...heading.cells] } : heading, body };
}

function isTermCell(cell: string): boolean {
  return isBlank(cell) || hasNumbers(cell);
}

/**
 * All rows from the first row of entries to the last. Malformed rows in between are included, so
 * that they cause an error instead of being skipped.
 */
function entryRowsIn(body: readonly CellRow[]): readonly CellRow[] {
  const rows = body.filter(({ cells }) => !STATE_LABEL.test(cells[0] ?? ""));
  const step = Math.min(...rows.slice(1).map(({ line }, at) => line - (rows[at]?.line ?? 0)));

  const areEntries = rows.map(({ cells, isPlaced, line, text }, at) => {
    const [first = "", ...rest] = cells;
    const filled = cells.filter((cell) => !isBlank(cell));

    // A lone number is an entry if it keeps the rows' spacing, and a page number otherwise.
    if (/^[ \f]*\d+ *$/.test(text)) {
      return at === 0 || rows[at - 1]?.line === line - (at > 1 ? step : 1);
    }

    if (isPlaced && /^\S$/u.test(first)) return filled.some((cell) => /^\d/.test(cell));
    if (!isPlaced && !rest.some(isTermCell)) return false;
    if (isList(first)) return true;

    return /^log$/i.test(first) || ENTRY_LABEL.test(first) || /^\[?\d/.test(filled[0] ?? "");
  });

  return rows.slice(areEntries.indexOf(true), areEntries.lastIndexOf(true) + 1);
}

function indexesOf(rows: readonly CellRow[]): readonly number[] {
  return columnOf(rows, 0).map((cell) => Number(ENTRY_LABEL.exec(cell)?.[1]));
}

function hasIndexColumn(
  { cells: [corner = "", next = ""] }: CellRow,
  rows: readonly CellRow[],
): boolean {
  if (isIndexLabel(corner) || corner === "i") return true;
  if (NAME_LABEL.test(corner) && !isServerName(next)) return false;
  const isInSeries = (label: string): boolean => isServerName(label) || /\d$/.test(label);
  const isCorner = corner === "" || (!isInSeries(corner) && isInSeries(next));
  return isCorner && countsUp(indexesOf(rows));
}

function mayBeServer(label: string, cells: readonly string[]): boolean {
  if (isServerName(label)) return !cells.every((cell) => /\d/.test(cell) && isServerName(cell));
  const isOther = [STATE_LABEL, CORNER_LABEL, CAPTION, ENTRY_SERIES].some((each) =>
    each.test(label),
  );
  return label !== "" && !isOther && (cells.some(hasNumbers) || cells.every(isBlank));
}

/**
 * Guesses whether the logs are the rows or the columns, when a heading such as "Ann, Bob" could be
 * names or a title. The main clue is that logs usually begin with the same term.
 */
function directionOf(
  heading: CellRow,
  names: readonly string[],
  rows: readonly CellRow[],
  hasIndexes: boolean,
): "rows" | "columns" | "unknown" {
  const labels = heading.cells.slice(hasIndexes ? 1 : 0).filter(Boolean);
  const first = rows[0]?.cells ?? [];
  if (first.length !== heading.cells.length || first.some(isList)) return "rows";
  if (hasIndexes && countsUp(indexesOf(rows))) return "columns";

  const isProse = names.some(
    (name) => LOG_LABEL.test(name) || (!heading.isPlaced && /^\p{Ll}+$/u.test(name)),
  );
  if (hasIndexes || isProse || labels.length > names.length || !first.every(isTermCell)) {
    return "rows";
  }

  const agree = (cells: readonly string[]) => new Set(cells.filter(hasNumbers)).size === 1;
  if (agree(first) === agree(columnOf(rows, 0))) return "unknown";
  if (!agree(first)) return "rows";

  const mayBeIndexes = countsUp(indexesOf(rows));
  return heading.isPlaced && !mayBeIndexes ? "columns" : "unknown";
}

/** The error message for the first row that doesn't fit the headings, if there is one. */
function misfitIn(
  heading: CellRow,
  rows: readonly CellRow[],
  hasIndexes: boolean,
): string | undefined {
  const indexes = indexesOf(rows);
  for (const [at, { line, cells, isPlaced }] of rows.entries()) {
    if (cells.some((cell, column) => column > 0 && hasNumbers(cell) && !heading.cells[column])) {
      return `Line ${line} has a term in a column for which line ${heading.line} names no server.`;
    }

    if (!heading.isPlaced && !isPlaced && cells.length < heading.cells.length) {
      return (
        `Line ${line}: which servers have these entries? Each server has a column, but the empty ` +
        "cells can’t be seen. Write a dash in each."
      );
    }

    const mustCount = hasIndexes || (heading.cells[0] === "" && hasNumbers(cells[0] ?? ""));
    if (mustCount && !countsUp(indexes.slice(0, at + 1))) {
      return `Line ${line}: the indexes in the first column must count up, as 1, 2, 3 do.`;
    }
  }

  return undefined;
}

function serverOf(label: string): Pick<PastedRow, "name" | "remarks"> {
  const [name = "", ...remarks] = label
    .replace(/:$/, "")
    .split(/ ?[()] ?/)
    .filter(Boolean);
  return { name: name.replace(/ log$/i, ""), remarks };
}

function termsBelow(
  name: string,
  column: number,
  rows: readonly CellRow[],
): Result<readonly string[], string> {
  const cells = columnOf(rows, column);
  const end = cells.findLastIndex((cell) => !isBlank(cell)) + 1;
  const terms: string[] = [];
  for (const [at, cell] of cells.slice(0, end).entries()) {
    const place = `Line ${rows[at]?.line}, column ${name}`;
    if (isBlank(cell)) return fail(`${place}: the entry is missing, but a log has no gaps.`);
    // A table of one row has each whole log in a cell.
    const words = rows.length === 1 ? (cell.match(/\([^()]*\)|[^ ,;[\]]+/g) ?? []) : [cell];
    for (const word of words) {
      const term = termOf(word);
      if (!term.ok) return fail(`${place}: ${term.error}`);
      terms.push(word);
    }
  }

  return ok(terms);
}
