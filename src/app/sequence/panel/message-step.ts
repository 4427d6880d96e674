/** Finds the next message that the search shows, or the previous one. */
import type { EventMatcher } from "../../../core/picture/diagram/index.ts";
import { NO_EDGE, RECORD, type Timeline } from "../../../core/stream/timeline/index.ts";

/** `from` itself is skipped. With a `node`, only messages that it sent or received count. */
export function nextEvent(
  timeline: Timeline,
  matcher: EventMatcher,
  from: number,
  step: 1 | -1,
  node: string | undefined,
): number | undefined {
  matcher.update();
  const { columns, uuids } = timeline;
  const id = node === undefined ? undefined : uuids.find(node);
  for (let seq = from + step; seq >= timeline.first && seq < timeline.next; seq += step) {
    const index = timeline.indexOf(seq);
    if (columns.record[index] !== RECORD.event || columns.edge[index] === NO_EDGE) continue;
    const isOther = columns.source[index] !== id && columns.target[index] !== id;
    if (node !== undefined && isOther) continue;
    if (matcher.matches(index)) return seq;
  }
  return undefined;
}
