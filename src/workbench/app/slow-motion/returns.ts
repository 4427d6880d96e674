/** Finds and opens the returns of the open source: followers that catch up, and old leaders. */
import { type Instant, firstIndexWhere, instant } from "#viewer/core/base/index.ts";
import { instantOfRecord } from "#viewer/core/event-log/index.ts";
import type { StepLink } from "../browser/index.ts";
import type { AppStore, Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { slowMotionText } from "./slow-motion.text.ts";
import { play, withWrites } from "./slow-motion.ts";
import { linkClock } from "./step-links.ts";

/** Replays the return that was completed at this instant. */
export function watchReturn(store: AppStore, at: Instant | undefined, link?: StepLink): void {
  withWrites(store, ({ returnReplayOf }) => {
    const { session, showError } = store.getState();
    const replay = session && at !== undefined ? returnReplayOf(session, at) : undefined;
    if (replay === undefined) return showError(slowMotionText.returnGone);
    play(store, replay, link);
  });
}

/** When the return was completed that is nearest to a link's `time`. */
export function findLinkedReturn(
  session: Session,
  time: number,
  tolerance: number,
): Instant | undefined {
  const { fullEventLog: eventLog } = session;
  const clock = linkClock(session);
  const isLater = (record: number): boolean =>
    clock(instantOfRecord(eventLog, record)) > time + tolerance;
  const end = firstIndexWhere(eventLog.first, eventLog.next, isLater);
  const until = end > eventLog.first ? instantOfRecord(eventLog, end - 1) : instant(0);

  const distance = (at: Instant): number => Math.abs(clock(at) - time);
  return replicatedLogOf(session)
    .returnsUntil(until)
    .map(({ at }) => at)
    .filter((at) => distance(at) <= tolerance)
    .toSorted((a, b) => distance(a) - distance(b))[0];
}
