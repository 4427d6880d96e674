/** Finds links to exercises in text, and undoes what mail programs have done to them. */

/**
 * A placeholder for a link, so that the link's commas and quotes don't confuse the parsing of a
 * line.
 */
export const LINK = "\u{e000}";

export interface ExerciseLink {
  readonly exercise: string;
  /** Empty if the link only opens the task. */
  readonly runText: string;
}

export interface LinkedLine {
  /** The line's number, from 1. If a link was wrapped, the number of its first line. */
  readonly number: number;
  /** The line's text, with the placeholder `LINK` for each link. */
  readonly text: string;
  readonly links: readonly ExerciseLink[];
}

/** The most lines that a wrapped link may span. No valid run needs more. */
const WRAPPED_LINES = 2_000;
const QUOTED = /^[>\s]+/;

export function linkedLines(text: string): readonly LinkedLine[] {
  const lines = text.replaceAll(LINK, "\u{fffd}").split(/\r\n|[\r\n]/);
  const found: LinkedLine[] = [];
  for (let at = 0; at < lines.length;) {
    const [whole, count] = unwrapped(lines, at);
    found.push({ number: at + 1, ...takeLinks(restored(whole)) });
    at += count;
  }
  return found;
}

/**
 * Rejoins a link that was wrapped over several lines, if that gives a complete run. Returns the
 * joined text and the number of lines used.
 */
function unwrapped(lines: readonly string[], first: number): [string, number] {
  const line = lines[first] ?? "";
  let link = line.trimEnd().split(/\s/).at(-1) ?? "";
  if (!/:\/\/|#exercise=/.test(link) || hasWholeRun(link)) return [line, 1];

  let whole = line.trimEnd();
  for (let count = 1; count < WRAPPED_LINES; count++) {
    const next = (lines[first + count] ?? "").replace(QUOTED, "").trimEnd();
    const [word = ""] = next.split(/\s/);
    if (word === "" || /:\/\//.test(word)) break;
    link = link + word;
    whole = whole + next;
    if (hasWholeRun(link)) return [whole, count + 1];
    if (word !== next) break;
  }

  return [line, 1];
}

function hasWholeRun(word: string): boolean {
  return takeLinks(restored(word)).links.some(({ runText }) => RUN.test(runText));
}

/** Outlook's Safe Links, Google and others carry the address in a parameter of their own. */
const IN_PARAMETER = /https?:\/\/[^\s#]{1,200}?[?&]\w+=(http[^\s&#>"]*)[^\s>",;]*/g;
const PROOFPOINT_2 = /https?:\/\/urldefense[\w.]{1,30}\/v2\/url\?u=([\w.-]+)[^\s>",;]*/g;
const PROOFPOINT_3 = /https?:\/\/urldefense[\w.]{1,30}\/v3\/__(\S+?)__;([\w-]*)![\w!-]*\$/g;
const BASE_64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** The line with the original addresses in place of those of link scanners. */
function restored(line: string): string {
  return line
    .replace(PROOFPOINT_3, (_, address: string, taken: string) => {
      // Proofpoint moves special characters into a list after the address. In the address, `*`
      // stands for the next character of that list, `**A` for the next two, and so on.
      const signs = Buffer.from(taken, "base64url").toString();
      let used = 0;
      return address.replace(/\*(?:\*([\w-]))?/g, (_star, length?: string) => {
        const from = used;
        used += length === undefined ? 1 : BASE_64.indexOf(length) + 2;
        return signs.slice(from, used);
      });
    })
    .replace(PROOFPOINT_2, (_, address: string) =>
      unescaped(address.replaceAll("-", "%").replaceAll("_", "/")),
    )
    .replace(IN_PARAMETER, (all, address: string) =>
      address.includes("%23exercise") ? unescaped(address) : all,
    );
}

function unescaped(text: string, signs = /%[2-7][\da-f]/gi): string {
  return text.replace(signs, (code) => decodeURIComponent(code));
}

/**
 * Matches as little of a run as possible, but never stops inside a quoted text, in which `%5C`
 * escapes a quote.
 */
const PARTS = "(?:[^']|'(?:%5C(?:%5C|[^%])|%(?!5C)|[^'%])*')*?";
/**
 * Matches a complete run. It ends with its actions, its length, optional captions, and `*` or `e`.
 * The lookahead prevents backtracking to a later end of the actions.
 */
const RUN = new RegExp(
  String.raw`^(?=(!${PARTS}\*,\d+)(?:[e*]|,!!))\1(?:,!${PARTS}(?<=')\*\*)?[e*]`,
);
const ESCAPED_SIGNS = /%(?:2[1789ac]|3a)/gi;
const APOSTROPHES = /[‘’]|&#39;|&#x27;|&apos;/g;
const EXERCISE = /#exercise=([a-z\d-]+)(\/[^\s>"]*)?/;

function takeLinks(line: string): Omit<LinkedLine, "number"> {
  const links: ExerciseLink[] = [];
  let text = "";
  let rest = line;
  for (let found = EXERCISE.exec(rest); found !== null; found = EXERCISE.exec(rest)) {
    const [all, exercise = "", tail = "/"] = found;
    const plain = unescaped(tail.slice(1), ESCAPED_SIGNS).replace(APOSTROPHES, "'");

    // Punctuation right after the exercise's name means that there is no run. A run without a
    // recognisable end extends to the next parameter.
    const isRunless = /^(?:[&,;.)]|$)/.test(plain);
    const runText = isRunless ? "" : (RUN.exec(plain)?.[0] ?? plain.replace(/[&;].*/, ""));
    links.push({ exercise, runText });
    text += withoutAddress(rest.slice(0, found.index)) + LINK;

    // Drop any URL parameters after the run, which don't affect it.
    const after = plain.slice(runText.length).replace(/^[&/][^,;]*/, "");
    rest = after + rest.slice(found.index + all.length);
  }

  return { text: text + rest, links };
}

/** The text before a link's `#`, without the page's address at its end. */
function withoutAddress(text: string): string {
  const word = text.split(/\s/).at(-1) ?? "";
  const scheme = Math.max(...["http://", "https://", "file://"].map((s) => word.lastIndexOf(s)));
  const address = scheme >= 0 ? word.slice(scheme) : (word.split(/[,;"<(|]/).at(-1) ?? "");
  return text.slice(0, text.length - address.length);
}
