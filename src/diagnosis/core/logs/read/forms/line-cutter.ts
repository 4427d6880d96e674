/**
 * Splits a log into blocks of whole lines with plain line ends, keeping the line numbers that an
 * editor would show. JSON objects that follow each other without line ends count as lines too.
 */
import { BREAK, withoutEntities } from "../wrappers/html-breaks.ts";

/** Anything beyond this length in a line is dropped. */
export const LINE_LIMIT = 1_000_000;
/**
 * The start of a JSON object. It can't match inside a string, where the quotes would be escaped.
 */
const OBJECT = String.raw`\{"[\w@.$-]{1,64}":`;
const LETTER = String.raw`(?:[^"\\\n]|\\.)`;
const NEXT_OBJECT = new RegExp(String.raw`(?<=\})(?=${OBJECT})`, "g");
const TIMED = String.raw`${LETTER}{0,200}:\d\d:\d\d`;
const BEFORE_ITEM = [
  String.raw`(?<=\}|\}, |\},)(?=${OBJECT})`,
  String.raw`(?<=\], ?)(?=\[(?:"[\w{]|${OBJECT}))`,
  // Split a column of timestamps or ids, which could exceed the limit on a line's length.
  String.raw`(?<=", ?)(?="\d{10}\w{0,40}", ?"\d{10})`,
  // Split a list of log lines, recognised by a long string followed by one with a timestamp.
  String.raw`(?<=", ?)(?="${TIMED})(?<=(?:^|\[|", ?)"${LETTER}{40,4000}", ?)`,
  String.raw`(?<=.\[)(?="${LETTER}{40,4000}", ?"${TIMED})`,
  // Split before a string that holds several log lines. `NEXT_ITEM` also splits after each line.
  String.raw`(?<=": ?)(?="[^"\\]{0,4000}\\)(?="${LETTER}{0,4000}?\\n${TIMED})`,
].join("|");
const NEXT_ITEM = new RegExp(
  String.raw`(?=["[{])(?:${BEFORE_ITEM})|(?<=[^\\]\\n)(?=${TIMED})`,
  "g",
);
/** A `<br>` that ends a line. One at the very end of a part must wait, as a newline may follow. */
const BREAKS = new RegExp(String.raw`${BREAK}(?:\n|(?!\r?$))`, "g");
const LAST_BREAK = new RegExp(`${BREAK}$`);
/** Container runtimes cut long lines: all pieces but the last are marked with `P`. */
const PIECE = /^(?:\[[^\]]+\] )?\S+ (?:stdout|stderr) ([PF]) /;

export class LineCutter {
  /**
   * Matches every line boundary in this file. Set once a line was split elsewhere than at a
   * newline.
   */
  objectEnd: RegExp | undefined;
  /** How many lines were cut at the limit. */
  longLines = 0;
  readonly #isDocument: boolean;
  readonly #hasBreaks: boolean;
  #rest = "";
  #isSkipping = false;

  /**
   * With `isDocument`, each item of a JSON list is a line. With `hasBreaks`, `<br>` ends a line.
   */
  constructor(isDocument = false, hasBreaks = false) {
    this.#hasBreaks = hasBreaks;
    this.#isDocument = isDocument;
  }

  /** True if no partial line is pending, so that the next lines may bypass the cutter. */
  get isIdle(): boolean {
    return this.#rest === "" && !this.#hasBreaks;
  }

  /** Adds a part of the file, and returns the lines that are now complete, each ending in `\n`. */
  add(part: string): string {
    const from = this.#isSkipping ? part.search(/[\r\n]/) : 0;
    if (from < 0) return "";

    // A `\r` at the very end may be the first half of a line end.
    const text = this.#plain(this.#rest + part.slice(from), /\r(?:\n|(?!$))/g);
    const end = text.lastIndexOf("\n") + 1;
    this.#rest = text.slice(end, end + LINE_LIMIT);
    this.#isSkipping = text.length - end > LINE_LIMIT;
    if (this.#isSkipping) this.longLines += 1;
    const lines = this.#hasBreaks ? withoutEntities(text.slice(0, end)) : text.slice(0, end);
    if (!lines.includes(" P ") || !/std(?:err|out) P /.test(lines)) return lines;

    const { whole, begun } = joinPieces(lines);
    this.#rest = begun + this.#rest;
    return whole;
  }

  /** Returns the file's last line if it is still pending, with a newline added. */
  end(): string {
    const last = this.#plain(this.#rest.trimEnd(), /\r\n?/g);
    const rest = this.#hasBreaks ? withoutEntities(last.replace(LAST_BREAK, "")) : last;
    this.#rest = "";
    return rest === "" ? "" : `${rest}\n`;
  }

  #plain(text: string, lineEnd: RegExp): string {
    const plain = text.includes("\r") ? text.replaceAll(lineEnd, "\n") : text;
    if (this.#hasBreaks) return plain.replaceAll(BREAKS, (end) => this.#breakLine(end));
    if (!this.#isDocument && !plain.includes('}{"')) return plain;
    const next = this.#isDocument ? NEXT_ITEM : NEXT_OBJECT;
    const cut = plain.replaceAll(next, "\n");
    if (cut.length > plain.length) {
      this.objectEnd ??= new RegExp(String.raw`\r\n|\n|\r|${next.source}`, "g");
    }
    return cut;
  }

  #breakLine(end: string): string {
    if (!end.endsWith("\n")) {
      this.objectEnd ??= new RegExp(String.raw`(?:${BREAK})?(?:\r\n|\n|\r)|${BREAK}`, "g");
    }
    return "\n";
  }
}

/**
 * Joins the pieces of lines that a container runtime has split, and inserts empty lines to keep the
 * numbering. `begun` has the pieces of a line that isn't complete yet.
 */
function joinPieces(lines: string): { readonly whole: string; readonly begun: string } {
  const all = lines.split("\n");
  all.pop();
  const whole: string[] = [];
  let joined = "";
  let pieces = 0;
  let begunAt = 0;
  for (const [index, line] of all.entries()) {
    const [prefix = "", mark] = PIECE.exec(line) ?? [];
    if (pieces === 0) begunAt = index;
    joined += pieces === 0 ? line : line.slice(prefix.length);
    pieces += 1;
    if (mark === "P" && joined.length < LINE_LIMIT) continue;
    whole.push(joined, ...Array.from({ length: pieces - 1 }, () => ""));
    joined = "";
    pieces = 0;
  }

  const end = pieces === 0 ? all.length : begunAt;
  const begun = all.slice(end).map((line) => `${line}\n`);
  return { whole: whole.map((line) => `${line}\n`).join(""), begun: begun.join("") };
}
