/**
 * Splits a log into blocks of whole lines with plain line ends, keeping the line numbers that an
 * editor would show. JSON objects that follow each other without line ends count as lines too.
 */
import { BREAK, withoutEntities } from "./html-breaks.ts";

/** Anything beyond this length in a line is dropped. */
export const LINE_LIMIT = 1_000_000;
/** Inside a JSON string the quotation marks would be escaped. */
const OBJECT = String.raw`\{"[\w@.$-]{1,64}":`;
const LETTER = String.raw`(?:[^"\\\n]|\\.)`;
const NEXT_OBJECT = new RegExp(String.raw`(?<=\})(?=${OBJECT})`, "g");
const TIMED = String.raw`${LETTER}{0,200}:\d\d:\d\d`;
const BEFORE_ITEM = [
  String.raw`(?<=\}|\}, |\},)(?=${OBJECT})`,
  String.raw`(?<=\], ?)(?=\[(?:"[\w{]|${OBJECT}))`,
  // A column of times or ids would be longer than a line may be.
  String.raw`(?<=", ?)(?="\d{10}\w{0,40}", ?"\d{10})`,
  // In a list of lines, a long text is followed by one with a time.
  String.raw`(?<=", ?)(?="${TIMED})(?<=(?:^|\[|", ?)"${LETTER}{40,4000}", ?)`,
  String.raw`(?<=.\[)(?="${LETTER}{40,4000}", ?"${TIMED})`,
  // A text with the lines of a log is cut before the first of them, and after each.
  String.raw`(?<=": ?)(?="[^"\\]{0,4000}\\)(?="${LETTER}{0,4000}?\\n${TIMED})`,
].join("|");
const NEXT_ITEM = new RegExp(
  String.raw`(?=["[{])(?:${BEFORE_ITEM})|(?<=[^\\]\\n)(?=${TIMED})`,
  "g",
);
/** At the very end of a part, a line end may still follow. */
const BREAKS = new RegExp(String.raw`${BREAK}(?:\n|(?!\r?$))`, "g");
const LAST_BREAK = new RegExp(`${BREAK}$`);
/** Container runtimes cut long lines: all pieces but the last are marked with `P`. */
const PIECE = /^(?:\[[^\]]+\] )?\S+ (?:stdout|stderr) ([PF]) /;

export class LineCutter {
  /** Once objects have followed each other without line ends: all that ends a line. */
  objectEnd: RegExp | undefined;
  /** How many lines were cut at the limit. */
  longLines = 0;
  readonly #isDocument: boolean;
  readonly #hasBreaks: boolean;
  #rest = "";
  #isSkipping = false;

  /** `isDocument`: the items of JSON lists count as lines too. `hasBreaks`: `<br>` ends one. */
  constructor(isDocument = false, hasBreaks = false) {
    this.#hasBreaks = hasBreaks;
    this.#isDocument = isDocument;
  }

  /** No line has begun, and the next ones may be read as they are. */
  get isIdle(): boolean {
    return this.#rest === "" && !this.#hasBreaks;
  }

  /** A part of the file; its last line may end in the next part. Each line ends with `\n`. */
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

  /** The last line, which may have no end. */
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
    if (cut.length > plain.length)
      this.objectEnd ??= new RegExp(String.raw`\r\n|\n|\r|${next.source}`, "g");
    return cut;
  }

  #breakLine(end: string): string {
    if (!end.endsWith("\n"))
      this.objectEnd ??= new RegExp(String.raw`(?:${BREAK})?(?:\r\n|\n|\r)|${BREAK}`, "g");
    return "\n";
  }
}

/** Pieces joined to an earlier one leave empty lines behind. `begun` is an unfinished line. */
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
