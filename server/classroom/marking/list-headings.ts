/** Tells a list's headings from the names of students who handed in nothing. */
import { LINK, type LinkedLine } from "./links-in-text.ts";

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
export function readsLikeHeading(text: string, names: readonly string[]): boolean {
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
export function findSetOffLines(lines: readonly LinkedLine[]): ReadonlySet<number> {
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
