/** Replaces parts of a text, from left to right, in little memory. */

/**
 * Pieces are joined in batches of this many. Engines keep a string that grew by `+=` as a tree of
 * all its pieces, and millions of those would fill the heap.
 */
const BATCH = 4_096;

export class EditedText {
  readonly #text: string;
  #joined = "";
  #pieces: string[] = [];
  /** Where the last replaced part ends. */
  #done = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Replaces the part between two positions of the original text. It must follow earlier parts. */
  replace(from: number, to: number, replacement: string): void {
    this.#pieces.push(this.#text.slice(this.#done, from), replacement);
    this.#done = to;
    if (this.#pieces.length < BATCH) return;

    this.#joined += this.#pieces.join("");
    this.#pieces = [];
  }

  toString(): string {
    return this.#joined + this.#pieces.join("") + this.#text.slice(this.#done);
  }
}
