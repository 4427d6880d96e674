/** Finds the next message that the search shows, or the previous one. */
import type { EventMatcher } from "#workbench/core/picture/sequence/index.ts";
import { NO_EDGE, RECORD, type EventLog } from "#viewer/core/event-log/index.ts";

/**
 * Returns the sequence number of the nearest matching message after `from` (before it, if `step` is
 * -1). With a `node`, only messages that this node sent or received count.
 */
export function nextEvent(
  eventLog: EventLog,
  matcher: EventMatcher,
  from: number,
  step: 1 | -1,
  node: string | undefined,
): number | undefined {
  matcher.update();
  const { columns, uuids } = eventLog;
  const id = node === undefined ? undefined : uuids.find(node);
  for (let seq = from + step; seq >= eventLog.first && seq < eventLog.next; seq += step) {
    const index = eventLog.indexOf(seq);
    if (columns.record[index] !== RECORD.event || columns.edge[index] === NO_EDGE) continue;
    const isOther = columns.source[index] !== id && columns.target[index] !== id;
    if (node !== undefined && isOther) continue;
    if (matcher.matches(index)) return seq;
  }

  return undefined;
}
