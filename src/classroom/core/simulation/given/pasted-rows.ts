/** Splits a pasted table into rows, and each row into a name, words and remarks. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import { MAX_VOTERS } from "../inputs/setup.ts";
import { CORNER_LABEL, CRASHED, INDEX_LABEL, NO_ENTRY, STATE } from "./labels.ts";

export interface PastedText {
  /** The line's number, counted from 1. */
  readonly line: number;
  readonly text: string;
}

export interface PastedRow extends PastedText {
  readonly name: string;
  /** How the name is separated from the terms: as in "S1: 1", "(a) 1", "S1,1" or "S1 1". */
  readonly mark: "colon" | "bracket" | "cell" | "space" | "none";
  /** The text after the name, with a pipe for each tab. */
  readonly tail: string;
  readonly words: readonly string[];
  readonly remarks: readonly string[];
  /** The entries' indexes, if the row writes them out as in `[2:t1]`. */
  readonly indexes: readonly number[];
}

export interface PastedTable {
  readonly rows: readonly PastedRow[];
  /** Table borders and Markdown's code fences. */
  readonly borders: readonly PastedText[];
  /** Lines that hold only separators or brackets. */
  readonly emptyRows: readonly PastedText[];
}

/** The logs of a table, whichever way it is laid out. */
export interface TableLayout {
  readonly servers: readonly PastedRow[];
  /** The row of indexes. */
  readonly header: PastedRow | undefined;
  /** The rows that were read as servers, but might be titles or notes. */
  readonly doubtful: readonly PastedRow[];
  /** Sentences on what was skipped. */
  readonly notes: readonly (string | false)[];
  /** Sentences on what was assumed, which may also explain a refusal. */
  readonly doubts: readonly (string | false)[];
}

/** The most rows that are read: far more than a cluster's logs and their titles need. */
const MOST_ROWS = 100;
/** A table border or a Markdown code fence. A single dash doesn't match: it means an empty log. */
const BORDER = /^(?:(?=.*(?:[-=─━═]{2}|\| *:-|-: *\|))[-=+:|\s\u2500-\u257f]+|\s*```\w*\s*)$/;
/** A row with one dash in each cell: either Markdown's line below the headings, or an empty log. */
const DASH_CELLS = /^[ |]*-(?: *\| *-)+[ |]*$/;
/** A row of only separators and brackets. `[]` and `{}` don't match: they mean an empty log. */
const EMPTY_ROW = /^(?!.*(?:\[\s*\]|\{\s*\}))[\s,;|│┃[\]{}]*$/;
/** A list with one number on each line, as JSON is printed. */
const TALL_LIST = /\[(?:\n[ \t]*\d+,?)+\n[ \t]*\],?/g;
/** A quoted CSV cell, inside which commas are not separators. */
const QUOTED_CELL = /(?<=[,;] ?)"(?:[^"\n()]|"")*"(?=[,;]|$)|^"[\d, ]+"(?=[,;])/gm;
/** A list marker, such as the "1." of "1. S1: 1 1 2". It matches only if a name follows. */
const LIST_MARK =
  /^\(?(?:\d+|[a-z])[.)][ |]+(?=(?:\p{L}[\p{L}\d_ -]{0,20}[:=]|\p{L}+ ?\d+ |\(\w\))(?:[^\p{L}]|empty|none)*$)/u;
/** A server's state that is written beside its log, such as "currentTerm=3". */
const STATE_VALUE = new RegExp(
  String.raw`(?<=[^ |])[ ,|]{1,3}(?:${STATE})(?: ?[:=] ?|(?<!\bterm) |(?<=[,|] ?term) )(?:\w+\b|-)(?!,? ?\d)`,
  "gi",
);
/** The "log=" of "S1: log=[1, 2]". */
const LOG_KEY = /(?<=[:,] ?)log ?[:=]/i;
/** What separates two logs that share a line. */
const BETWEEN_LOGS = / \/ |;(?= ?[\p{L}(])|; (?=\d+ )|(?<=\]), ?(?=\[)/u;
const ROLE = /\(?\b(leader|follower)\b(?:,? (?:for |of |in )?term \d+)?\)?/i;
const ROLE_CELL = /^[ |]*(?:leader|follower) *[\t|]/i;
/** Words in parentheses after a server's name or at the end of its line. */
const ASIDE = /(?<=[^ |][ |]{0,3})\((?!empty|none)(\p{L}{2}[^()]*)\)(?= ?[:=|]| ?$)/giu;
const ASIDE_BETWEEN_ENTRIES = /(?<=\b\d{1,3}\]?)[ ,]{0,2}\((\p{L}{2}[^()]*)\)(?=[ ,]{1,2}\[?\d)/gu;
const SPACED_CORNER = new RegExp(String.raw`^ *(server|node|peer) +1 +(?:2|${STATE})\b`, "i");
const COLUMN_HEADING = /\b(?:entry|index|idx|slot) ?#?(\d+)\b/gi;
const INDEXED_ENTRY = /\b(\d+):t(\d+)\b/gi;
/** The ways to write a server's name: "Server 1:", "(a)" or "1.", "Server 1", and plain words. */
const NAME_FORMS = [
  /^(\p{L}[^:=|]*|\d+ ?|\(\w+\) ?)[:=]/u,
  /^\(?(\p{L}\w*(?=[).])|\d+(?=[).] ))[).]/u,
  /^((?:server|node|peer|replica|follower) \d+)\b/i,
  /^([\p{L}#][^ ,;|[]*(?: (?!empty|none)[\p{L}#]+(?= |$))*)/u,
];

export function pastedTableOf(lines: readonly PastedText[]): Result<PastedTable, string> {
  const borders = lines.filter(({ text }) => isBorder(text));
  const parts = lines
    .filter(({ text }) => !isBorder(text))
    .flatMap(({ line, text }) =>
      withPlainIndexes(text)
        .replaceAll("`", "")
        .split(BETWEEN_LOGS)
        .map((part) => ({ line, text: part })),
    );

  const filled = parts.filter(({ text }) => !EMPTY_ROW.test(text));
  if (filled.length > MOST_ROWS) {
    return fail(`A cluster has at most ${MAX_VOTERS} servers, but here are ${filled.length} rows.`);
  }

  const emptyRows = parts.filter(({ line }) => !filled.some((part) => part.line === line));
  const rows = withNumberedNames(filled.map(rowOf));
  const rules = rows.filter((row) => isShortRule(row, rows, borders));

  return ok({
    rows: rows.filter((row) => !rules.includes(row)),
    borders: [...borders, ...rules],
    emptyRows,
  });
}

export function isBorder(text: string): boolean {
  return BORDER.test(text);
}

/** Whether the row is a heading without numbers, such as "log index" or "Server | Log". */
export function isHeading({ name, words }: Pick<PastedRow, "name" | "words">): boolean {
  return (INDEX_LABEL.test(name) || CORNER_LABEL.test(name)) && !/\d/.test(words.join(""));
}

export function countsUp(numbers: readonly (string | number | undefined)[]): boolean {
  return (
    numbers.length > 0 && numbers.every((each, at) => Number(each) === Number(numbers[0]) + at)
  );
}

/** The normalised lines, without blank ones. A line of tabs is kept: it is an empty table row. */
export function linesIn(pasted: string): readonly PastedText[] {
  const lines = pasted
    .normalize("NFKC")
    .replace(QUOTED_CELL, withoutCommas)
    .replace(/[\p{Cf}*"]/gu, "")
    .replace(/\r\n|[\r\u2028\u2029]/g, "\n")
    .replace(TALL_LIST, (list) => list.replace(/\s/g, "") + list.replace(/[^\n]/g, ""))
    .split("\n")
    .map((text, at) => ({ line: at + 1, text }))
    .filter(({ text }) => /[^ ]/.test(text));

  return withPlainCorner(lines);
}

/**
 * Removes the commas from a quoted cell. A cell such as "leader, crashed" keeps its comma, and is
 * put in parentheses to become a remark.
 */
function withoutCommas(cell: string): string {
  return CRASHED.test(cell.slice(1, -1)) ? `(${cell})` : cell.replace(/[,;]/g, " ");
}

/**
 * Rewrites the heading "Server 1 2 3" as "Name 1 2 3", so that it isn't read as Server 1's log. The
 * line is a heading if the logs below have other names, or include a Server 1.
 */
function withPlainCorner(lines: readonly PastedText[]): readonly PastedText[] {
  const at = lines.findIndex(({ text }) => /\d +\d/.test(text) || SPACED_CORNER.test(text));
  const heading = lines[at];
  const corner = SPACED_CORNER.exec(heading?.text ?? "")?.[1];
  if (!heading || !corner || !countsUp(heading.text.match(/\d+/g) ?? [])) return lines;

  const below = lines.slice(at + 1).map(({ text }) => text.trim().toLowerCase().split(/[ :]+/));
  const namesakes = below.filter(([word]) => word === corner.toLowerCase());
  const isHeader =
    namesakes.length > 0 ? namesakes.some(([, number]) => number === "1") : below.length > 1;
  const text = heading.text.replace(corner, "Name".padEnd(corner.length));

  return isHeader ? lines.with(at, { ...heading, text }) : lines;
}

/** Rewrites headings such as "Server, Entry 1, Entry 2" as the row of indexes "Server|1|2". */
function withPlainIndexes(text: string): string {
  const indexes = Array.from(text.matchAll(COLUMN_HEADING), ([, index]) => index);
  if (indexes.length < 2) return text;
  const [corner = "", ...more] = text.replace(COLUMN_HEADING, "").match(/[^\s,;|]+/g) ?? [];
  if (more.length > 0) return text;
  return [CORNER_LABEL.test(corner) ? corner : "index", ...indexes].join("|");
}

/** Whether a row of dashes is Markdown's line below the headings, rather than an empty log. */
function isShortRule(
  row: PastedRow,
  rows: readonly PastedRow[],
  borders: readonly PastedText[],
): boolean {
  if (!DASH_CELLS.test(row.text)) return false;
  const others = rows.filter(({ text }) => text.includes("|") && !DASH_CELLS.test(text));
  if (others.some(({ name }) => name !== "")) return true;
  const [first] = others;
  if (first?.line !== row.line - 1 || borders.some(({ text }) => text.includes("|"))) return false;
  return countsUp(first.words) || !others.some(({ text }) => text.includes("-"));
}

/** Makes the number in "Host 1" part of the name, if it ends a cell or counts up by row. */
function withNumberedNames(rows: readonly PastedRow[]): readonly PastedRow[] {
  const open = rows.filter(
    ({ name, mark, tail }) => mark === "space" && /^ \d+\b/.test(tail) && !INDEX_LABEL.test(name),
  );
  const endsCell = ({ tail }: PastedRow): boolean => /^ \d+ ?\|/.test(tail);
  const numbersOf = (some: readonly PastedRow[]) => some.map(({ words }) => words[0]);
  const areCells = (some: readonly PastedRow[]): boolean =>
    some.every(endsCell) && new Set(numbersOf(some)).size === some.length;

  const isNumbered = (row: PastedRow): boolean => {
    const namesakes = open.filter(({ name }) => name === row.name);
    if (namesakes.length > 1) {
      const hasTerms = namesakes.some(({ words }) => /^\d+$/.test(words[1] ?? ""));
      return areCells(namesakes) || (hasTerms && countsUp(numbersOf(namesakes)));
    }

    // "Alice 1" before a tab is a name and a term, unless other rows have a cell for their name.
    const cells = open.filter(endsCell);
    const hasNameCells =
      rows.some(({ name, mark }) => mark === "cell" && !INDEX_LABEL.test(name)) ||
      rows.some(({ text }) => ROLE_CELL.test(text)) ||
      (cells.length > 1 && countsUp([0, ...numbersOf(cells)]));

    return /^\D{2,}$/.test(row.name) && endsCell(row) && hasNameCells && areCells(cells);
  };

  return rows.map((row) => {
    if (!open.includes(row) || !isNumbered(row)) return row;
    const [number, ...words] = row.words;
    const tail = row.tail.replace(/^ \d+/, "");
    return { ...row, name: `${row.name} ${number}`, mark: markBefore(tail), tail, words };
  });
}

function rowOf({ line, text }: PastedText): PastedRow {
  const [data = "", remark = ""] = text.split(/\s(?:<-+|←) ?(?=\p{L})/u);
  const indexes = Array.from(data.matchAll(INDEXED_ENTRY), ([, index]) => Number(index));

  const bare = withoutAsides(
    data
      .replace(INDEXED_ENTRY, "$2")
      // Tabs separate cells, except after a colon, where they only align the terms.
      .replace(/(:\s*)|[\t│┃]/g, (_, colon: string | undefined) => colon ?? "|")
      .replace(/\s+/g, " ")
      .replace(/^[ |]*(?:[-•] (?=[\p{L}(]))?/u, ""),
  );

  const { cells, values } = withoutState(bare.cells);
  const remarks = [...bare.asides, ...values, remark].filter(Boolean);

  // Remove a role such as "leader". It becomes the name if the server has no other.
  const role = /^follower \w+ ?[:|]/i.test(cells) ? undefined : ROLE.exec(cells);
  const rest = (role ? cells.replace(ROLE, " ") : cells)
    .replace(/^[ :|]+/, "")
    .replace(LIST_MARK, "")
    .trim();

  const label = INDEX_LABEL.test(remark.trim()) ? "index" : (role?.[1] ?? "");
  const { name, mark, tail } = nameIn(rest) ?? { name: label, mark: "none", tail: rest };

  const words = tail
    .replace(/([|,;]) ?(?=[|,;])/g, "$1-")
    .split(/[ ,;|[\](){}]+/)
    .filter(Boolean);
  if (/^(?:role|state)$/i.test(words.at(-1) ?? "")) words.pop();
  const end = words.findLastIndex((word) => !NO_ENTRY.test(word)) + 1;

  // A line without terms is prose, unless it looks like a server: "S3", "(c)", "Alice:", "Bob -".
  const isProse =
    words.length === 0 && !/\d|^.?$/u.test(name) && /^[^:=()[|]+$| \S{2,}:$/.test(rest);
  const shown = isProse && !isHeading({ name, words }) ? [name] : words.slice(0, end);
  return { line, text, name, mark, tail, remarks, indexes, words: shown };
}

/**
 * Takes remarks in parentheses out of the text. Roles are left in. So is "(crashed)" between
 * entries, because it doesn't say whether the server is still down.
 */
function withoutAsides(text: string): { cells: string; asides: readonly string[] } {
  const isRole = (aside: string): boolean => ROLE.exec(aside)?.[0] === aside;
  const staysBetween = (aside: string): boolean => isRole(aside) || CRASHED.test(aside);
  const asidesBy = (form: RegExp) => Array.from(text.matchAll(form), ([, aside = ""]) => aside);
  const between = asidesBy(ASIDE_BETWEEN_ENTRIES).filter((aside) => !staysBetween(aside));
  const cells = text
    .replace(ASIDE_BETWEEN_ENTRIES, (whole, aside: string) => (staysBetween(aside) ? whole : ""))
    .replace(ASIDE, (whole) => (isRole(whole) ? whole : ""));
  return { cells, asides: [...between, ...asidesBy(ASIDE)] };
}

/**
 * Takes state such as "term=3" out of the text, but only if a log remains. In "S1: term=1, term=2",
 * the values are the log.
 */
function withoutState(text: string): { cells: string; values: readonly string[] } {
  const cells = text.replace(STATE_VALUE, "").replace(LOG_KEY, "");
  if (!/[:=|].*[-\d[]|\d \d/.test(cells)) return { cells: text, values: [] };
  const values = (text.match(STATE_VALUE) ?? []).map((each) => each.replace(/.*[ :=]/, ""));
  return { cells, values };
}

function nameIn(text: string): Pick<PastedRow, "name" | "mark" | "tail"> | undefined {
  if (NO_ENTRY.test(text.replace(/[()]/g, ""))) return undefined;
  const found = NAME_FORMS.map((form) => form.exec(text)).find(Boolean);
  const [whole = "", name = ""] = found ?? [];
  const cell = text.slice(0, Math.max(0, text.search(/[|,;]/))).trim();
  if (cell.length > whole.length && isOnlyName(cell)) {
    return { name: cell, mark: "cell", tail: text.slice(cell.length) };
  }

  if (!found) return undefined;
  const tail = text.slice(whole.length);
  const bare = name.replace(/[()]/g, "").trim();
  if (whole === name) return { name: bare, mark: markBefore(tail), tail };

  return { name: bare, mark: /[:=]$/.test(whole) ? "colon" : "bracket", tail };
}

/** Such as "eu west-1" or "10.0.0.1": no part of the cell could be an entry. */
function isOnlyName(cell: string): boolean {
  const isName = /^(?:\p{L}|\d+\.\d+\.)[^:=,;([]*$/u.test(cell);
  return isName && !cell.split(" ").some((word) => /^\d+$/.test(word) || NO_ENTRY.test(word));
}

function markBefore(tail: string): PastedRow["mark"] {
  return /^ ?[|,;]/.test(tail) ? "cell" : "space";
}
