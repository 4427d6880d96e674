/** Reads a table that has a row for each server. */
import { type Result, fail, ok, plural } from "../../../../core/base/index.ts";
import { joinedRows } from "./continued-rows.ts";
import type { NarrowedTable } from "./further-columns.ts";
import { CORNER_LABEL, INDEX_LABEL, NAME_LABEL, ROLE_NAME, isIndexLabel } from "./labels.ts";
import { columnsNote, lineNumbersText, quoted, skippedNote } from "./notes.ts";
import { checkForPairs } from "./pairs.ts";
import {
  type TableLayout,
  type PastedRow,
  type PastedText,
  countsUp,
  isHeading,
  pastedTableOf,
} from "./pasted-rows.ts";
import { hasServerName, isCaption, isStateRow, kindsOf } from "./titles.ts";

interface SortedRows extends Pick<TableLayout, "servers" | "header" | "doubtful"> {
  readonly titles: readonly PastedRow[];
}

export function layoutByRows({
  lines,
  further,
  numbered,
}: NarrowedTable): Result<TableLayout, string> {
  const table = pastedTableOf(lines);
  if (!table.ok) return table;

  const { rows, borders, emptyRows } = table.value;
  const asides = [...rows.filter((row) => isStateRow(row, rows)), ...repeatedIndexRows(rows)];
  const rest = rows.filter((row) => !asides.includes(row));
  const kinds = kindsOf(rest);
  const logs = new Set(rest.filter((_, at) => kinds[at] !== "title").map(({ line }) => line));
  const pairs = checkForPairs(lines.filter(({ line }) => logs.has(line)));
  if (!pairs.ok) return pairs;

  const joined = joinedRows(rest);
  if (!joined.ok) return joined;

  const sorted = sortedRows(joined.value.rows, borders);
  if (!sorted.ok) return sorted;

  const { servers, header, titles, doubtful } = sorted.value;
  if (isNumberedBothWays(sorted.value)) {
    return fail(
      "Both the rows and the columns are numbered. Which are the servers? Call them S1, S2 and so on.",
    );
  }

  const roles = loneRoles(servers);
  const { wrapped } = joined.value;

  // Without names, an empty row may have been meant as a server.
  const mayBeLog =
    servers.every(({ name }) => name === "") && emptyRows.some(({ text }) => !/[[\]]/.test(text));

  return ok({
    servers,
    header,
    doubtful: [...doubtful, ...roles],
    notes: [
      skippedNote([...titles, ...asides], [...borders, ...emptyRows]),
      mayBeLog && "Write a dash for an empty log.",
      columnsNote(further),
    ],
    doubts: [
      pairs.value,
      numbered !== undefined &&
        `Line ${numbered} is read as headings, with a column for each entry.`,
      wrapped.length > 0 &&
        `${lineNumbersText(wrapped)} ${plural(wrapped.length, "is", "are")} read as part of the log above.`,
      indexHint(sorted.value),
      headingsHint(servers),
      titleHint(doubtful),
      ...roles.map(roleHint),
    ],
  });
}

/** The rows of indexes, if there are several and all count from 1. Such rows can be skipped. */
function repeatedIndexRows(rows: readonly PastedRow[]): readonly PastedRow[] {
  const all = rows.filter(({ name, words }) => isIndexLabel(name) && words.length > 0);
  return all.length > 1 && all.every(({ words }) => countsUp([0, ...words])) ? all : [];
}

function isNumberedBothWays({ servers, header }: SortedRows): boolean {
  return (
    header !== undefined &&
    servers.length > 1 &&
    servers.every(({ name }) => name === "") &&
    countsUp(servers.map(({ words }) => words[0])) &&
    servers.some(({ words }) => words.length > header.words.length)
  );
}

function sortedRows(
  rows: readonly PastedRow[],
  borders: readonly PastedText[],
): Result<SortedRows, string> {
  const kinds = kindsOf(rows);
  const unskipped = rows.filter((_, at) => kinds[at] !== "title");
  const above = rows.filter(({ line }) => line <= (unskipped[0]?.line ?? 0));
  const header = unskipped.find((row) => isHeader(row, unskipped, above, borders));
  const logs = unskipped.filter((row) => row !== header);

  // A title between two logs may begin a second table, so it is not simply skipped.
  const inside = rows
    .filter((_, at) => logs.some((log) => rows.indexOf(log) < at))
    .filter((row) => logs.some((log) => rows.indexOf(log) > rows.indexOf(row)))
    .filter((row) => !unskipped.includes(row) && !isHeading(row));

  const caption = inside.find(isCaption);
  if (caption !== undefined) {
    return fail(
      `Line ${caption.line}: ${quoted(caption)} looks like a title, but stands between logs. ` +
        "Paste one table, or delete that line.",
    );
  }

  const servers = rows.filter((row) => logs.includes(row) || inside.includes(row));
  // Under a heading such as "Server", a row's first number is the server's name.
  const hasNameColumn = above.some(({ name }) => NAME_LABEL.test(name));

  return ok({
    servers: servers.map((row) =>
      hasNameColumn && row.name === ""
        ? { ...row, name: row.words[0] ?? "", words: row.words.slice(1) }
        : row,
    ),
    header,
    titles: rows.filter((row) => row !== header && !servers.includes(row)),
    doubtful: servers.filter((row) => kinds[rows.indexOf(row)] !== "log"),
  });
}

/**
 * Whether this is the row of indexes. Either its label says so, or it is the first row, has no
 * name, counts up, and is set apart from the logs.
 */
function isHeader(
  row: PastedRow,
  rows: readonly PastedRow[],
  above: readonly PastedRow[],
  borders: readonly PastedText[],
): boolean {
  if (INDEX_LABEL.test(row.name) || CORNER_LABEL.test(row.name)) return countsUp(row.words);
  const [first, ...others] = rows;
  if (row !== first || row.name !== "" || !spansAll(row, others)) return false;
  const rules = borders.filter(({ text }) => text.includes("|"));
  return (
    above.some(({ name }) => INDEX_LABEL.test(name)) ||
    others.some(({ name }) => name !== "") ||
    (others.length > 0 && rules.length === 1 && rules[0]?.line === row.line + 1)
  );
}

function spansAll(row: PastedRow, rows: readonly PastedRow[]): boolean {
  return countsUp(row.words) && rows.every(({ words }) => words.length <= row.words.length);
}

/** A hint that the first log, which counts up, may really be the row of indexes. */
function indexHint({ servers, header }: SortedRows): string | false {
  const [first] = servers;
  if (header !== undefined || first === undefined || !spansAll(first, servers)) return false;
  if (first.name !== "" && (first.words.length < 2 || hasServerName(first, servers))) return false;
  const how = first.name === "" ? "begin it with" : "call it";
  return `Line ${first.line} is read as a log. If it has the indexes, ${how} "index".`;
}

/** A hint that a first line of bare names, such as "e1;e2", may really be headings. */
function headingsHint(servers: readonly PastedRow[]): string | false {
  const bare = servers.filter(({ line, tail }) => line === servers[0]?.line && !/[^ ;]/.test(tail));
  return (
    bare.length > 1 &&
    `Line ${bare[0]?.line} is read as servers with empty logs. If it has the headings, delete it.`
  );
}

function titleHint(doubtful: readonly PastedRow[]): string | false {
  if (doubtful.length === 0) return false;
  const read = plural(doubtful.length, "is read as a log", "are read as logs");
  return `${lineNumbersText(doubtful)} ${read}. Delete any that is a title or a page number.`;
}

/** Finds a row such as "Leader: 1", which may say who leads instead of being a log. */
function loneRoles(servers: readonly PastedRow[]): readonly PastedRow[] {
  const [row, ...more] = servers.filter(({ name }) => ROLE_NAME.test(name));
  return row?.words.length === 1 && more.length === 0 && servers.length > 2 ? [row] : [];
}

function roleHint(row: PastedRow): string {
  return `Line ${row.line} is read as a server with one entry. Does it only say who has that role? Then delete it.`;
}
