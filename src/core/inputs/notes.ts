/** Collects notes for the user about files that were skipped, converted or read only in part. */
import { displayText } from "../base/index.ts";
import { InputError } from "./input-types.ts";

/** A folder may have thousands of files that are not logs. */
const NAMED_LIMIT = 3;

export class Notes {
  /** A file is truncated. */
  isCutOff = false;
  readonly #sentences = new Set<string>();
  #skipped = 0;

  get sentences(): readonly string[] {
    const more = this.#skipped - NAMED_LIMIT;
    if (more <= 0) return [...this.#sentences];
    return [...this.#sentences, `${more} more ${more === 1 ? "file was" : "files were"} skipped.`];
  }

  readonly add = (sentence: string): void => void this.#sentences.add(sentence);

  skip(file: string, why = ""): void {
    this.#skipped += 1;
    if (this.#skipped > NAMED_LIMIT) return;
    this.add(`${displayText(file, 200)} was skipped. ${why}`.trim());
  }

  /** Yields what comes before a file is cut off. With a `name`, the cut gets a note. */
  async *untilCutOff<Part>(parts: AsyncIterable<Part>, name?: string): AsyncGenerator<Part> {
    try {
      yield* parts;
    } catch (error) {
      if (error instanceof InputError && error.fault !== "cut-off") throw error;
      this.isCutOff = true;
      if (name !== undefined) this.add(`${displayText(name, 200)} is cut off before its end.`);
    }
  }
}
