/** Finds a table's title, its indexes, and the cells of each server, in a row or in a column. */
import { GIVEN_LIMITS } from "../inputs/given-logs.ts";
import { RANGE } from "./joined-terms.ts";
import { REMARK, TERM_IN_NAME } from "./plain-lines.ts";
import { type TableLine, WORD, cutAtSeparator } from "./table-lines.ts";

interface Cell {
  readonly line: number;
  readonly text: string;
}

export interface ServerCells {
  readonly line: number;
  /** Empty if the table gives none. */
  readonly name: string;
  readonly entries: readonly Cell[];
  readonly remarks: readonly string[];
  /** Only a space stands between the name and the terms. */
  readonly isSpaced?: boolean;
  /** The terms are typed one after the other, and so needn't stand below their indexes. */
  readonly isTyped?: boolean;
}

/** Why a line can't be read. `text` follows "Line 3". */
export interface LineFault {
  readonly line: number;
  readonly text: string;
}

export interface TableLayout {
  /** The lines that are skipped: titles, headings and questions. */
  readonly titles: readonly TableLine[];
  readonly indexes: readonly Cell[];
  readonly servers: readonly ServerCells[];
  readonly faults: readonly LineFault[];
}

const NO_LOG = " is not a server’s log.";

export const NO_ENTRY = /^(?:[-–—_∅]?|empty|none)$/i;
const INDEX_LABEL = /^(?:(?:log )?(?:index|indexes|indices|idx)|#)$/i;
/** A name has a letter or a colon, or is an IP address. */
const NAME = /\p{L}|:$|^(?:\d+\.){3}\d+$/u;
const NAMES_LABEL = /^(?:server|node|name)s?$/i;
const LOG_LABEL = /^(?:(?:logs?|terms|entries)\W*)+$/i;
/** A leader is often named unlike its followers, as in "L, F1, F2". */
export const LEADER = /lead|^L$/i;
/** State that is written like a log, as in "Current term: 3". */
const STATE_LABEL = /term\b|commit|\bvote(?!r)|index|^(?:total|sum|count)s?$/i;
/** Titles that read like a name and a term, as in "Figure 7". */
const CAPTION =
  /^\W*(?:fig|figure|table|exercise|problem|question|quiz|task|page|slide)\b|^#+ +\p{L}/iu;
/** A heading among the rows, as in "possible followers:". */
const GROUP = /^[\p{L} ]*\b(?:followers|servers|nodes|peers|replicas|logs):?$/iu;
/** A question or a sentence below the rows. */
const PROSE = /\p{L}{2} \p{L}.*\?$|^(?:\p{L}+[.,]? ){2,}(?!empty|none)\p{L}+\.?$/u;
/** A word such as "1/1/4", which is no part of a name, unlike an IP address. */
const JOINED_NUMBERS = /^(?!\d{2,3}(?:\.\d+){3}$)\d+(?:[^\p{L}\d]+\d+)+$/u;

const isNumber = (text: string): boolean => /^\d+$/.test(text);
const isEntry = (text: string): boolean =>
  /^[[({]?\d[\d\s,;)\]}]*$/.test(text) || RANGE.test(text) || NO_ENTRY.test(text);

const hasColon = ({ cells }: TableLine): boolean => cells[0]?.endsWith(":") === true;

export function layOut(lines: readonly TableLine[]): TableLayout {
  const heading = lines.findIndex((line, at) => namesColumns(line, lines.slice(at + 1)));
  const above = lines.slice(0, Math.max(0, heading));
  const [names, ...body] = lines.slice(heading);
  const hasColumns = heading >= 0 && above.every((line) => !isEntry(line.cells[0] ?? ""));
  return names && hasColumns ? byColumns(above, names, body) : byRows(lines);
}

/** Whether two names are of one series, as S1 and S2, or a and b. */
export function areAlike(one: string, other: string): boolean {
  const stemOf = (name: string): string => name.replace(/\d+|\b\p{L}\b/gu, "#");
  return one !== other && stemOf(one) === stemOf(other);
}

export function countsUp(cells: readonly Cell[]): boolean {
  const first = Number(cells[0]?.text);
  return cells.every(({ text }, at) => isNumber(text) && Number(text) === first + at);
}

/** Takes the remarks out of a server's name and entries. */
function serverOf(line: number, label: string, cells: readonly Cell[]): ServerCells {
  const texts = [label, ...cells.map(({ text }) => text)];
  const remarks = texts.flatMap((text) => Array.from(text.matchAll(REMARK), ([, is = ""]) => is));
  const typed = label.replace(REMARK, "").replace(/^\((.+)\):?$|^(\w)[.)]:?$|(.*):$/, "$1$2$3");
  const name = typed.trim() || (remarks.some((remark) => /^leader/i.test(remark)) ? "leader" : "");

  const entries = cells.flatMap((cell) => {
    const text = cell.text.replace(REMARK, "").trim();
    return text === "" && cell.text !== "" ? [] : [{ ...cell, text }];
  });
  const length = entries.findLastIndex(({ text }) => !NO_ENTRY.test(text)) + 1;
  return { line, name, entries: entries.slice(0, length), remarks };
}

// A row for each server.

function byRows(all: readonly TableLine[]): TableLayout {
  const end = all.findLastIndex(({ text }) => !PROSE.test(text.trim()));
  const table = all.slice(0, end + 1);
  const start = table.findIndex((line) => !isTitle(line, table));
  const isRow = ({ cells }: TableLine, at: number): boolean =>
    at >= start && at <= end && !GROUP.test(cells.join(" "));
  const titles = all.filter((line, at) => !isRow(line, at));
  const [first, ...below] = all.filter(isRow);
  if (first === undefined) return { titles, indexes: [], servers: [], faults: [] };

  const top = rowOf(first);
  const rows = below.map((line) => rowOf(line, NAMES_LABEL.test(top.name)));
  const isLabelled = INDEX_LABEL.test(top.name) || NAMES_LABEL.test(top.name);
  const isAboveNames = top.name === "" && rows.length > 0 && rows.every(({ name }) => name !== "");
  const hasIndexes = top.entries.length > 0 && countsUp(top.entries);
  // "Server 1 2 3" is a server's log, unless another line is Server 1.
  const numbers = rows
    .filter(({ name }) => name === top.name)
    .map(({ entries }) => entries[0]?.text);
  const isNumberedServer = numbers.length > 0 && !numbers.includes(top.entries[0]?.text);

  const faults = (below.length > 0 ? below : [first])
    .filter((line) => [top, ...rows].every((row) => isFootnote(line, row)))
    .map(({ line }) => ({ line, text: NO_LOG }));

  if (isLogHeading(first)) return named({ titles, indexes: [], servers: rows, faults });
  if (hasIndexes && (isLabelled || isAboveNames) && !isNumberedServer) {
    return named({ titles, indexes: top.entries, servers: rows, faults });
  }

  const servers = [top, ...below.map((line) => rowOf(line))];
  return named({ titles, indexes: [], servers, faults });
}

/** Whether the line is the heading "Server, Log". */
function isLogHeading({ cells: [corner = "", log = "", ...others] }: TableLine): boolean {
  return NAMES_LABEL.test(corner) && LOG_LABEL.test(log) && others.length === 0;
}

/** Whether a line above the table is a title: one that isn't written like the table's last row. */
function isTitle(line: TableLine, all: readonly TableLine[]): boolean {
  const last = all.at(-1) ?? line;
  const { name, entries } = rowOf(line);
  const [first = ""] = line.cells;
  if (CAPTION.test(line.text)) return true;
  if (line === last || !/\p{L}{2}/u.test(line.text)) return false;
  if (all.some(({ cells }) => areAlike(first, cells[0] ?? ""))) return false;
  if (areAlike(`${name} ${entries[0]?.text}`, rowOf(last).name)) return false;

  const terms = entries.filter(({ text }) => isNumber(text) || RANGE.test(text)).length;
  if (terms > 1 || name === "" || INDEX_LABEL.test(name)) return false;
  if (isMistyped(line, last)) return false;

  // Other headings must not be skipped, or their columns would pass for terms.
  const isProse = line.text.includes(", ") && !last.text.includes(", ");
  const hasCells = line.isSeparated && line.cells.filter(Boolean).length > 1 && !isProse;
  if (hasCells && last.isSeparated) return false;
  if (NAMES_LABEL.test(first) && (terms > 0 || STATE_LABEL.test(line.text))) return false;

  if (entries.length === 0) return !NO_ENTRY.test(line.cells.at(-1) ?? "");
  const isWrittenAlike = line.isSeparated === last.isSeparated && hasColon(line) === hasColon(last);
  const isShort = withoutDash(entries).length === 1 && name.length <= GIVEN_LIMITS.name;
  return !(isWrittenAlike && isShort && (terms === 1 || entries[0]?.text.length === 1));
}

/** Whether a line is a log with signs between its terms, as "Ann: 1/1/4", and not a title. */
function isMistyped(line: TableLine, last: TableLine): boolean {
  const { name, entries } = rowOf(line);
  const termsOf = (row: TableLine): string =>
    rowOf(row)
      .entries.map(({ text }) => text)
      .join(" ");
  const signOf = (row: TableLine): string | undefined => /[^\d\s]/.exec(termsOf(row))?.[0];
  if (!/^\d/.test(entries[0]?.text ?? "")) return false;
  if (/^leader$/i.test(name)) return true;
  if (hasColon(line) !== hasColon(last) || name.length > GIVEN_LIMITS.name) return false;

  // A title has words after its number, as in "Example: 5-node cluster".
  if (/^\d+[ -]\p{L}{2}/u.test(termsOf(line))) return false;

  const numbers = termsOf(line).match(/\d+/g) ?? [];
  if (signOf(line) === undefined || numbers.some(({ length }) => length === 4)) return false;
  return hasColon(line) || signOf(line) === signOf(last) || numbers.length > 3;
}

/** Whether a line has only words, and isn't a server like the `other` with an empty log. */
function isFootnote(line: TableLine, other: ServerCells): boolean {
  const { name, entries } = rowOf(line);
  const isMarked = line.isSeparated || hasColon(line) || NO_ENTRY.test(line.cells.at(-1) ?? "");
  return entries.length === 0 && !isMarked && !areAlike(name, other.name);
}

/** `hasName`: the first cell is a name, even if it is a number. */
function rowOf({ line, cells: all, isSeparated }: TableLine, hasName = false): ServerCells {
  const isSpaced = !isSeparated && all[0]?.endsWith(":") !== true;
  const cells = isSpaced ? wordsOf(all) : all;
  const [first = ""] = cells;
  const isNamed = first === "" || (NAME.test(first) && !isEntry(first)) || (hasName && isSeparated);

  const rest = cells.slice(Number(isNamed));

  // A table may have each whole log in one cell.
  const terms = isNamed && rest.length === 1 ? cutAtSeparator(rest[0] ?? "").cells : rest;
  const entries = terms.map((text) => ({ line, text }));
  return { ...serverOf(line, isNamed ? first : "", entries), isSpaced, isTyped: !isSeparated };
}

/** Joins the words before the first term into one name. */
function wordsOf(cells: readonly string[]): readonly string[] {
  const found = cells.findIndex(
    (cell, at) => isEntry(cell) || (at > 0 && JOINED_NUMBERS.test(cell)),
  );
  const end = found < 0 ? cells.length : found;
  return end === 0 ? cells : [cells.slice(0, end).join(" "), ...cells.slice(end)];
}

/** Whether the first term is part of a name such as "Server 1": another line has the same word. */
function isNumbered(server: ServerCells, all: readonly ServerCells[]): boolean {
  const { name, entries, isSpaced } = server;
  const number = entries[0]?.text ?? "";
  const isOfSeries = (each: ServerCells): boolean =>
    each.name === name ? each.entries[0]?.text !== number : each.name.replace(/ \d+$/, "") === name;
  return isSpaced === true && name !== "" && isNumber(number) && all.some(isOfSeries);
}

function withoutDash(entries: readonly Cell[]): readonly Cell[] {
  return entries.slice(Number(/^[-–—]$/.test(entries[0]?.text ?? "")));
}

/** Completes the names, and refuses rows that have none, or one that no server has. */
function named(layout: TableLayout): TableLayout {
  const rows = layout.servers;
  const whole = rows.map((row) => {
    const [number, ...entries] = row.entries;
    return isNumbered(row, rows) ? { ...row, name: `${row.name} ${number?.text}`, entries } : row;
  });

  // A dash after a name only separates it. But below indexes, a stray one is a missing entry.
  const hasDashes =
    layout.indexes.length === 0 ||
    whole.every(({ entries }) => entries.length === 0 || !isNumber(entries[0]?.text ?? ""));
  const servers = whole.map((row) =>
    hasDashes && row.isSpaced && row.name ? { ...row, entries: withoutDash(row.entries) } : row,
  );

  // The paper's Figure 7 has no name before its first log.
  const nameless = servers.find(
    ({ name }, at) => name === "" && (at > 0 || servers.some((each) => each.name === "S1")),
  );
  const faults = [...layout.faults];
  if (nameless && servers.some(({ name }) => name !== "")) {
    faults.push({ line: nameless.line, text: " has no name, unlike others." });
  }

  // Beside "east 1" and "east 2", the line "west 1 1" has one term or two.
  const hasNumbers = whole.some((row, at) => row !== rows[at]);
  const unclear = servers.find(
    ({ name, entries, isSpaced }) =>
      TERM_IN_NAME.test(name) ||
      (hasNumbers && isSpaced && entries.length > 0 && /^\D+$/.test(name) && !LEADER.test(name)),
  );
  if (unclear) faults.push({ line: unclear.line, text: " needs a colon after the name." });

  const other = servers.find(({ name }) => STATE_LABEL.test(name) || CAPTION.test(name));
  if (other !== undefined) {
    const misplaced = ": the indexes must stand above the logs, and count up.";
    faults.push({ line: other.line, text: INDEX_LABEL.test(other.name) ? misplaced : NO_LOG });
  }

  return { ...layout, servers, faults };
}

// A column for each server.

interface Heading {
  readonly text: string;
  /** Its position in aligned text. */
  readonly from: number;
}

const HEADING = /\S+(?: \d+\b)?(?: ?\(\p{L}{2}[^()]*\))*/gu;

function headingsOf({ text, cells, isSeparated }: TableLine): readonly Heading[] {
  if (isSeparated) return cells.map((cell) => ({ text: cell, from: 0 }));
  const phrases = /\S {2,}\S/.test(text) ? /\S+(?: \S+)*/g : HEADING;
  return Array.from(text.matchAll(phrases), (found) => ({ text: found[0], from: found.index }));
}

/** Whether the line has the servers' names, and only entries stand below it. */
function namesColumns(line: TableLine, below: readonly TableLine[]): boolean {
  const texts = headingsOf(line).map(({ text }) => text.replace(REMARK, "").trim());
  const [corner = "", ...others] = texts;
  const areNames = !isNumber(corner) && others.length > 0 && others.every((text) => !isEntry(text));
  const isNameless = ({ cells }: TableLine): boolean =>
    isEntry((cells[0] ?? "").replace(REMARK, ""));
  if (!areNames || below.length === 0 || isLogHeading(line)) return false;

  // Below names of one series, a word in the first column is a mistake, and no server's name.
  const isSeries = areAlike(texts.at(-1) ?? "", texts.at(-2) ?? "");
  if (below.filter(isNameless).length < below.length / (isSeries ? 2 : 1)) return false;

  if (line.text.includes(", ") && !below[0]?.text.includes(", ")) return false;
  if (INDEX_LABEL.test(corner) || isSeries) return true;
  const isCut = line.isSeparated ? below[0]?.isSeparated === true : /\S {2,}\S/.test(line.text);
  return isCut && !CAPTION.test(line.text);
}

function byColumns(
  titles: readonly TableLine[],
  heading: TableLine,
  body: readonly TableLine[],
): TableLayout {
  const headings = [...headingsOf(heading)];
  const indent = headings[0]?.from ?? 0;
  const hasBlankCorner = body.every(({ text }) => text.search(/\S(?!\S)/) < indent);
  if (hasBlankCorner) headings.unshift({ text: "", from: 0 });

  const rows: (readonly string[])[] = [];
  const faults: LineFault[] = [];
  for (const line of body) {
    const cells = heading.isSeparated ? line.cells : alignedCells(line, headings);
    if (cells === undefined || cells.length > headings.length) {
      const text = `: its terms don’t stand below the names in line ${heading.line}.`;
      faults.push({ line: line.line, text });
      break;
    }
    rows.push(cells);
  }

  const columns = headings.map(({ text }, at) =>
    serverOf(
      heading.line,
      text,
      body.map(({ line }, row) => ({ line, text: rows[row]?.[at] ?? "" })),
    ),
  );
  const [corner, ...others] = columns;
  if (corner === undefined || !(corner.name === "" || INDEX_LABEL.test(corner.name))) {
    return withoutStrayColumn({ titles, indexes: [], servers: columns, faults });
  }

  const wrong = corner.entries.find((_, at, all) => !countsUp(all.slice(0, at + 1)));
  if (wrong) faults.push({ line: wrong.line, text: ": the indexes must count up." });
  return withoutStrayColumn({ titles, indexes: corner.entries, servers: others, faults });
}

/** Refuses a column that is likely something else, as in "Nr, S1, S2" or "S1, S2, Copies". */
function withoutStrayColumn(layout: TableLayout): TableLayout {
  const { servers } = layout;
  const apart = servers.filter(({ name }) => !servers.some((each) => areAlike(name, each.name)));
  const stray = apart.find(
    ({ name }) =>
      name === "" ||
      STATE_LABEL.test(name) ||
      (apart.length < servers.length && !LEADER.test(name)),
  );
  if (stray === undefined) return layout;

  const text =
    `: the column "${stray.name}" is not a server’s log. ` +
    'Only a first column called "index" may be something else.';
  return { ...layout, faults: [...layout.faults, { line: stray.line, text }] };
}

/** A line with fewer words than there are columns must have each word below its heading. */
function alignedCells(
  { text }: TableLine,
  headings: readonly Heading[],
): readonly string[] | undefined {
  const words = [...text.matchAll(WORD)];
  if (words.length >= headings.length) return words.map(([word]) => word);

  const cells = headings.map(({ text: { length }, from }, at) => {
    const end = length === 0 ? (headings[at + 1]?.from ?? 0) : from + length;
    return words.find((word) => word.index < end && from < word.index + word[0].length)?.[0] ?? "";
  });
  return cells.filter(Boolean).length === words.length ? cells : undefined;
}
