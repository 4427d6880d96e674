/**
 * Finds what a translator must leave alone in a sentence: the members' names, addresses, options
 * and quoted words. Sentences are plain strings, since the command line and the titles share them.
 */

export interface TextPart {
  readonly text: string;
  /** The offset of this part in the sentence. */
  readonly start: number;
  /** `verbatim` must not be translated. `hyphenated` may be, but no line should break in it. */
  readonly type: "prose" | "hyphenated" | "verbatim";
}

/** Matches a quotation, or a word without the punctuation around it. */
const WORD = /“[^“”]{1,120}”|[^\s(“"]*[^\s(“".,;:!?)”]/g;
const POSSESSIVE = /['’]s$/;
const VERBATIM = [
  /^“/,
  // A name such as "host-2", also of a member that has left; not "follow-up" or "3-node".
  /^\D[^-]*-.*\d/,
  // An option, a URL, a path, a host with its port, an IPv4 address.
  /^--?[a-z]|:\/\/|^\/\w|[a-z\]]:\d+$|^\d+(?:\.\d+){3}/i,
];
const HYPHENATED = /^\S{1,12}-\S{1,8}$/;
/** The most words that a node's name may have and still be recognised. */
const NAME_WORDS = 4;

/** Splits a sentence into prose and parts that need protection. Joined, they equal `text`. */
export function splitVerbatim(text: string, names: ReadonlySet<string>): readonly TextPart[] {
  const words = [...text.matchAll(WORD)].map(({ 0: word, index }) => ({
    start: index,
    end: index + word.replace(POSSESSIVE, "").length,
  }));

  const parts: TextPart[] = [];
  let done = 0;

  const addUntil = (end: number, type: TextPart["type"]): void => {
    if (end > done) parts.push({ text: text.slice(done, end), start: done, type });
    done = end;
  };
  for (const [index, { start, end }] of words.entries()) {
    if (start < done) continue;
    const nameEnd = words
      .slice(index, index + NAME_WORDS)
      .findLast((last) => names.has(text.slice(start, last.end)))?.end;
    const type = nameEnd === undefined ? typeOf(text.slice(start, end)) : "verbatim";
    if (type === "prose") continue;
    addUntil(start, "prose");
    addUntil(nameEnd ?? end, type);
  }

  addUntil(text.length, "prose");
  return parts;
}

function typeOf(word: string): TextPart["type"] {
  if (VERBATIM.some((pattern) => pattern.test(word))) return "verbatim";
  return isShortHyphenated(word) ? "hyphenated" : "prose";
}

export function isShortHyphenated(word: string): boolean {
  return HYPHENATED.test(word);
}
