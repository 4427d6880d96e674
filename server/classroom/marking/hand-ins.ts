/** Reads who handed in what from a list, a table or mail. */
import { cellsIn } from "#viewer/core/base/index.ts";
import { type ExerciseLink, LINK, type LinkedLine } from "./links-in-text.ts";
import { findSetOffLines, readsLikeHeading } from "./list-headings.ts";
import { mailsIn } from "./mails.ts";
import { NAME, nameOf } from "./people.ts";
import { type Mail, hasRun } from "./senders.ts";

export interface HandIn {
  readonly line: number;
  readonly name: string;
  /** The student's name as it is printed at the start of a line, such as `Ada:`. */
  readonly label: string;
  /** The link, or why there is none. */
  readonly link: ExerciseLink | string;
  /** Why the link can't be credited to anybody. */
  readonly doubt?: string;
}

interface HandIns {
  readonly handIns: readonly HandIn[];
  /** The numbers of the lines in which neither a student nor a link was recognised. */
  readonly skipped: readonly number[];
}

export async function readHandIns(text: string): Promise<HandIns> {
  const [above, ...mails] = await mailsIn(text);
  const list = readList(above?.lines ?? []);
  if (mails.length === 0) return list;

  // A doubt names the sender already, who may only have passed the link on.
  const doubted = new Set(mails.flatMap(({ sender, stranger }) => (stranger ? [sender] : [])));
  const listed = mails.filter((mail) => hasRun(mail) || !doubted.has(mail.sender));
  return { handIns: [...list.handIns, ...listed.flatMap(handInsOfMail)], skipped: [] };
}

/**
 * One hand-in for each distinct link in the line; HTML and Markdown repeat their links. A line
 * without a link gives one hand-in that says why.
 */
function handInsOf(line: LinkedLine, name: string, label = name && `${name}:`): readonly HandIn[] {
  const links = new Map(line.links.map((link) => [`${link.exercise}/${link.runText}`, link]));
  const found = links.size > 0 ? [...links.values()] : [whyNoLink(line.text)];
  return found.map((link) => ({ line: line.number, name, label, link }));
}

const NO_LINK = "No link was handed in.";

function whyNoLink(text: string): string {
  if (text.includes("#run=")) return "The link is to a run of the playground, not of an exercise.";
  if (!text.includes("://")) return NO_LINK;
  return "The link names no exercise. It was cut off, or replaced by a link scanner or shortener.";
}

/** The text before the line's first link, which is usually the student's name. */
function labelOf({ text }: LinkedLine): string {
  return text
    .slice(0, text.indexOf(LINK))
    .trim()
    .replace(/\s?[<(["]$/, "");
}

const withoutColon = (label: string): string => label.replace(/:$/, "").trim();

function handInsOfMail({ sender, stranger, lines }: Mail): readonly HandIn[] {
  const linked = lines.filter(({ links }) => links.length > 0);
  // A mail with several names before its runs is a tutor's list, not one student's hand-in.
  const names = linked
    .filter(({ links }) => links.some(({ runText }) => runText !== ""))
    .map((line) => withoutColon(labelOf(line)))
    .filter((label) => NAME.test(label) && !FIELD_LABEL.test(label));
  const from = lines[0];
  const bodyStart = lines.findIndex(({ text, links }) => text === "" || links.length > 0);
  if (new Set(names).size > 1) return readList(lines.slice(bodyStart)).handIns;

  const whole = {
    number: (linked[0] ?? from)?.number ?? 1,
    text: lines.map(({ text }) => text).join("\n"),
    links: linked.flatMap(({ links }) => links),
  };

  // Prefer links with a run, because a reply also quotes the teacher's link to the task.
  const runs = whole.links.filter(({ runText }) => runText !== "");
  const line = runs.length > 0 ? { ...whole, links: runs } : whole;
  if (stranger === undefined) return handInsOf(line, nameOf(sender));

  const own = nameOf(sender);
  const other = nameOf(stranger);
  const doubt = `${own} sent it, below lines that name ${other}. Check whose it is.`;
  return handInsOf(line, `${own} or ${other}`).map((handIn) => ({ ...handIn, doubt }));
}

const SEPARATORS = ["\t", ";", ",", "|"];
/** The most lines that one row may span. Beyond that, a closing quote is probably missing. */
const CELL_LINES = 100;
const NAME_COLUMN = /^(?!.*(?:user|file|group|course)).*name\b|^(?:student|nom|prénom)$/i;
const OTHER_COLUMN = /\b(?:links?|url|e-?mail|submission|answer)\b/i;

/** Guesses a table's separator: the one that puts this line's link into a cell of its own. */
function guessSeparator({ text }: LinkedLine): string | undefined {
  const isLink = (cell: string): boolean => cell.replace(/[<>\s]/g, "") === LINK;
  return SEPARATORS.find((sign) => text.includes(sign) && cellsIn(text, sign)?.some(isLink));
}

/** The separator and the columns with names, if the line is the header of a table. */
function readHeader({ text, links }: LinkedLine): [string, number[]] | undefined {
  for (const sign of links.length > 0 || text.includes("://") ? [] : SEPARATORS) {
    const cells = (cellsIn(text, sign) ?? []).map((cell) => cell.trim());
    const matching = (column: RegExp): number[] =>
      cells.flatMap((cell, at) => (cell.length < 100 && column.test(cell) ? [at] : []));
    const names = matching(NAME_COLUMN);
    if (cells.length > 1 && names.length + matching(OTHER_COLUMN).length > 1) {
      return [sign, names.length > 0 ? names : matching(/mail/i)];
    }
  }

  return undefined;
}

/** Reads the row that begins at line `first`. Its quoted cells may span several lines. */
function readRow(lines: readonly LinkedLine[], first: number, separator: string) {
  for (let count = 1; count <= CELL_LINES; count++) {
    const parts = lines.slice(first, first + count);
    const text = parts.map((part) => part.text).join(" ");
    const cells = cellsIn(text, separator)?.map((cell) => cell.trim());
    if (cells !== undefined) return { cells, count, text, links: parts.flatMap((p) => p.links) };
  }
  return undefined;
}

/**
 * The student's name in a row, from the name `columns`. A table without a header has none, so the
 * cells before the link are used, or else the first cell with text.
 */
function findName(
  cells: readonly string[],
  columns: readonly number[],
  linkColumn: number,
): string {
  const chosen = columns.length > 0 ? columns.map((at) => cells[at]) : cells.slice(0, linkColumn);
  const isText = (cell = ""): boolean => cell !== "" && !cell.includes(LINK);
  const name = chosen.filter(isText).join(" ");
  return name === "" && columns.length === 0 ? (cells.find(isText) ?? "") : name;
}

/**
 * Reads a list or table. A line without a link counts as a student who handed in nothing if it has
 * the same form as the lines with links.
 */
function readList(all: readonly LinkedLine[]): HandIns {
  // Leave out blank lines, rules, empty rows, comments, and Excel's `sep=;`.
  const lines = all.filter(({ text }) => /[^\s,;"|-]/.test(text) && !/^#|^sep=.$/.test(text));
  const list = guessLayout(lines);
  if (list === undefined) return { handIns: [], skipped: [] };

  const handIns: HandIn[] = [];
  const skipped: number[] = [];
  let at = list.headerAt + 1;
  for (let line = lines[at]; line !== undefined; line = lines[at]) {
    const entry = readTableEntry(line, at, list) ?? readPlainEntry(line, at, list);
    if (entry.handIns.length === 0) skipped.push(line.number);
    handIns.push(...entry.handIns);
    at += entry.lineCount;
  }

  return withoutHeadings({ handIns, skipped }, all, list.separator !== undefined);
}

/** The lines of a list or table, and how they are laid out. */
interface ListLayout {
  readonly lines: readonly LinkedLine[];
  /** The index of the first line with a link. */
  readonly firstLinked: number;
  readonly header: LinkedLine | undefined;
  /** The index of the header; -1 without one. */
  readonly headerAt: number;
  /** What separates the cells of the header, or else of the first link's line, if anything does. */
  readonly separator: string | undefined;
  /** Empty without a header. */
  readonly nameColumns: readonly number[];
  /** The column of the first link; -1 if its line can't be cut into cells. */
  readonly linkColumn: number;
}

/** What one student's line or lines give. A line that gives no hand-in is skipped. */
interface Entry {
  readonly handIns: readonly HandIn[];
  readonly lineCount: number;
}

/** Goes by the first line with a link, and a header above it. Undefined if no line has a link. */
function guessLayout(lines: readonly LinkedLine[]): ListLayout | undefined {
  const firstLinked = lines.findIndex(({ links }) => links.length > 0);
  const sample = lines[firstLinked];
  if (sample === undefined) return undefined;

  const headerAt = lines.slice(0, firstLinked).findIndex((line) => readHeader(line));
  const header = lines[headerAt];
  const [separator, nameColumns] = (header && readHeader(header)) ?? [guessSeparator(sample), []];

  const cells = cellsIn(sample.text, separator ?? ",") ?? [];
  const linkColumn = cells.findIndex((cell) => cell.includes(LINK));
  return { lines, firstLinked, header, headerAt, separator, nameColumns, linkColumn };
}

/** Whether the students have begun at this index: below a header, or else below the first link. */
function isAmongStudents(at: number, { header, firstLinked }: ListLayout): boolean {
  return header !== undefined || at > firstLinked;
}

/** Reads a row such as `Ann,Lee,https://…`. Undefined if the line doesn't have several cells. */
function readTableEntry(line: LinkedLine, at: number, list: ListLayout): Entry | undefined {
  const { lines, header, nameColumns, linkColumn } = list;
  const isLinked = line.links.length > 0;
  // Without a header, each line with a link may have a separator of its own.
  const separator = header === undefined && isLinked ? guessSeparator(line) : list.separator;
  const row = separator === undefined ? undefined : readRow(lines, at, separator);
  if (row === undefined || row.cells.length <= 1) return undefined;

  const ownLinkColumn = row.cells.findIndex((cell) => cell.includes(LINK));
  const nameEnd = ownLinkColumn >= 0 ? ownLinkColumn : Math.max(0, linkColumn);
  const name = findName(row.cells, nameColumns, nameEnd);

  // A row above the first link, with words in the link column, is a header in another language.
  const isStudent =
    isLinked || isAmongStudents(at, list) || /^$|:\/\//.test(row.cells[linkColumn] ?? "-");
  const isOnlyHeading = name === "" && row.links.length === 0 && readsLikeHeading(row.text, []);
  const isRepeatedHeader = line.text === header?.text;
  const isSkipped = !isStudent || isOnlyHeading || isRepeatedHeader;

  return { handIns: isSkipped ? [] : handInsOf({ ...line, ...row }, name), lineCount: row.count };
}

/** Reads a line such as `Ann: https://…`, `Abe: later` or `Dia Roy`. */
function readPlainEntry(line: LinkedLine, at: number, list: ListLayout): Entry {
  if (line.links.length > 0) {
    const label = labelOf(line);
    return { handIns: handInsOf(line, withoutColon(label), label), lineCount: 1 };
  }

  // A name ends at a colon, or before a URL that is no exercise's link.
  const [before = "", after] = line.text.trim().split(/:(?:\s|$)|\s(?=\S+:\/\/)/);

  // A name that stands alone may have its link on the next line.
  const next = list.lines[at + 1];
  if (!after && NAME.test(before) && next?.links.length && labelOf(next) === "") {
    return { handIns: handInsOf(next, before), lineCount: 2 };
  }

  const isStudent =
    after === undefined
      ? isAmongStudents(at, list) && NAME.test(before)
      : isStudentsLine(line, before);
  return { handIns: isStudent ? handInsOf(line, before) : [], lineCount: 1 };
}

/** Skips the headings, such as `Group B`, that were read as students without a link. */
function withoutHeadings(
  { handIns, skipped }: HandIns,
  lines: readonly LinkedLine[],
  isTable: boolean,
): HandIns {
  const setOff = findSetOffLines(isTable ? [] : lines);
  const listed = new Set(lines.flatMap(({ number, text }) => (HAS_NONE.test(text) ? number : [])));
  const names = handIns.filter(({ link }) => link !== NO_LINK).map(({ name }) => name);
  const isHeading = ({ line, name, link }: HandIn): boolean =>
    link === NO_LINK && !listed.has(line) && (setOff.has(line) || readsLikeHeading(name, names));
  const headings = handIns.filter(isHeading).map(({ line }) => line);

  return {
    handIns: handIns.filter((handIn) => !isHeading(handIn)),
    skipped: [...skipped, ...headings].toSorted((a, b) => a - b),
  };
}

const HAS_NONE = /:\s*(?:none|nothing|missing|later|absent|[-–])\W*$/i;
const FIELD_LABEL =
  /^(?:subject|date|to|from|due|deadline|notes?|total|links?|exercises?|tasks?)$/i;

/**
 * Whether a line without an exercise link names a student, as in `Cem: later` or `cem https://…`.
 */
function isStudentsLine({ text }: LinkedLine, before: string): boolean {
  const isName = NAME.test(before) || /^[\p{L}\d._@-]+$/u.test(before);
  return (isName || text.includes("#run=")) && !FIELD_LABEL.test(before);
}
