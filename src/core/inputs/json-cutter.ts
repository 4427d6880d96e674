/**
 * Cuts JSON into its values while it arrives: one a line, printed over many lines, or in one list.
 * A list yields its elements, but `[0,"f","…"]` is one value: a line of a recording.
 */
import { RECORDING_LIMITS } from "../stream/recording/index.ts";

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const LINE_END = 0x0a;
const OPENING = new Set([0x5b, 0x7b]);
const CLOSING = new Set([0x5d, 0x7d]);
const LIST = /\[\s*(?=[[{])/y;
/** A list of lists or objects; what comes next is not here yet. */
const UNDECIDED = /\[\s*$/y;
/** A longer value is not a message, and is skipped. */
const VALUE_LIMIT = RECORDING_LIMITS.lineLetters;
export const LONG_VALUE = `A JSON value of more than ${VALUE_LIMIT / 1e6} MB was skipped.`;

export class JsonCutter {
  /** What follows the end of the list, if only that is cut. */
  rest: string | undefined;
  /** A value was too long. */
  hasSkipped = false;
  #text = "";
  #at = 0;
  /** Where the current value begins. */
  #start: number | undefined;
  #depth = 0;
  #isInList: boolean;
  #isInString = false;
  readonly #isOneList: boolean;

  /** `isOneList`: the text begins within a list, and ends with it. */
  constructor(isOneList = false) {
    this.#isOneList = isOneList;
    this.#isInList = isOneList;
  }

  *add(part: string): Generator<string> {
    this.#text = this.#text.slice(this.#start ?? this.#at) + part;
    this.#at -= this.#start ?? this.#at;
    if (this.#start !== undefined) this.#start = 0;
    if (this.#text.length > VALUE_LIMIT) {
      // Its brackets are still counted, to find its end.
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
      if (sign === QUOTE) this.#isInString = true;
      else if (OPENING.has(sign)) {
        if (this.#depth === 0 && this.#matches(UNDECIDED)) return;
        if (this.#depth === 0 && !this.#isInList && this.#matches(LIST)) this.#isInList = true;
        else {
          if (this.#depth === 0) this.#start = this.#at;
          this.#depth += 1;
        }
      } else if (CLOSING.has(sign)) yield* this.#close();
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

  /** False if it continues in the next part. */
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
        // No string has a line end: the value was cut off, and the next begins here.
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
