/** Computes the range of the common clock of two recordings. */
import { type Instant, instant } from "../../../core/base/index.ts";
import type { SeekableRange } from "../../../core/history/playhead/index.ts";

interface RecordingRange {
  readonly from: Instant;
  readonly to: Instant;
  readonly isRead: boolean;
}

/** The end waits for a recording that is still being read. `shift`: undefined until aligned. */
export function sharedRange(
  at: Instant,
  { from, to, isRead }: RecordingRange,
  other: RecordingRange | undefined,
  shift: number | undefined,
): SeekableRange {
  const a = { from, to, isRead };
  const b =
    shift === undefined || other === undefined
      ? undefined
      : { from: other.from + shift, to: other.to + shift, isRead: other.isRead };
  const both = b === undefined ? [a] : [a, b];
  const unread = both.filter((one) => !one.isRead).map((one) => one.to);
  const end =
    unread.length > 0 ? Math.max(at, Math.min(...unread)) : Math.max(...both.map((one) => one.to));
  return { from: instant(Math.min(...both.map((one) => one.from))), to: instant(end) };
}
