/**
 * Tells the titles and notes around a pasted table from its logs. "Figure 7" could be a server with
 * one entry, so a row that is not plainly a log is judged by its likeness to those that are.
 */
import { GIVEN_LIMITS } from "../inputs/given-logs.ts";
import {
  CAPTION,
  CORNER_LABEL,
  CRASHED,
  INDEX_LABEL,
  ROLE_NAME,
  STATE,
  isServerName,
} from "./labels.ts";
import { type PastedRow, countsUp, isHeading } from "./pasted-rows.ts";

/** A `doubtful` row is read as a log, and the user is told. */
export type RowKind = "log" | "doubtful" | "title";

/** The label of a spreadsheet's row of sums, which otherwise looks just like a log. */
const SUM = /^(?:total|sum)$/i;
/** A number on its own, as in "7", "(7)" or "p. 7". "7:" doesn't match, because it is a name. */
const PAGE_NUMBER = /^[^\p{L}\d:]*(?:[pS]\. ?)?\d+[^\p{L}\d:]*$/u;

/**
 * A line that gives state, such as "Current term: 3", "S1.commitIndex = 2" or "nextIndex[S2] 4".
 */
const STATE_LINE = new RegExp(
  String.raw`^[-•|\s]*(?:\w{1,16}(?:['’]s)?[ .])??(${STATE})(?: ?[:=|,;\t[(]| +\d| (?:is|of|up to) )`,
  "i",
);
const LEADER_LINE = /^[-•|\s]*(?:current )?leader(?: is)?[ :=|,;\t]+(\p{L}[\w -]*)/iu;

/** Whether the row gives state other than a log, such as the current term or who leads. */
export function isStateRow(row: PastedRow, rows: readonly PastedRow[]): boolean {
  const leader = LEADER_LINE.exec(row.text)?.[1]?.trim();
  if (rows.some((each) => each !== row && each.name === leader)) return true;

  const [start = "", label] = STATE_LINE.exec(row.text) ?? [];
  if (label === undefined) return false;

  // "S1 term=3 log=1 1" and "leader term 8: 1 1" begin with state, but hold a log too.
  const [owner = ""] = /\w+/.exec(start) ?? [];
  const hasOwner = isServerName(owner) || !label.startsWith(owner);
  if (hasOwner && /\d\D+\d|\[/.test(row.text.slice(start.length - 1))) return false;
  if (!/^term$/i.test(label)) return true;

  // "Term: 1 1 2" is a log, unless other rows hold the logs.
  const isLog = ({ name }: PastedRow): boolean =>
    name === "" ? row.words.length === 1 : isServerName(name) || /^log$/i.test(name);
  return !hasOwner && rows.filter(hasTerms).some(isLog);
}

/** The kind of each row. Rows of indexes count as logs here. */
export function kindsOf(rows: readonly PastedRow[]): readonly RowKind[] {
  const sure = rows.filter((row) => !isLabelled(row) && isPlainlyLog(row, rows));
  const kinds = rows.map((row): RowKind => {
    if (isHeading(row)) return "title";
    if (isLabelled(row)) return "log";
    if (sure.includes(row)) return kindAmongLogs(row, sure);
    // Compare the row with the certain logs. With fewer than two of those, use likely logs too.
    const models = sure.length > 1 ? sure : rows.filter((each) => canBeModel(each, row, sure));
    const isAbove = sure.length > 0 && sure.every((each) => rows.indexOf(each) > rows.indexOf(row));
    return kindByLikeness(row, models, isAbove);
  });

  // A lone number on a title's line is part of the title, like the "10" of "Quiz 3 / 10".
  const titleLines = new Set(rows.filter((_, at) => kinds[at] === "title").map(({ line }) => line));
  return rows.map(({ name, words, line }, at) =>
    name === "" && words.length === 1 && titleLines.has(line) ? "title" : (kinds[at] ?? "log"),
  );
}

/** Whether the row is named like a server: by a role, or in a series such as S1, S2 or a, b. */
export function hasServerName(row: PastedRow, rows: readonly PastedRow[]): boolean {
  if (ROLE_NAME.test(row.name) && hasOnlyNumbers(row)) return true;
  const series = seriesOf(row);
  if (series === undefined) return false;

  const alike = rows.filter((each) => seriesOf(each) === series);
  if (alike.length < 2) return false;

  // Names without terms are empty logs only if adjacent, unlike titles "Q3" above and "Q4" below.
  const areEmptyLogs =
    alike.every(({ words }) => words.length === 0) &&
    countsUp(alike.map((each) => rows.indexOf(each)));
  return alike.some(hasTerms) || (areEmptyLogs && !isCaption(row));
}

export function isCaption({ name }: PastedRow): boolean {
  return CAPTION.test(name) || CORNER_LABEL.test(name);
}

function isLabelled({ name, words }: PastedRow): boolean {
  // A number must follow the label, because "#" may also begin a comment.
  if (INDEX_LABEL.test(name)) return /^\d/.test(words[0] ?? "");
  return CORNER_LABEL.test(name) && countsUp(words);
}

/**
 * Whether the row is clearly meant as a log. That includes a log with a mistake in it, which must
 * cause an error instead of being skipped.
 */
function isPlainlyLog(row: PastedRow, rows: readonly PastedRow[]): boolean {
  const { name, words, tail, remarks, indexes } = row;
  if (hasServerName(row, rows) || indexes.length > 0) return true;
  if (name === "" && hasOnlyNumbers(row)) return true;
  if (words.length === 0 && /[-–—_∅]|empty|none|\[ ?\]/i.test(tail)) return true;
  if (isCaption(row)) return words.length > 1 && hasOnlyNumbers(row) && !SUM.test(name);
  if (remarks.some((remark) => CRASHED.test(remark))) return true;
  const numbers = words.filter((word) => /^\d{1,3}(?!\d)/.test(word)).length;
  return numbers > 1 && 2 * numbers > words.length;
}

/**
 * Classifies a row that looks like a log by comparing it with the other logs. It may still be a
 * page number or a footer.
 */
function kindAmongLogs(row: PastedRow, logs: readonly PastedRow[]): RowKind {
  const isIndexes = (each: PastedRow): boolean =>
    each === logs[0] && each.name === "" && each.words.length > 1 && countsUp(each.words);
  const others = logs.filter((each) => each.line !== row.line && !isIndexes(each));
  if (logs.every(({ line }) => line === row.line)) return "log";

  const areNamed = others.length > 1 && others.every(({ name }) => name !== "");
  if (logs.every(({ line, text }) => line !== row.line || PAGE_NUMBER.test(text))) {
    const mayFit = others.some(({ words }) => words[0] === row.words[0]);
    // If the logs have one entry each, a lone number above them may be their row of indexes.
    const mayBeIndex = row === logs[0] && others.every(({ words }) => words.length <= 1);
    return row.name === "" && areNamed && !mayFit && !mayBeIndex ? "title" : "doubtful";
  }

  if (isStrayNumbers(row, logs, others)) return "doubtful";
  if (row.name === "") return areNamed ? "doubtful" : "log";

  // A footer such as "CS 244 7" stands out if all other rows have typical server names, or none.
  const isRegular = (each: PastedRow): boolean => each.name === "" || hasServerName(each, logs);
  return row.mark === "space" && !isRegular(row) && others.every(isRegular) ? "doubtful" : "log";
}

/**
 * Whether the first or last row may be a time or page numbers, such as "10:30" or "7 8". It is
 * suspect if all other logs begin with the same term, and it begins with another.
 */
function isStrayNumbers(
  row: PastedRow,
  logs: readonly PastedRow[],
  others: readonly PastedRow[],
): boolean {
  const isAtEdge = row.line === logs[0]?.line || row.line === logs.at(-1)?.line;
  if (!isAtEdge || /\p{L}/u.test(row.name) || !hasTerms(row)) return false;
  const firstTerms = others.filter(hasTerms).map(({ words }) => words[0]);
  return firstTerms.length > 1 && new Set(firstTerms).size === 1 && firstTerms[0] !== row.words[0];
}

function canBeModel(model: PastedRow, row: PastedRow, sure: readonly PastedRow[]): boolean {
  if (sure.includes(model)) return true;
  return model !== row && hasTerms(model) && !isCaption(model) && !isLabelled(model);
}

function kindByLikeness(row: PastedRow, models: readonly PastedRow[], isAbove: boolean): RowKind {
  if (models.length === 0) return "log";
  if (isCaption(row)) {
    // A caption's word may name a server: "Source: 1" fits among "Main: 1 1" and "Spare: 1".
    const isTwin = (model: PastedRow) => model.mark === row.mark && shapeOf(model) === shapeOf(row);
    const mayBeLog = row.mark !== "space" && hasOnlyNumbers(row) && !SUM.test(row.name);
    return mayBeLog && models.some(isTwin) ? "doubtful" : "title";
  }

  // Look for logs whose names are punctuated like this one. Bare names and roles don't show the
  // table's style, so they match more freely.
  const isBare = ({ mark, tail }: PastedRow): boolean => mark === "space" && tail === "";
  const mayFollowRole = row.mark !== "space" || seriesOf(row) !== undefined;

  const alike = models.filter(
    ({ mark, name }) =>
      mark === row.mark || models.every(isBare) || (mayFollowRole && ROLE_NAME.test(name)),
  );
  if (alike.length === 0) return "title";
  if (row.name === "") return /^\d/.test(row.words[0] ?? "") ? "log" : "title";

  const isPhrase =
    row.name.length > GIVEN_LIMITS.name && models.every(({ name }) => isServerName(name));
  if (hasTerms(row)) return isPhrase ? "title" : "doubtful";
  if (alike.some((model) => shapeOf(model) === shapeOf(row))) return "doubtful";

  // Here the row has no valid terms and an unusual name, such as "Q3:", "At noon:" or "spare:".
  if (row.words.length > 0) return isMistyped(row) ? "log" : "title";
  return row.name.includes(" ") || (isAbove && /\d/.test(row.name)) ? "title" : "doubtful";
}

/** Whether the row begins like a log and is too short for a sentence, as in "Primary: 1 x". */
function isMistyped({ name, words }: PastedRow): boolean {
  return !name.includes(" ") && words.length <= 2 && /^\d{1,3}\b/.test(words[0] ?? "");
}

/** What the names of a series share: "s#" for S1 and S2, "@" for a and b, "node-@" for node-a. */
function seriesOf({ name }: PastedRow): string | undefined {
  const lower = name.toLowerCase();
  const series = lower.replace(/\d+/g, "#").replace(/(?<=^|[-_ ])\p{L}$/u, "@");
  return series === lower ? undefined : series;
}

/** A key that similar names share: their series, or else their number of words. */
function shapeOf(row: PastedRow): string | number {
  return seriesOf(row) ?? row.name.split(" ").length;
}

function hasOnlyNumbers({ words }: PastedRow): boolean {
  return words.every((word) => /^\d+$/.test(word));
}

export function hasTerms(row: PastedRow): boolean {
  return row.words.length > 0 && hasOnlyNumbers(row);
}
