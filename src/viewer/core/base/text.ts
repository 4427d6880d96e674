/**
 * Makes text from a socket safe to display. Characters that can reorder or hide their neighbours
 * (bidirectional controls, zero-width and control characters) become a visible mark, so that a
 * hostile name cannot pass for another. Secrets are masked, and long texts are cut.
 */
import { maskSecrets } from "./secrets.ts";

const INVISIBLE = new RegExp(
  [
    // Control characters, lone surrogates, line and paragraph separators, and annotation marks.
    String.raw`[\p{Control}\p{Surrogate}\u2028\u2029\ufff9-\ufffb]`,
    // Characters that Unicode calls ignorable: the soft hyphen, zero-width and bidi controls,
    // fillers, joiners, tags and variation selectors. A selector that is part of an emoji stays.
    String.raw`(?!(?<=\p{Extended_Pictographic})[\ufe0e\ufe0f])\p{Default_Ignorable_Code_Point}`,
    // The empty Braille cell, which looks like a space but is in none of the classes above.
    String.raw`\u2800`,
  ].join("|"),
  "gu",
);

/** Matches more than three combining marks on one letter, which would paint over nearby text. */
const PILED_MARKS = /(\p{Mark}{3})\p{Mark}+/gu;

/**
 * Escapes control and invisible characters, so that a terminal prints the text on one line and
 * obeys no escape sequence in it. They become `\uXXXX`, so that JSON text keeps its meaning.
 */
export function terminalText(text: string): string {
  return text.replace(INVISIBLE, (hidden) =>
    hidden.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );
}

/**
 * How far beyond the cut `displayText` looks for secrets. A password in a URL is recognised only by
 * the `@` after it, which may lie in the part that is cut off.
 */
const SECRET_LETTERS = 256;

/** Makes a text safe to display, and cuts it off with an ellipsis after `most` UTF-16 units. */
export function displayText(text: string, most = 64): string {
  // Cut first: scanning 1 MB for a label would be slow.
  const masked = maskSecrets(text.slice(0, most + SECRET_LETTERS));
  const cut = masked.length > most || text.length > most + SECRET_LETTERS;
  const head = masked.slice(0, most);
  const clean = head.replace(INVISIBLE, "\u{fffd}").replace(PILED_MARKS, "$1");
  return cut ? `${clean}…` : clean;
}

export function capital(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
