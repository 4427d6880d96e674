/** Text from a web page or a ticket, whose lines end with `<br>`. */

export const BREAK = String.raw`<[Bb][Rr] ?/?>`;
const BEFORE_LINE = String.raw`${BREAK}(?:[^<]{0,80}\d:\d\d:\d\d|\d{10}|\s{0,20}\{")`;
const ENDS_LINE = new RegExp(String.raw`${BEFORE_LINE}|${BREAK}$`);
const JOINS_LINES = new RegExp(BEFORE_LINE);
const ENDS_OBJECT = new RegExp(String.raw`\}${BREAK}(?:\s{0,20}\{"|$)`);
const ENTITIES: Readonly<Record<string, string>> = {
  quot: '"',
  "#34": '"',
  "#39": "'",
  "#x27": "'",
  lt: "<",
  gt: ">",
  nbsp: " ",
  amp: "&",
};

/**
 * Whether `<br>` ends these lines. One inside a JSON record doesn't count, because splitting there
 * would separate the message from its labels.
 */
export function endWithBreaks(lines: readonly string[]): boolean {
  return lines.some((text) => (/^\s*\{"/.test(text) ? ENDS_OBJECT : ENDS_LINE).test(text));
}

export function holdsBreaks(text: string): boolean {
  return JOINS_LINES.test(text);
}

export function withoutEntities(text: string): string {
  return text.replaceAll(
    /&(quot|#34|#39|#x27|lt|gt|nbsp|amp);/g,
    (whole, name: string) => ENTITIES[name] ?? whole,
  );
}
