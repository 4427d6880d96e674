/**
 * Marks the offsets that a stall of the page has made uncertain.
 *
 * For example, a leader goes down, the page stalls, and it reads the win 7 s after the loss. The
 * win came by +7 s. If the loss was read late too, nothing is known of the time between them.
 */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { Replay, ReplayStep } from "./replay.ts";

/** Whether what the page read at this instant may have waited for it. */
export type WasReadLate = (at: Instant) => boolean;

export function withOffsetBounds<Own extends Replay>(replay: Own, wasReadLate: WasReadLate): Own {
  const folded = replay.type === "election" ? replay.folded : undefined;
  const times = [...(folded ?? []), ...replay.steps].map(({ at }) => at);
  const late = times.filter(wasReadLate);
  if (late.length === 0) return replay;

  const lateFrom = Math.min(...late);
  const offsetBound = late[0] === times[0] ? "none" : "or less";

  // A single step and the part of a folded one must stay the same object.
  const mark = memoizeWeak((step: ReplayStep): ReplayStep => ({
    ...step,
    ...(step.parts && { parts: step.parts.map(mark) }),
    ...((offsetBound === "none" || step.at >= lateFrom) && { offsetBound }),
  }));

  return { ...replay, steps: replay.steps.map(mark), ...(folded && { folded: folded.map(mark) }) };
}
