/**
 * Finds where the JSON values in a text begin and end, such as the object in `apply {"a":1} at 7`.
 * This takes linear time, however much of the text only looks like JSON.
 */

export interface Span {
  readonly start: number;
  readonly end: number;
  /** The value is a string that breaks off at `end`, so it lacks its closing quote. */
  readonly isCutOff: boolean;
}

/** Matches the start of an object, of a list of texts, or of a quoted text with a quote in it. */
const START = /[[{]\s*"|"[^"]*\\"/g;
/** Matches a value without quotes or brackets. A long integer may be padded with zeros. */
const BARE_VALUE =
  /true|false|null|-?(?:\d{16,20}(?![\w.])|(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)/y;
const STRING_ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;
/** Matches a line break and the start of an object or a list, but not `[INFO]` or `[12:00]`. */
const JSON_LINE = /\r?\n[[{]\s*(?:["[\]{}]|-?[\d.]+\s*(?:,|\]$)|$)/my;
/** Stands for the position of a bracket while none is open. */
const NONE = -1;

/**
 * Yields the outermost values. Of an object or a list that is damaged or cut off, it yields the
 * whole parts.
 */
export function* jsonSpans(text: string): Generator<Span> {
  const reader = new ValueReader(text);
  for (let start = nextJsonStart(text, 0); start !== undefined;) {
    const span = reader.spanAt(start);
    if (span !== undefined) yield span;
    start = nextJsonStart(text, span?.end ?? start + 1);
  }
}

/** Whether a line ends at this position, and the next one begins like JSON. */
export function isBeforeJsonLine(text: string, position: number): boolean {
  JSON_LINE.lastIndex = position;
  return JSON_LINE.test(text);
}

/** Finds the next place where a value may begin. */
export function nextJsonStart(text: string, from: number): number | undefined {
  START.lastIndex = from;
  return START.exec(text)?.index;
}

/**
 * Reads JSON's grammar, and remembers what has failed. In `{"a":{"b":["c"],` the first value is cut
 * off, and so is the second, which was still open at that point. That one is not read again, or
 * a million open brackets would each be read to the end of the text. Only `["c"]` is read twice.
 */
class ValueReader {
  readonly #text: string;
  /**
   * At the position of each open bracket, the distance to the open bracket around it, or to `NONE`.
   * All else is 0. So this is the stack of brackets, and afterwards marks those that never closed.
   */
  #openBrackets: Int32Array | undefined;
  #at = 0;
  #innermost = NONE;

  constructor(text: string) {
    this.#text = text;
  }

  /** Reads the value at `start`, if there is one. Ask from left to right. */
  spanAt(start: number): Span | undefined {
    this.#at = start;
    const isString = this.#text[start] === '"';
    const isWhole = isString ? this.#readString() : this.#readBrackets();
    if (isWhole) return { start, end: this.#at, isCutOff: false };
    if (!isString) return undefined;

    // A bracket at the end of the line may begin the next value.
    const part = this.#text.slice(start, this.#at).replace(/[[{] *$/, "");
    return part.includes('\\"') ? { start, end: start + part.length, isCutOff: true } : undefined;
  }

  #readBrackets(): boolean {
    this.#openBrackets ??= new Int32Array(this.#text.length);
    const open = this.#openBrackets;
    if (open[this.#at] !== 0) return false;

    this.#innermost = NONE;
    while (this.#readItem(open)) {
      while (this.#innermost !== NONE && this.#take(this.#closingBracket())) this.#close(open);
      if (this.#innermost === NONE) return true;
      if (!this.#take(",") || !this.#readName()) return false;
    }

    return false;
  }

  /** Reads the brackets that open here, and then a plain value, unless the last of them is empty. */
  #readItem(open: Int32Array): boolean {
    while (this.#take("{") || this.#take("[")) {
      const bracket = this.#at - 1;
      open[bracket] = bracket - this.#innermost;
      this.#innermost = bracket;

      if (this.#peek() === this.#closingBracket()) return true;
      if (!this.#readName()) return false;
    }
    return this.#peek() === '"' ? this.#readString() : this.#read(BARE_VALUE);
  }

  #close(open: Int32Array): void {
    const bracket = this.#innermost;
    this.#innermost -= open[bracket] ?? 0;
    open[bracket] = 0;
  }

  #closingBracket(): string {
    return this.#text[this.#innermost] === "{" ? "}" : "]";
  }

  /** Reads a field's name and its colon. The items of a list have none. */
  #readName(): boolean {
    if (this.#text[this.#innermost] === "[") return true;
    return this.#peek() === '"' && this.#readString() && this.#take(":");
  }

  #readString(): boolean {
    this.#at += 1;
    for (;;) {
      const character = this.#text.charAt(this.#at);
      if (character === '"') return this.#take('"');
      // This is a control character, or the end of the text.
      if (character < " ") return false;
      if (character !== "\\") {
        this.#at += 1;
      } else if (!this.#read(STRING_ESCAPE)) {
        return false;
      }
    }
  }

  #read(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    if (!pattern.test(this.#text)) return false;

    this.#at = pattern.lastIndex;
    return true;
  }

  /** Skips the next character after any spaces, if it is the expected one. */
  #take(expected: string): boolean {
    if (this.#peek() !== expected) return false;

    this.#at += 1;
    return true;
  }

  /** Skips spaces, and returns the next character. */
  #peek(): string {
    while (isSpace(this.#text.charAt(this.#at))) this.#at += 1;
    return this.#text.charAt(this.#at);
  }
}

function isSpace(character: string): boolean {
  return character === " " || character === "\n" || character === "\t" || character === "\r";
}
