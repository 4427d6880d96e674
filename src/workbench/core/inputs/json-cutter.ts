/**
 * Cuts a stream of JSON text into its top-level values. They may stand one on a line, be
 * pretty-printed, or be the elements of one list. A list like `[0,"f","…"]` is not cut up, because
 * it is a line of a recording.
 */
import { RECORDING_LIMITS } from "../stream/recording/index.ts";

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const LINE_END = 0x0a;
const OPENING = new Set([0x5b, 0x7b]);
const CLOSING = new Set([0x5d, 0x7d]);
const LIST = /\[\s*(?=[[{])/y;
/** Matches a `[` at the end of the text so far. Only the next part shows if it opens a list. */
const UNDECIDED = /\[\s*$/y;
/** The longest value, in characters. A longer one can't be a message, and is skipped. */
const VALUE_LIMIT = RECORDING_LIMITS.lineLetters;
export const LONG_VALUE = `A JSON value of more than ${VALUE_LIMIT / 1e6} MB was skipped.`;

export class JsonCutter {
  /** With `isOneList`, the text after the end of the list, once that end is reached. */
  rest: string | undefined;
  /** Whether a value was skipped because it was too long. */
  hasSkipped = false;
  #text = "";
  #at = 0;
  /** Where the current value begins. */
  #start: number | undefined;
  #depth = 0;
  #isInList: boolean;
  #isInString = false;
  readonly #isOneList: boolean;

  /** With `isOneList`, the text begins inside a list, and cutting stops where that list ends. */
  constructor(isOneList = false) {
    this.#isOneList = isOneList;
    this.#isInList = isOneList;
  }

  *add(part: string): Generator<string> {
    this.#text = this.#text.slice(this.#start ?? this.#at) + part;
    this.#at -= this.#start ?? this.#at;
    if (this.#start !== undefined) this.#start = 0;

    if (this.#text.length > VALUE_LIMIT) {
      // Drop the overlong value, but go on counting its brackets to find its end.
      this.hasSkipped = true;
      this.#start = undefined;
      if (this.#depth === 0) this.#at = this.#text.length - part.length;
    }

    while (this.rest === undefined && this.#at < this.#text.length) {
      if (this.#isInString) {
        if (!this.#skipString()) return;
        continue;
      }

      const sign = this.#text.charCodeAt(this.#at);
      if (sign === QUOTE) {
        this.#isInString = true;
      } else if (OPENING.has(sign)) {
        if (this.#depth === 0 && this.#matches(UNDECIDED)) return;
        if (this.#depth === 0 && !this.#isInList && this.#matches(LIST)) {
          this.#isInList = true;
        } else {
          if (this.#depth === 0) this.#start = this.#at;
          this.#depth += 1;
        }
      } else if (CLOSING.has(sign)) {
        yield* this.#close();
      }

      this.#at += 1;
    }
  }

  *#close(): Generator<string> {
    if (this.#depth === 0) {
      if (this.#isOneList) this.rest = this.#text.slice(this.#at + 1);
      this.#isInList = false;
      return;
    }
    this.#depth -= 1;
    if (this.#depth > 0 || this.#start === undefined) return;
    yield this.#text.slice(this.#start, this.#at + 1);
    this.#start = undefined;
  }

  /** Moves past the current string. Returns false if the string continues in the next part. */
  #skipString(): boolean {
    for (; this.#at < this.#text.length; this.#at += 1) {
      const sign = this.#text.charCodeAt(this.#at);
      if (sign === QUOTE) {
        this.#isInString = false;
        this.#at += 1;
        return true;
      }

      if (sign === BACKSLASH) {
        // The escaped character may come in the next part.
        if (this.#at + 1 >= this.#text.length) return false;
        this.#at += 1;
      } else if (sign === LINE_END) {
        // A JSON string can't hold a line end, so this value was cut off. Start afresh here.
        this.#forget();
        return true;
      }
    }

    return false;
  }

  #forget(): void {
    this.#start = undefined;
    this.#depth = 0;
    this.#isInString = false;
  }

  #matches(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    return pattern.test(this.#text);
  }
}
