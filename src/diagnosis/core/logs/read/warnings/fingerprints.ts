/**
 * Hashes lines so that those that differ only in decimal or hexadecimal digits get the same
 * fingerprint. In a JSON line, the fields after the message are ignored unless there is an error.
 */
import { MARK } from "../search/line-block.ts";
import type { MarkedLine } from "../search/word-search.ts";

const QUOTE = 34;
const BACKSLASH = 92;
const COLON = 58;
/** The bytes of "s" and "g", by which the key `msg` is recognised. */
const S = 115;
const G = 103;
const COUNTS = Int32Array.from({ length: 256 }, (_, code) =>
  /[\da-f.]/.test(String.fromCharCode(code)) ? 0 : 1,
);

/**
 * The characters of a name that affect a fingerprint. Writers with the same stem are counted as
 * one.
 */
export function stemOf(name = ""): string {
  return name.replaceAll(/[\da-f.]/g, "");
}

export class Fingerprints {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  /** The previous line. `#length` is the number of its bytes that were hashed. */
  #last: MarkedLine | undefined;
  #length = 0;
  #hash = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  of(line: MarkedLine): number {
    if (!this.#isLikeLast(line)) this.#read(line);
    this.#last = line;
    return this.#hash;
  }

  /** Whether a line has the previous line's fingerprint. Most do, and comparing beats hashing. */
  #isLikeLast({ from, to, marks }: MarkedLine): boolean {
    const last = this.#last;
    const end = this.#length - 4;
    if (last?.marks !== marks || end < 0 || from + end + 3 > to) return false;

    const view = this.#view;
    const counts = COUNTS;
    for (let next = 0; next < end + 4; next += 4) {
      const at = Math.min(next, end);
      let a = view.getInt32(from + at, true);
      let b = view.getInt32(last.from + at, true);
      while (a !== b) {
        if ((a & 255) !== (b & 255) && (counts[a & 255] === 1 || counts[b & 255] === 1)) {
          return false;
        }
        a >>= 8;
        b >>= 8;
      }
    }

    return true;
  }

  #read({ from, to, marks }: MarkedLine): void {
    const bytes = this.#bytes;
    const mayEndEarly = (marks & MARK.errorField) === 0;

    // Copy the constants: bundling makes them variables, which the loop would reload for each byte.
    const counts = COUNTS;
    const quote = QUOTE;
    let hash = 0;
    let isInMessage = false;
    let at = from;
    for (; at < to; at += 1) {
      const byte = bytes[at] as number;
      if (counts[byte] === 1) hash = (Math.imul(hash, 31) + byte) | 0;
      if (byte !== quote) continue;
      if (isInMessage && bytes[at - 1] !== BACKSLASH) break;

      if (
        bytes[at - 3] === G &&
        bytes[at - 4] === S &&
        bytes[at - 2] === quote &&
        bytes[at - 1] === COLON
      ) {
        isInMessage = mayEndEarly;
      }
    }

    this.#hash = hash;
    this.#length = at + 1 - from;
  }
}
