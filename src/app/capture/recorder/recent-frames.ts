/** Keeps the last lines of a live source, up to a limit, for excerpts. */
import { type Instant, START } from "../../../core/base/index.ts";
import { LINE } from "../../../core/stream/recording/index.ts";
import type { RecordedLine } from "./recorded-line.ts";

const LETTERS = 4_000_000;
const OVERHEAD = 40;
const SHRINK_AFTER = 4_096;
const FORGOTTEN: RecordedLine = { at: START, kind: LINE.frame, text: "" };

export class RecentFrames {
  readonly #limit: number;
  #lines: RecordedLine[] = [];
  #first = 0;
  #size = 0;
  /** True when lines before the oldest one are missing. */
  isTruncated: boolean;

  constructor(isTruncated: boolean, limit = LETTERS) {
    this.isTruncated = isTruncated;
    this.#limit = limit;
  }

  push(line: RecordedLine): void {
    this.#lines.push(line);
    this.#size += line.text.length + OVERHEAD;
    while (this.#size > this.#limit) {
      const oldest = this.#lines[this.#first];
      if (oldest === undefined) break;
      this.#size -= oldest.text.length + OVERHEAD;
      // The list shrinks later; the text must not wait for that.
      this.#lines[this.#first] = FORGOTTEN;
      this.#first += 1;
      this.isTruncated = true;
    }
    if (this.#first < SHRINK_AFTER || this.#first * 2 < this.#lines.length) return;
    this.#lines = this.#lines.slice(this.#first);
    this.#first = 0;
  }

  /** Drops the lines after that instant. */
  cut(at: Instant): void {
    while (this.#lines.length > this.#first && (this.#lines.at(-1)?.at ?? at) > at)
      this.#size -= (this.#lines.pop()?.text.length ?? 0) + OVERHEAD;
  }

  all(): readonly RecordedLine[] {
    return this.#lines.slice(this.#first);
  }
}
