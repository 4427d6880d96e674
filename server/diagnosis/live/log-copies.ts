/** Keeps a copy of each followed log, so that the page can open the lines that it cites. */
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { OPENED_PATH } from "#viewer/core/base/index.ts";
import { STORED_BYTES } from "../../recording/piped-input.ts";

export const COPIES_PATH = `${OPENED_PATH}1/`;

export class LogCopies {
  /** The path of each copy, keyed by its URL path on the page's server. */
  readonly files = new Map<string, string>();
  #folder: string | undefined;
  #bytes = 0;

  /**
   * Returns a function that appends lines to a log's copy, until the limit is hit or a write fails.
   */
  open(name: string): (lines: string) => void {
    return (lines) => {
      this.#bytes += lines.length;
      if (this.#bytes > STORED_BYTES) return;

      try {
        const path = COPIES_PATH + encodeURIComponent(name);
        this.#folder ??= mkdtempSync(join(tmpdir(), "raftglass-"));
        const file = this.files.get(path) ?? join(this.#folder, `${this.files.size}`);
        appendFileSync(file, lines, { mode: 0o600 });
        this.files.set(path, file);
      } catch {
        this.#bytes = Infinity;
      }
    };
  }

  remove(): void {
    this.#bytes = Infinity;
    if (this.#folder !== undefined) rmSync(this.#folder, { recursive: true, force: true });
  }
}
