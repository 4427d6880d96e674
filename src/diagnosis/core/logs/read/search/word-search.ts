/**
 * Finds the lines that contain any of many words, in one pass over undecoded bytes. It uses an
 * Aho-Corasick automaton that treats a whole number, or a run of spaces, as one symbol.
 */
import { LINE_END, ROW, createScanner, emptyAutomaton } from "./scanner.ts";

export { LINE_END };

/**
 * Words, and the bit that a line gets if it has one. In a word, `#` stands for any number. A word
 * that ends in a newline is also found if spaces pad the line.
 */
export type MarkedWords = readonly [mark: number, words: readonly string[]];

export interface MarkedLine {
  /** The line's index in its block, counting from 0. */
  readonly index: number;
  readonly from: number;
  /** The offset of the line's newline. */
  readonly to: number;
  readonly marks: number;
}

export interface FoundLines {
  readonly marked: readonly MarkedLine[];
  /** The marks of all lines together. */
  readonly marks: number;
  readonly count: number;
}

const END_MARK = 1 << 30;
const SPACE = " ".charCodeAt(0);
const NUMBER = "#".charCodeAt(0);
const NUMBER_BYTES = Array.from("0123456789.#", (letter) => letter.charCodeAt(0));
/**
 * Bytes that the search ignores: backslashes, and the lead bytes of no-break spaces and smart
 * quotes.
 */
const SKIPPED = [0x5c, 0xc2, 0xe2, 0x80];
/** Maps the last bytes of no-break spaces and smart quotes to their ASCII equivalents. */
const ALIKE = [
  { byte: 0xa0, same: 0x20 },
  { byte: 0x9c, same: 0x22 },
  { byte: 0x9d, same: 0x22 },
] as const;

interface Prefix {
  /** The last byte of the prefix. */
  readonly letter: number;
  readonly next: Prefix[];
  marks: number;
}

export class WordSearch {
  readonly #scan: ReturnType<typeof createScanner>;
  readonly #marks: Int32Array;

  constructor(all: readonly MarkedWords[]) {
    const { root, size } = treeOf([...all, [END_MARK, ["\n"]]]);
    const { next, trap } = emptyAutomaton(size);
    const marks = new Int32Array(size);

    // Fill the table breadth first. `fallback` is the row of the longest shorter prefix that this
    // prefix ends with.
    const queue = [{ prefix: root, fallback: 0, endsInNumber: false }];
    const fill = ({ prefix, fallback, endsInNumber }: (typeof queue)[0], row: number): void => {
      next.copyWithin(row, fallback, fallback + ROW);
      if (endsInNumber) for (const byte of NUMBER_BYTES) next[row + byte] = row;
      if (prefix.letter === SPACE) next[row + SPACE] = row;

      for (const longer of prefix.next) {
        const { letter } = longer;
        const entry = next[row + letter] ?? 0;
        const shorter = entry < trap ? entry : (entry - trap) * ROW;
        const found = longer.marks | (marks[shorter / ROW] ?? 0);
        marks[queue.length] = found;
        for (const byte of letter === NUMBER ? NUMBER_BYTES : [letter]) {
          next[row + byte] = found === 0 ? queue.length * ROW : trap + queue.length;
        }
        queue.push({ prefix: longer, fallback: shorter, endsInNumber: letter === NUMBER });
      }

      for (const byte of SKIPPED) next[row + byte] = row;
      for (const { byte, same } of ALIKE) next[row + byte] = next[row + same] ?? 0;
    };

    let state = 0;
    for (const each of queue) {
      fill(each, ROW * state);
      state += 1;
    }

    this.#scan = createScanner({ next, trap });
    this.#marks = marks;
  }

  /** Finds the lines with search words. `bytes` must end with a newline. */
  linesIn(bytes: Uint8Array): FoundLines {
    const marked: MarkedLine[] = [];
    const marksOf = this.#marks;
    let index = 0;
    let from = 0;
    let marks = 0;
    let all = 0;

    this.#scan(bytes, (to, state) => {
      const found = marksOf[state] as number;
      marks |= found & ~END_MARK;
      if (found < END_MARK) return;
      if (marks !== 0) marked.push({ index, from, to, marks });
      all |= marks;
      index += 1;
      from = to + 1;
      marks = 0;
    });

    return { marked, marks: all, count: index };
  }
}

/** The word in the automaton's symbols, and once more with padding if it ends a line. */
function spellingsOf(word: string): readonly string[] {
  const plain = word
    .replaceAll(/[\d.#]+/g, "#")
    .replaceAll("\\", "")
    .replaceAll(/ +/g, " ");
  return /\S\n$/.test(plain) ? [plain, `${plain.slice(0, -1)} \n`] : [plain];
}

function treeOf(all: readonly MarkedWords[]): { readonly root: Prefix; readonly size: number } {
  const root: Prefix = { letter: 0, next: [], marks: 0 };
  const encoder = new TextEncoder();
  let size = 1;
  for (const [mark, words] of all) {
    for (const word of words.flatMap(spellingsOf)) {
      let prefix = root;
      for (const letter of encoder.encode(word)) {
        let longer = prefix.next.find((each) => each.letter === letter);
        if (longer === undefined) {
          longer = { letter, next: [], marks: 0 };
          prefix.next.push(longer);
          size += 1;
        }
        prefix = longer;
      }

      prefix.marks |= mark;
    }
  }

  return { root, size };
}
