/** Reads who handed in what from a list, a table or mail. */
import { isUtf8 } from "node:buffer";
import { cellsIn } from "../../../src/core/base/index.ts";
import { decodeText, encodingOf } from "../../../src/core/inputs/index.ts";
import { type ExerciseLink, LINK, type LinkedLine, linkedLines } from "./links-in-text.ts";

export interface HandIn {
  readonly line: number;
  readonly name: string;
  /** The student's name as it is printed at the start of a line, such as `Ada:`. */
  readonly label: string;
  /** The link, or why there is none. */
  readonly link: ExerciseLink | string;
}

interface HandIns {
  readonly handIns: readonly HandIn[];
  /** The numbers of the lines in which neither a student nor a link was recognised. */
  readonly skipped: readonly number[];
}

export function readHandIns(bytes: Uint8Array): HandIns {
  const text = textOf(bytes);
  const isMail = /^(?:> ?)*From: .*@/m.test(text);
  return isMail ? fromMail(text) : fromList(linkedLines(text));
}

/** Decodes a file as Unicode, or else as Windows-1252, in which Excel saves CSV. */
function textOf(bytes: Uint8Array): string {
  const isUnicode = encodingOf(bytes.subarray(0, 256)) !== "utf-8" || isUtf8(bytes);
  return isUnicode ? decodeText(bytes) : new TextDecoder("windows-1252").decode(bytes);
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
  if (/^Content-Transfer-Encoding: base64/im.test(text)) {
    return "No link was found, but a part of the mail is in base64. Save it as plain text.";
  }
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
/** A person's name: up to five words, of which the first and the last begin with a capital. */
const NAME =
  /^(?:[\p{Lu}\p{Lo}][\p{L}\p{M}'’.-]*,? (?:\S+ ){0,3})?[\p{Lu}\p{Lo}][\p{L}\p{M}'’-]*$/u;

function fromMail(text: string): HandIns {
  const isEscaped = /^Content-Transfer-Encoding: quoted-printable/im.test(text);
  const mails: LinkedLine[][] = [[]];

  // Joins lines that quoted-printable has wrapped, and adds blank lines to keep the line numbers.
  const joined = (all: string): string =>
    unquoted(all.replace(/=\r?\n/g, "")) + "\n".repeat(all.split("\n").length - 1);
  for (const line of linkedLines(isEscaped ? text.replace(/(?:.*=\r?\n)*.+/g, joined) : text)) {
    if (/^(?:> ?)*From: .*@/.test(line.text)) mails.push([]);
    mails.at(-1)?.push(line);
  }

  const [before = [], ...others] = mails;
  return { handIns: [...fromList(before).handIns, ...others.flatMap(handInsOfMail)], skipped: [] };
}

function handInsOfMail(lines: readonly LinkedLine[]): readonly HandIn[] {
  const linked = lines.filter(({ links }) => links.length > 0);
  // A mail with several names before its links is a tutor's list, not one student's hand-in.
  const names = linked.map(labelOf).filter((label) => NAME.test(withoutColon(label)));
  const from = lines[0];
  const body = lines.slice(lines.findIndex(({ text }) => text === ""));
  if (new Set(names).size > 1) return fromList(body).handIns;

  const whole = {
    number: (linked[0] ?? from)?.number ?? 1,
    text: lines.map(({ text }) => text).join("\n"),
    links: linked.flatMap(({ links }) => links),
  };

  // Prefer links with a run, because a reply also quotes the teacher's link to the task.
  const runs = whole.links.filter(({ runText }) => runText !== "");
  return handInsOf(runs.length > 0 ? { ...whole, links: runs } : whole, senderIn(from?.text ?? ""));
}

/** The sender's name or address in a `From:` header. Decodes non-ASCII names (RFC 2047). */
function senderIn(header: string): string {
  const [name = "", address = ""] = header.slice(header.indexOf(":") + 1).split(/[<>]/);
  const decoded = name.replace(/=\?[\w-]+\?([bq])\?([^?]*)\?=(?: (?==\?))?/gi, (_, kind, word) =>
    /b/i.test(String(kind))
      ? textOf(Buffer.from(String(word), "base64"))
      : unquoted(String(word).replaceAll("_", " ")),
  );
  return decoded.replaceAll('"', "").trim() || address;
}

function unquoted(text: string): string {
  return text.replace(/(?:=[\dA-F]{2})+/g, (run) =>
    textOf(Buffer.from(run.replaceAll("=", ""), "hex")),
  );
}

const SEPARATORS = ["\t", ";", ",", "|"];
/** The most lines that one row may span. Beyond that, a closing quote is probably missing. */
const CELL_LINES = 100;
const NAME_COLUMN = /^(?!.*(?:user|file|group|course)).*name\b|^(?:student|nom|prénom)$/i;
const OTHER_COLUMN = /\b(?:links?|url|e-?mail|submission|answer)\b/i;

/** Guesses a table's separator: the one that puts this line's link into a cell of its own. */
function separatorIn({ text }: LinkedLine): string | undefined {
  const isLink = (cell: string): boolean => cell.replace(/[<>\s]/g, "") === LINK;
  return SEPARATORS.find((sign) => text.includes(sign) && cellsIn(text, sign)?.some(isLink));
}

/** The separator and the columns with names, if the line is the header of a table. */
function headerIn({ text, links }: LinkedLine): [string, number[]] | undefined {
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
function rowAt(lines: readonly LinkedLine[], first: number, separator: string) {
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
function nameIn(cells: readonly string[], columns: readonly number[], linkColumn: number): string {
  const chosen = columns.length > 0 ? columns.map((at) => cells[at]) : cells.slice(0, linkColumn);
  const isText = (cell = ""): boolean => cell !== "" && !cell.includes(LINK);
  const name = chosen.filter(isText).join(" ");
  return name === "" && columns.length === 0 ? (cells.find(isText) ?? "") : name;
}

/**
 * Reads a list or table. A line without a link counts as a student who handed in nothing if it has
 * the same form as the lines with links.
 */
function fromList(all: readonly LinkedLine[]): HandIns {
  const lines = all.filter(({ text }) => /[^\s,;"|-]/.test(text) && !/^#|^sep=.$/.test(text));
  const firstLinked = lines.findIndex(({ links }) => links.length > 0);
  const sample = lines[firstLinked];
  if (sample === undefined) return { handIns: [], skipped: [] };

  const headerAt = lines.slice(0, firstLinked).findIndex((line) => headerIn(line));
  const header = lines[headerAt];
  const [usual, columns] = (header && headerIn(header)) ?? [separatorIn(sample), []];
  const linkColumn = (cellsIn(sample.text, usual ?? ",") ?? []).findIndex((c) => c.includes(LINK));
  const handIns: HandIn[] = [];
  const skipped: number[] = [];
  for (let at = headerAt + 1; at < lines.length; at++) {
    const line = lines[at] ?? sample;
    const next = lines[at + 1];
    const isLinked = line.links.length > 0;
    const separator = header || !isLinked ? usual : separatorIn(line);
    const row = separator === undefined ? undefined : rowAt(lines, at, separator);
    const isInList = header !== undefined || at > firstLinked;
    const words = line.text.trim();
    const [before = "", after] = words.split(/:(?:\s|$)|\s(?=\S+:\/\/)/);
    if (row !== undefined && row.cells.length > 1) {
      const own = row.cells.findIndex((cell) => cell.includes(LINK));
      const name = nameIn(row.cells, columns, own >= 0 ? own : Math.max(0, linkColumn));

      // A row above the first link, with words in the link column, is a header in another language.
      const isStudent = isLinked || isInList || /^$|:\/\//.test(row.cells[linkColumn] ?? "-");
      // Skip a repeated header, and a row that has only a heading but no name or link.
      const isEntry =
        (name !== "" || row.links.length > 0 || !readsLikeHeading(row.text, [])) &&
        line.text !== header?.text;
      if (isStudent && isEntry) {
        handIns.push(...handInsOf({ ...line, ...row }, name));
      } else {
        skipped.push(line.number);
      }

      at += row.count - 1;
    } else if (isLinked) {
      handIns.push(...handInsOf(line, withoutColon(labelOf(line)), labelOf(line)));
    } else if (!after && NAME.test(before) && next?.links.length && labelOf(next) === "") {
      handIns.push(...handInsOf(next, before));
      at++;
    } else if (after === undefined ? isInList && NAME.test(before) : isStudentsLine(line, before)) {
      handIns.push(...handInsOf(line, before));
    } else {
      skipped.push(line.number);
    }
  }

  return withoutHeadings({ handIns, skipped }, all, usual !== undefined);
}

function withoutHeadings(
  { handIns, skipped }: HandIns,
  lines: readonly LinkedLine[],
  isTable: boolean,
): HandIns {
  const setOff = setOffLines(isTable ? [] : lines);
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

// The rest of this file tells a list's headings from the names of students who handed in nothing.

/**
 * Words that mark a heading. Some count only at the start, as they may be surnames, and none counts
 * before a digit, as in the login `student7`.
 */
const HEADING_WORD = new RegExp(
  String.raw`(?<!\p{L})(?:groupe?|gruppe|grupp?o|groep|team|section|^class|cohort|course|lab|` +
    String.raw`tutorial|seminar|session|^room|^batch|(?:re)?submission|hand-in|student|exercise|` +
    String.raw`assignment|homework|morning|afternoon|evening|retake|resit|^late)s?(?![\p{L}\d])`,
  "iu",
);
/**
 * Words that mark a heading only alone or with a number or letter, as they may be part of a name.
 */
const WHOLE_HEADING = new RegExp(
  String.raw`^(?:(?:mon|tues|wednes|thurs|fri)day|week|part|task|year|missing|others?|total)` +
    String.raw`(?: (?:\d.*|\w|[ap]m|[ivx]+|one|two|three))?$`,
  "i",
);
const FULL_NAME = /^\p{Lu}\S+ .*\p{Lu}\p{Ll}+$/u;
const UNDERLINE = /^\s*(?:-{3,}|={3,})\s*$/;

const firstWord = (text: string): string => /\p{L}+/u.exec(text)?.[0].toLowerCase() ?? "";
const indentOf = (text: string): number => text.search(/[^\s*•-]/);

/**
 * Whether the text has a word that is typical of headings. `names` are the students with links. If
 * most of them have that word too, as in "Team 1", the text is a name.
 */
function readsLikeHeading(text: string, names: readonly string[]): boolean {
  if (text.includes("@")) return false;
  const word = (HEADING_WORD.exec(text) ?? WHOLE_HEADING.exec(text))?.[0];
  if (word === undefined) return false;
  const same = new RegExp(String.raw`\b${firstWord(word)}(?![a-z])`, "i");
  return 2 * names.filter((name) => same.test(name)).length <= names.length;
}

/**
 * The numbers of the lines that are laid out as headings, such as by underlining, indentation or
 * blank lines. `lines` must include the blank ones.
 */
function setOffLines(lines: readonly LinkedLine[]): ReadonlySet<number> {
  const isBlank = (at: number): boolean => (lines[at]?.text ?? "").trim() === "";
  const isLinked = (at: number): boolean => (lines[at]?.links.length ?? 0) > 0;
  const isDense = lines.some((_, at) => isLinked(at) && isLinked(at + 1));
  const first = lines.findIndex((_, at) => isLinked(at));
  const hasNameAbove = lines[first]?.text.trim() === LINK;
  const stemOf = (text: string): string | undefined => /^(.+) \w:?$/.exec(text.trim())?.[1];
  const above = lines.slice(0, Math.max(0, first - Number(hasNameAbove)));
  const isUntitled = above.every((_, at) => isBlank(at));
  const titles = new Set(above.flatMap(({ text }) => stemOf(text) ?? []));

  const headings = lines.filter(({ text }, at) => {
    const next = lines[at + 1]?.text ?? "";
    if (/:\s*\S/.test(text)) return false;
    if (titles.has(stemOf(text) ?? "")) return true;
    if (UNDERLINE.test(next) && !UNDERLINE.test(lines[at - 1]?.text ?? "")) return true;
    if (isLinked(at + 1) && indentOf(next) > indentOf(text)) return true;

    // What remains is a heading only after a blank line, and without the colon of a student's line.
    if (text.includes(":") || !isBlank(at - 1)) return false;
    // If the list doesn't begin with a heading, a full name after a blank line is still a student.
    if (isUntitled && FULL_NAME.test(text.trim())) return false;

    return isLinked(at + 1) || (isDense && isBlank(at + 1) && isLinked(at + 2));
  });

  return new Set(headings.map(({ number }) => number));
}
