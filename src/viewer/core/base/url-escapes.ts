/** Reads the escapes for `:`, `/` and `@`, behind which a URL and its password can hide. */
import { EditedText } from "./edited-text.ts";

/** Matches an escaped `:` or `@`, or the escaped slashes after a URL's scheme. */
const ESCAPED_URL = /(?:%(?:25){0,3}|\\u00|\\x|&#x)(?:3A|40)|&#(?:58|64)|:(?:%2|\\[\\ux]|&#)/i;
/** Matches the escape for `:`, `/` or `@` in a URL, JSON, JavaScript or HTML. */
const ESCAPE = /(?:%(?:25){0,3}|\\{1,8}(?:u00|x)|&#x)(3A|2F|40);?|&#(58|47|64);|\\{1,8}\//gi;

export function mayHoldEscapedUrl(text: string): boolean {
  return ESCAPED_URL.test(text);
}

export function unescapeUrls(text: string): string {
  const plain = new EditedText(text);
  for (let escape = nextEscape(text, 0); escape !== null;) {
    const end = escape.index + escape[0].length;
    plain.replace(escape.index, end, characterOf(escape));
    escape = nextEscape(text, end);
  }
  return plain.toString();
}

/**
 * Returns a function that finds a position of `unescapeUrls(text)` in `text`. It must be asked from
 * left to right. In `a%3Ab`, the escape is two characters longer than its `:`, so the `b` at
 * position 2 of `a:b` is found at 4.
 */
export function followEscapes(text: string): (position: number) => number {
  let escape = nextEscape(text, 0);
  let shift = 0;
  return (position) => {
    while (escape !== null && escape.index < position + shift) {
      shift += escape[0].length - 1;
      escape = nextEscape(text, escape.index + escape[0].length);
    }
    return position + shift;
  };
}

function nextEscape(text: string, from: number): RegExpExecArray | null {
  ESCAPE.lastIndex = from;
  return ESCAPE.exec(text);
}

function characterOf([, hex, decimal]: RegExpExecArray): string {
  if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
  return decimal === undefined ? "/" : String.fromCharCode(Number(decimal));
}
