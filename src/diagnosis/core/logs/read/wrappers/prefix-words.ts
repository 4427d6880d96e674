/**
 * Splits a line's prefix of unknown format into words. A prefix ends where prose begins, or
 * earlier.
 */
import type { Label } from "./records.ts";

const PREFIX_LETTERS = 400;
const PROSE = /(?:^|\s)(?=(?:[A-Z]?[a-z]+ )(?:[a-z]+ ){2}[a-z]+\b)/;
/**
 * The start of a word: after a space or punctuation, but not inside a name, path, number or time.
 */
const BOUNDARY = /(?<=[\s|,;>\]})"'=([]|[^\d]:|\d:(?=[^\d]|\d{4}))[^\s|,;]/g;
const PLACES_LIMIT = 40;
const WORD = /([\w.]+)"?=>?(?:"([^"]*)"|([^\s,;\]}]+))|[^\s|,;:()[\]{}<>"'›]+/g;

/** The offsets, other than 0, at which a timestamp or a message may begin. */
export function placesIn(text: string): readonly number[] {
  const head = text.slice(0, PREFIX_LETTERS);
  const prose = head.search(PROSE);
  // Search two words into the prose, because the end of a prefix may look like a sentence's start.
  const end =
    prose < 0
      ? head.length
      : prose + 1 + (/^(?:\S+ ){2}/.exec(head.slice(prose + 1))?.[0].length ?? 0);
  const places = Array.from(head.slice(0, end + 1).matchAll(BOUNDARY), ({ index }) => index);
  return places.slice(0, PLACES_LIMIT);
}

/** Turns a prefix into labels. A word without a `key=` is keyed by its position, as in `word 2`. */
export function labelsIn(prefix: string, kind: string): readonly Label[] {
  return Array.from(prefix.slice(0, PREFIX_LETTERS).matchAll(WORD), (found, at): Label => {
    const [word, key, quoted, bare = word] = found;
    return [key ?? `${kind} ${at + 1}`, quoted ?? bare];
  });
}
