/** Reads a table of logs as people type it, or copy it from a quiz, a spreadsheet or Markdown. */
import { type Result, fail, listOf, ok, plural } from "../../../../core/base/index.ts";
import { MAX_VOTERS } from "../run/setup.ts";
import { GIVEN_LIMITS, type GivenLogs, brokenRuleIn, nameInSentence } from "./given-logs.ts";
import {
  CORNER_LABEL,
  CRASHED,
  INDEX_LABEL,
  NO_ENTRY,
  type PastedRow,
  type PastedTable,
  type PastedText,
  countsUp,
  isHeading,
  pastedTableOf,
} from "./pasted-rows.ts";
import { hasServerName, isCaption, kindsOf } from "./titles.ts";

export interface NamedLogs {
  readonly names: readonly string[];
  readonly logs: GivenLogs;
  /** The servers that are down, counted from 0. */
  readonly crashed?: readonly number[];
}

/** What each row of a table is. */
interface Layout {
  readonly servers: readonly PastedRow[];
  /** The row of indexes. */
  readonly header: PastedRow | undefined;
  readonly titles: readonly PastedRow[];
  /** The servers that might be titles. */
  readonly doubtful: readonly PastedRow[];
}

const NAME_COLUMN = /^(?:server|node|peer|name)(?: name| id)?$/i;
/** A note quotes or counts this much of what it is about. */
const QUOTED_LETTERS = 24;
const LINES_NAMED = 6;

/**
 * Returns the logs, with a note on all that was skipped or assumed. Or it returns a sentence on what
 * can't be read, or on the rule of Raft that the logs break.
 */
export function readLogTable(text: string): Result<NamedLogs & { note: string }, string> {
  if (text.length > GIVEN_LIMITS.text) {
    return fail(`A table has at most ${GIVEN_LIMITS.text} characters.`);
  }
  const table = pastedTableOf(text);
  if (!table.ok) return table;
  const layout = layoutOf(table.value);
  if (!layout.ok) return layout;
  const { servers, header, titles, doubtful } = layout.value;
  if (servers.length === 0) return fail("Type a line of terms for each server, such as 1 1 2.");
  if (servers.length > MAX_VOTERS) {
    return fail(
      `A cluster has at most ${MAX_VOTERS} servers, but here are ${servers.length} logs.`,
    );
  }
  const read = logsIn(servers, header);
  if (!read.ok) return read;
  const { logs } = read.value;
  const names = servers.map(({ name }, at) => name || `S${at + 1}`);
  const doubts = [indexHint(layout.value), titleHint(doubtful), read.value.note];
  const twice = names.find((name, at) => names.indexOf(name) < at);
  if (twice !== undefined) {
    return fail(sentences([`Two servers are called ${twice}. Give each its own name.`, ...doubts]));
  }
  const broken = brokenRuleIn(logs, names);
  if (broken !== undefined) return fail(sentences([broken, ...doubts]));
  const crashed = servers.flatMap(({ remarks }, server) =>
    remarks.some((remark) => CRASHED.test(remark)) ? [server] : [],
  );
  const down = names.filter((_, server) => crashed.includes(server)).map(nameInSentence);
  const note = sentences([
    ...skippedNotes(table.value, titles, servers),
    ...doubts,
    down.length > 0 && `${listOf(down)} will be down.`,
    servers.some(({ remarks }) => remarks.some((remark) => !CRASHED.test(remark))) &&
      'Remarks other than "crashed" have no effect.',
  ]);
  return ok({ names, logs, crashed, note });
}

export function writeLogTable({ names, logs, crashed = [] }: NamedLogs): string {
  const lines = logs.map((log, at) => `${names[at] ?? `S${at + 1}`}: ${log.join(" ") || "-"}`);
  return lines.map((line, at) => (crashed.includes(at) ? `${line} (crashed)` : line)).join("\n");
}

function layoutOf({ rows, borders }: PastedTable): Result<Layout, string> {
  const kinds = kindsOf(rows);
  const unskipped = rows.filter((_, at) => kinds[at] !== "title");
  const above = rows.filter(({ line }) => line <= (unskipped[0]?.line ?? 0));
  const header = unskipped.find((row) => isHeader(row, unskipped, above, borders));
  const logs = unskipped.filter((row) => row !== header);
  // Titles stand around a table. Between its logs, they may begin a second one.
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
  // Under the heading "Server", a number is a name.
  const hasNameColumn = above.some(({ name }) => NAME_COLUMN.test(name));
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

/** A row of indexes says so, or is the first, has no name, and is set apart from the logs. */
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

function logsIn(
  servers: readonly PastedRow[],
  header: PastedRow | undefined,
): Result<{ logs: GivenLogs; note?: string }, string> {
  const indexed = servers.find(({ indexes }) => indexes.length > 0);
  const start = Number(header?.words[0] ?? indexed?.indexes[0] ?? 1);
  const shown: (readonly number[])[] = [];
  for (const row of servers) {
    const terms = termsIn(row);
    if (!terms.ok) return fail(`Line ${row.line}: ${terms.error}`);
    const { indexes, words } = row;
    const isInOrder = indexes.length === words.length && countsUp([start - 1, ...indexes]);
    if (indexes.length > 0 && !isInOrder) {
      return fail(`Line ${row.line}: the indexes of its entries must count up from ${start}.`);
    }
    shown.push(terms.value);
  }
  const whole = fromIndexOne(shown, start);
  if (whole.ok) return whole;
  return fail(
    `The indexes in line ${(header ?? indexed)?.line} begin at ${start}, but ${whole.error}. ` +
      `Delete ${header ? "that line" : "the indexes"} to count from 1.`,
  );
}

/** Logs that share their first entry agree before it, and the terms there change no answer. */
function fromIndexOne(
  shown: GivenLogs,
  start: number,
): Result<{ logs: GivenLogs; note?: string }, string> {
  if (start === 1) return ok({ logs: shown });
  if (start < 1 || !Number.isInteger(start)) return fail("a log begins at 1");
  const term = shown[0]?.[0];
  if (term === undefined || shown.some(([first]) => first !== term)) {
    return fail("the logs don’t share that entry, so they may differ before it");
  }
  const { entries } = GIVEN_LIMITS;
  if (shown.some((log) => start - 1 + log.length > entries)) {
    const note = `A log has at most ${entries} entries, so your index ${start} is entry 1 here.`;
    return ok({ logs: shown, note });
  }
  return ok({
    logs: shown.map((log) => [...Array.from({ length: start - 1 }, () => term), ...log]),
    note: `The entries before index ${start} are taken to be from term ${term}.`,
  });
}

function termsIn({ name, words }: PastedRow): Result<readonly number[], string> {
  const { entries, term: highest, name: longest } = GIVEN_LIMITS;
  if (words.length > entries) return fail(`a log has at most ${entries} entries.`);
  if (INDEX_LABEL.test(name)) return fail("a table has one row of indexes, which count up from 1.");
  const terms: number[] = [];
  for (const [at, word] of words.entries()) {
    if (NO_ENTRY.test(word)) return fail(`entry ${at + 1} is missing, but a log has no gaps.`);
    const term = /^\d+$/.test(word) ? Number(word) : 0;
    if (term < 1 || term > highest) {
      return fail(
        `"${word.slice(0, QUOTED_LETTERS)}" is not a term. Write only the term of each entry, ` +
          `from 1 to ${highest}, or a dash for an empty log.`,
      );
    }
    terms.push(term);
  }
  return name.length > longest ? fail(`a name has at most ${longest} characters.`) : ok(terms);
}

/** A first log that counts up may be the row of indexes, under a label that we don't know. */
function indexHint({ servers, header }: Layout): string | false {
  const [first] = servers;
  if (header !== undefined || first === undefined || !spansAll(first, servers)) return false;
  if (first.name !== "" && (first.words.length < 2 || hasServerName(first, servers))) return false;
  const how = first.name === "" ? "begin it with" : "call it";
  return `Line ${first.line} is read as a log. If it has the indexes, ${how} "index".`;
}

function titleHint(doubtful: readonly PastedRow[]): string | false {
  if (doubtful.length === 0) return false;
  const read = plural(doubtful.length, "is read as a log", "are read as logs");
  return `${linesOf(doubtful)} ${read}. Delete any that is a title or a page number.`;
}

function skippedNotes(
  { borders, emptyRows }: PastedTable,
  titles: readonly PastedRow[],
  servers: readonly PastedRow[],
): readonly (string | false)[] {
  const skipped = [...titles, ...borders, ...emptyRows];
  if (skipped.length === 0) return [];
  const isOneLine = skipped.every(({ line }) => line === skipped[0]?.line);
  const quotes = titles.slice(0, LINES_NAMED).map(quoted);
  const which = quotes.length === 0 ? "" : `, with ${listOf(quotes)}`;
  // Without names, an empty row may have been meant as a server.
  const mayBeLog =
    servers.every(({ name }) => name === "") && emptyRows.some(({ text }) => !/[[\]]/.test(text));
  return [
    `${linesOf(skipped)} ${isOneLine ? "is" : "are"} skipped${which}.`,
    mayBeLog && "Write a dash for an empty log.",
  ];
}

/** "Line 2", "Lines 1 and 5", or the first few and "3 more". */
function linesOf(rows: readonly PastedText[]): string {
  const lines = [...new Set(rows.map(({ line }) => line))].toSorted((a, b) => a - b);
  const named = lines.slice(0, LINES_NAMED).map(String);
  if (lines.length > named.length) named.push(`${lines.length - named.length} more`);
  return `${plural(lines.length, "Line")} ${listOf(named)}`;
}

function quoted({ text }: PastedText): string {
  const words = text.replace(/[\s,;|]+/g, " ").trim();
  return `"${words.length > QUOTED_LETTERS ? `${words.slice(0, QUOTED_LETTERS)}…` : words}"`;
}

function sentences(all: readonly (string | false | undefined)[]): string {
  return all.filter(Boolean).join(" ");
}
