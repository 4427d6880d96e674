/**
 * Makes text from logs and exporters safe in Markdown. Nothing is escaped: a word is either plain
 * or goes into a code span, where links, mentions and HTML have no effect.
 */
import { displayText } from "#viewer/core/base/index.ts";

const TEXT_LIMIT = 4_000;
const NAME_WORDS = 16;
/** What needs no code span: words, numbers, times and durations. */
const PLAIN = /^(?:\p{L}+(?:['’-]\p{L}+)*'?|\d+(?:[,:-]\d+)*(?:\.\d+)?|[…±%])?$/u;
/** Splits off the punctuation around a word, which stays outside its code span. */
const PARTS = /^([("“]*)(.*?)((?:'s)?[.,:;?)"”]{0,4})$/su;

/** Like `PARTS`, but a word keeps the bracket or quotation mark that closes its own: `db (eu)`. */
function splitPunctuation(text: string): readonly string[] {
  const [, before = "", word = "", after = ""] = PARTS.exec(text) ?? [];
  const closing = [
    word.lastIndexOf("(") > word.lastIndexOf(")") && ")",
    word.lastIndexOf("“") > word.lastIndexOf("”") && "”",
    word.split('"').length % 2 === 0 && '"',
  ];
  const own = Math.max(...closing.map((mark) => (mark ? after.indexOf(mark) + 1 : 0)));
  return [before, word + after.slice(0, own), after.slice(own)];
}

function oneLine(text: string): string {
  return displayText(text.replaceAll("\t", " "), TEXT_LIMIT);
}

function ticksBeyond(text: string, least: number): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0);
  return "`".repeat(Math.max(least, longest + 1));
}

export function codeSpan(raw: string): string {
  const text = oneLine(raw).trim();
  const ticks = ticksBeyond(text, 1);
  const pad = text.includes("`") ? " " : "";
  return text === "" ? "" : `${ticks}${pad}${text}${pad}${ticks}`;
}

/** A code span for a table cell. Parsers disagree on escaped pipes, so pipes go between spans. */
export function cellSpan(text: string): string {
  return text.split("|").map(codeSpan).join("&#124;");
}

export function fenced(lines: readonly string[]): readonly string[] {
  const safe = lines.map(oneLine);
  const fence = ticksBeyond(safe.join("\n"), 3);
  return [`${fence}text`, ...safe, fence];
}

export type WriteProse = (sentence: string, span?: typeof codeSpan) => string;

const wordsOf = (text: string): string[] => oneLine(text).split(/\s+/).filter(Boolean);

/**
 * Returns a function that writes a sentence in Markdown, with `names` and anything but plain words
 * in code spans. The name of one of the `files` is a single span even if it has spaces.
 */
export function proseWith(names: readonly string[], files: readonly string[]): WriteProse {
  // Skip names like "a" or "3", which can't be told from the article or from a count.
  const known = new Set(names.map(oneLine).filter((name) => !/^(?:a|\d+)$/i.test(name)));
  let mostWords = 1;
  for (const words of [...names, ...files].map(wordsOf)) {
    if (words.length < 2 || words.length > NAME_WORDS) continue;
    known.add(splitPunctuation(words.join(" "))[1] ?? "");
    mostWords = Math.max(mostWords, words.length);
  }

  return (sentence, span = codeSpan) => {
    const words = wordsOf(sentence);
    const written: string[] = [];
    for (let at = 0; at < words.length;) {
      const partsOf = (count: number): readonly string[] =>
        splitPunctuation(words.slice(at, at + count).join(" "));
      let count = mostWords;
      while (count > 1 && !known.has(partsOf(count)[1] ?? "")) count -= 1;
      const [before = "", word = "", after = ""] = partsOf(count);
      written.push(`${before}${PLAIN.test(word) && !known.has(word) ? word : span(word)}${after}`);
      at += count;
    }

    return written.join(" ");
  };
}
