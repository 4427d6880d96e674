/** Shared parts of the converters for file formats that don't have one record per line. */
import type { Assumption } from "../unread-lines.ts";

/** Converts the lines of one file format to one record per line, keeping the line numbers. */
export interface LineForm {
  readonly add: (lines: readonly string[]) => string;
  /** Returns the records that are still buffered at the end of the file. */
  readonly end: () => string;
  /** The width at which lines were assumed to be wrapped, and were joined. */
  readonly wrapsAt?: number;
  /** True if the longest line may have been wrapped, but wasn't joined with the next one. */
  readonly mayWrap?: boolean;
  /** True if the form measures its lines, so that they must keep the spaces at their ends. */
  readonly needsPadding?: true;
  /** True if the file is an export, so that a log store chose the order of its records. */
  readonly isExport?: true;
  /** Returns the assumptions that are known only at the end of the file. */
  readonly doubts?: () => readonly Assumption[];
}

/** The maximum length of a record in characters. No further lines are joined to a longer one. */
export const RECORD_LETTERS = 1_000_000;

/** A line before the real output: a shell prompt, a Markdown fence, or a tool's own header. */
const PREAMBLE = /^(?:```|[$#%+>] |-- |\[?[\w.-]+@[^$#]{1,200}[$#] |PS .*> |\s*$)/;

/** The number of lines in a pasted text that come before the real output. */
export function preambleOf(lines: readonly string[]): number {
  return Math.max(
    0,
    lines.findIndex((text) => !PREAMBLE.test(text)),
  );
}

/** Writes each record at its original line number, and fills the gaps with empty lines. */
export class RecordPlacer {
  /** The number of the line that is being read, from 1. */
  line = 0;
  #written = 0;
  #text = "";

  /** Writes a record at `line`, or at the next free line if that one is taken. */
  put(record: string, line = this.line): void {
    const gap = Math.max(0, line - this.#written - 1);
    this.#text += `${"\n".repeat(gap)}${record}\n`;
    this.#written += gap + 1;
  }

  /**
   * Creates a `LineForm` that calls `onLine` for each line, and outputs the records that were
   * `put`.
   */
  form(onLine: (text: string) => void, onEnd?: () => void): LineForm {
    const taken = (): string => {
      const text = this.#text;
      this.#text = "";
      return text;
    };

    return {
      add: (lines) => {
        for (const text of lines) {
          this.line += 1;
          onLine(text);
        }
        return taken();
      },
      end: () => {
        onEnd?.();
        return taken();
      },
    };
  }
}
