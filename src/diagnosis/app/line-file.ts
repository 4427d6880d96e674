/** Reads a log file's lines by their numbers, and keeps only a few blocks of text in memory. */
import type { LogLine, ReadLines } from "./opened-logs.ts";

/** The offset of every block of this many lines is remembered. */
const BLOCK_LINES = 256;
const COUNTED_BYTES = 4_000_000;
/** The most bytes read at once, since a file without line ends is one huge line. */
const READ_BYTES = 16_000_000;
const CACHED_BLOCKS = 64;
const LINE_END = /\r\n|\n|\r/;
const LF = 10;
const CR = 13;

/**
 * A file is searched in chunks for the ends of JSON objects. This many bytes are read on both sides
 * of each chunk, so that an end on its border is found too.
 */
const LINE_END_BYTES = 10_000;

/**
 * Returns a function that reads lines from these files. A file is indexed on first use. In
 * `objectFiles`, each JSON object counts as a line, and the pattern matches the end of one.
 */
export function readerOf(
  files: readonly { readonly name: string; readonly data: Blob }[],
  objectFiles: ReadonlyMap<string, RegExp> = new Map(),
): ReadLines {
  const readers = new Map(
    files.map(({ name, data }) => [name, new LineFile(data, objectFiles.get(name))]),
  );
  return async (file, from, to) => (await readers.get(file)?.between(from, to)) ?? [];
}

export class LineFile {
  readonly #data: Blob;
  readonly #objectEnd: RegExp | undefined;
  /** The byte offset at which each block of lines begins. */
  readonly #offsets = [0];
  readonly #blocks = new Map<number, Promise<readonly string[]>>();
  #lines = 0;
  #counted: Promise<void> | undefined;

  /** `data` must be text in UTF-8. */
  constructor(data: Blob, objectEnd?: RegExp) {
    this.#data = data;
    this.#objectEnd = objectEnd;
  }

  /** The lines from `from` to `to` inclusive, as far as they exist. */
  async between(from: number, to: number): Promise<readonly LogLine[]> {
    this.#counted ??= this.#countLines();
    await this.#counted;
    const begin = Math.max(1, from);
    const end = Math.min(to, this.#lines);
    if (begin > end) return [];

    const [first, last] = [begin, end].map((line) => Math.floor((line - 1) / BLOCK_LINES));
    const texts = await this.#textsOf(first ?? 0, last ?? 0);
    const before = (first ?? 0) * BLOCK_LINES + 1;

    return Array.from({ length: end - begin + 1 }, (_, index) => {
      const line = begin + index;
      return { line, text: texts[line - before] ?? "" };
    });
  }

  /** The lines of the blocks `first` to `last`. Reads of one or two blocks use the cache. */
  async #textsOf(first: number, last: number): Promise<readonly string[]> {
    if (last - first > 1) return this.#read(first, last);
    const blocks = [this.#block(first), ...(last > first ? [this.#block(last)] : [])];
    const [one = [], two] = await Promise.all(blocks);
    return two === undefined ? one : [...one.slice(0, BLOCK_LINES), ...two];
  }

  #block(index: number): Promise<readonly string[]> {
    const cached = this.#blocks.get(index);
    if (cached !== undefined) return cached;
    const [oldest] = this.#blocks.keys();
    if (this.#blocks.size >= CACHED_BLOCKS && oldest !== undefined) this.#blocks.delete(oldest);
    const block = this.#read(index, index);
    this.#blocks.set(index, block);
    return block;
  }

  async #read(first: number, last: number): Promise<readonly string[]> {
    const from = this.#offsets[first] ?? this.#data.size;
    const to = Math.min(this.#offsets[last + 1] ?? this.#data.size, from + READ_BYTES);
    const text = await this.#data.slice(from, to).text();
    return text.split(this.#objectEnd ?? LINE_END);
  }

  async #countLines(): Promise<void> {
    const { size } = this.#data;
    let before = 0;
    let begin = 0;

    const end = (next: number): void => {
      this.#lines += 1;
      begin = next;
      if (this.#lines % BLOCK_LINES === 0) this.#offsets.push(next);
    };
    if (this.#objectEnd !== undefined) {
      for await (const next of lineEndsIn(this.#data, this.#objectEnd)) end(next);
      if (begin < size) this.#lines += 1;
      return;
    }

    for (let from = 0; from < size; from += COUNTED_BYTES) {
      const bytes = new Uint8Array(
        await this.#data.slice(from, from + COUNTED_BYTES).arrayBuffer(),
      );
      if (before !== CR && !bytes.includes(CR)) {
        // Without carriage returns, `indexOf` finds the line ends faster than a loop over the
        // bytes.
        for (let at = bytes.indexOf(LF); at >= 0; at = bytes.indexOf(LF, at + 1)) {
          end(from + at + 1);
        }
        continue;
      }

      for (let at = 0; at < bytes.length; at += 1) {
        const byte = bytes[at] ?? 0;
        if (byte === LF) {
          end(from + at + 1);
        } else if (before === CR) {
          end(from + at);
        }
        before = byte;
      }
    }

    if (begin < size) this.#lines += 1;
  }
}

/** Yields the byte offset after each line end, for a file in which JSON objects count as lines. */
async function* lineEndsIn(data: Blob, objectEnd: RegExp): AsyncGenerator<number> {
  // In this encoding each byte is one character.
  const decoder = new TextDecoder("latin1");
  for (let from = 0; from < data.size; from += COUNTED_BYTES) {
    const before = Math.min(from, LINE_END_BYTES);
    const end = from + COUNTED_BYTES;
    const bytes = await data.slice(from - before, end + LINE_END_BYTES).arrayBuffer();
    for (const { index, 0: lineEnd } of decoder.decode(bytes).matchAll(objectEnd)) {
      const next = from - before + index + lineEnd.length;
      if (next > from && next <= end) yield next;
    }
  }
}
