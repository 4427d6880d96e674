/** Finds the messages that were reported as sent, and a little later as not delivered. */
import { type EventLog, FAILURE_LOOKBACK, isLostAt } from "#viewer/core/event-log/index.ts";

/**
 * Returns the numbers of the records that report a message as sent which was later reported as
 * lost. The set has all such records from `begin` up to, but not including, `end`, and may have
 * others.
 */
export function recordsLaterLost(eventLog: EventLog, begin: number, end: number): Set<number> {
  const withdrawn = new Set<number>();
  const until = Math.min(eventLog.next, end + FAILURE_LOOKBACK);
  for (let seq = begin; seq < until; seq++) {
    if (!isLostAt(eventLog.columns, eventLog.indexOf(seq))) continue;
    const sent = eventLog.sentAs(seq);
    if (sent !== undefined) withdrawn.add(sent);
  }
  return withdrawn;
}
