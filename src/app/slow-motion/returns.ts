/** Finds the returns of the open source: followers that catch up, and old leaders. */
import { type Instant, firstIndexWhere, instant } from "../../core/base/index.ts";
import { instantOfRecord } from "../../core/stream/event-log/index.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { linkClock } from "./step-links.ts";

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
