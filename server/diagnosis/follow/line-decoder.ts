/** Turns bytes that arrive in pieces into whole lines, each ending in `\n`. */
import { PieceDecoder } from "#workbench/core/inputs/index.ts";

/** The most characters that are kept of an unfinished line. */
const LINE_LIMIT = 1_000_000;

export class LineDecoder {
  readonly #decoder = new PieceDecoder();
  #rest = "";

  /** The lines that these bytes complete. */
  add(bytes: Buffer): string {
    // Drop NULs: truncating a log leaves a run of them if its writer is not in append mode.
    const text = this.#rest + this.#decoder.add(bytes).replace(/\0+/g, "");
    const end = text.lastIndexOf("\n") + 1;
    this.#rest = text.slice(end, end + LINE_LIMIT);
    return text.slice(0, end).replaceAll("\r\n", "\n");
  }

  /** The last line, if it has no line end. */
  end(): string {
    const rest = this.#rest.replace(/\r$/, "");
    this.#rest = "";
    return rest === "" ? "" : `${rest}\n`;
  }
}
