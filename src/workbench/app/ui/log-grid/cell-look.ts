/** What a cell of a log shows, on any screen and in exported images. */
import { type SerialMarks, serialText } from "#viewer/core/clients/index.ts";

export interface CellLook extends SerialMarks {
  /**
   * What the log has at this index. An entry is `committed` (filled), `open` (not committed, and
   * hollow), `stored` (not known which) or `asked` (a lesson asks the student which); the last two
   * are half filled. Without an entry, the index is in the `snapshot`, `absent`, `coming` (an entry
   * is on its way) or `unseen` (not known).
   */
  readonly state:
    | "committed"
    | "open"
    | "stored"
    | "asked"
    | "snapshot"
    | "absent"
    | "coming"
    | "unseen";
  /** Undefined for an entry whose term wasn't seen. */
  readonly term?: number | undefined;
  /** The entry's own term, which colours a copy that is stored under another. */
  readonly colorTerm?: number | undefined;
  /** The term of the entry that was overwritten here. */
  readonly replaced?: number | undefined;
  /** That entry's letter, if it was a write without a label. The badge shows it for the term. */
  readonly replacedLetter?: string | undefined;
  /** The member's own commit index is at this cell. */
  readonly isCommitIndex?: boolean;
  /** The cell stands for adjacent entries that look alike in every log. */
  readonly isSeveral?: boolean;
  readonly isFaded?: boolean;
  /** The cell is one of the two that a consistency check compares. */
  readonly isCompared?: boolean;
}

/** A serial number as it fits on a cell. A long one keeps its end, which tells it from the next. */
export function serialTag(serial: number): string {
  const text = serialText(serial);
  return text.length > 5 ? `#…${text.slice(-2)}` : text;
}
