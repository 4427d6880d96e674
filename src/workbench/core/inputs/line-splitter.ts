/** Splits text that arrives in parts into lines, and skips those that are too long to keep. */
import { copyString, countOf } from "#viewer/core/base/index.ts";

/** The default for the longest line, in characters. It suits what a Raft program prints. */
const LINE_LIMIT = 1_000_000;

export class LineSplitter {
  /** How many lines were too long. */
  skipped = 0;
  readonly #limit: number;
  /** The unfinished line; undefined while the rest of it is skipped. */
  #rest: string | undefined = "";

  constructor(limit = LINE_LIMIT) {
    this.#limit = limit;
  }

  /** The length of the unfinished line. */
  get held(): number {
    return this.#rest?.length ?? 0;
  }

  /** A sentence for the user about the skipped lines; undefined if there were none. */
  get note(): string | undefined {
    if (this.skipped === 0) return undefined;
    const lines = countOf(this.skipped, "line");
    return `Skipped ${lines} longer than the limit of ${this.#limit / 1e6} MB.`;
  }

  /** Returns the lines that this part completes, without line ends. A skipped line is empty. */
  add(part: string): readonly string[] {
    const pieces = part.split("\n");
    const last = pieces.pop() ?? "";

    const lines = pieces.map((piece) => {
      this.#append(piece);
      const line = this.#rest ?? "";
      this.#rest = "";
      return line;
    });

    // Copy the unfinished line, because a slice would keep the whole part in memory.
    this.#append(pieces.length > 0 ? copyString(last) : last);
    return lines;
  }

  /** Call this at the end of the text. Returns the last line if no line end followed it. */
  end(): readonly string[] {
    return this.held > 0 ? this.add("\n") : [];
  }

  /** Skips the unfinished line. */
  drop(): void {
    this.#rest = undefined;
  }

  #append(piece: string): void {
    if (this.#rest === undefined) return;
    this.#rest += piece;
    if (this.#rest.length <= this.#limit) return;
    this.skipped += 1;
    this.drop();
  }
}
