/**
 * Makes text from a socket safe to display. Characters that can reorder or hide their neighbours
 * (bidirectional controls, zero-width and control characters) become a visible mark, so that a
 * hostile name cannot pass for another. Secrets are masked, and long texts are cut.
 */
import { maskSecrets } from "./secrets.ts";

const INVISIBLE = new RegExp(
  [
    // Controls, halves of pairs, line and paragraph separators, annotations.
    String.raw`[\p{Control}\p{Surrogate}\u2028\u2029\ufff9-\ufffb]`,
    // Ignorable when shown, by Unicode: soft hyphen, zero-width and bidi controls, fillers,
    // joiners, tags; variation selectors too, except behind a pictograph, where they are an emoji.
    String.raw`(?!(?<=\p{Extended_Pictographic})[\ufe0e\ufe0f])\p{Default_Ignorable_Code_Point}`,
    // A Braille cell without dots, which no rule of Unicode counts as a space.
    String.raw`\u2800`,
  ].join("|"),
  "gu",
);

/** Marks that pile up on one letter paint over their neighbours: three may stay. */
const PILED_MARKS = /(\p{Mark}{3})\p{Mark}+/gu;

/**
 * The text as one line that a terminal prints without obeying it. Where `displayText` puts a mark,
 * this writes the JavaScript and JSON escape, so that JSON text keeps its meaning.
 */
export function terminalText(text: string): string {
  return text.replace(INVISIBLE, (hidden) =>
    hidden.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );
}

/** Only the `@` behind it shows that part of a URL is a password. */
const SECRET_LETTERS = 256;

/** The text, safe to display, with at most `most` UTF-16 units before the ellipsis. */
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
