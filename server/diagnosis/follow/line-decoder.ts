/** Turns bytes that arrive in pieces into whole lines, each ending in `\n`. */
import { encodingOf } from "../../../src/core/inputs/index.ts";

/** The most characters that are kept of an unfinished line. */
const LINE_LIMIT = 1_000_000;
/** How many bytes are needed to detect the encoding. */
const MARK_BYTES = 4;
const NEWLINE = 0x0a;

export class LineDecoder {
  #decoder: TextDecoder | undefined;
  #start: Buffer = Buffer.alloc(0);
  #rest = "";

  /** The lines that these bytes complete. */
  add(bytes: Buffer): string {
    if (this.#decoder === undefined) {
      const start = Buffer.concat([this.#start, bytes]);
      const isKnown = start.length >= MARK_BYTES || start.includes(NEWLINE);
      this.#start = isKnown ? Buffer.alloc(0) : start;
      if (!isKnown) return "";
      this.#decoder = new TextDecoder(encodingOf(start));
      return this.add(start);
    }

    // Drop NULs: truncating a log leaves a run of them if its writer is not in append mode.
    const text = this.#rest + this.#decoder.decode(bytes, { stream: true }).replace(/\0+/g, "");
    const end = text.lastIndexOf("\n") + 1;
    this.#rest = text.slice(end, end + LINE_LIMIT);
    return text.slice(0, end).replaceAll("\r\n", "\n");
  }

  /** The last line, if it has no line end. */
  end(): string {
    const rest = (this.#start.toString() + this.#rest).replace(/\r$/, "");
    this.#start = Buffer.alloc(0);
    this.#rest = "";
    return rest === "" ? "" : `${rest}\n`;
  }
}
