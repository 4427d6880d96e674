/** How many messages each node received and sent per second, over the last seconds. */
import { type Instant, instant } from "../../../core/base/index.ts";
import { RECORD, type Timeline } from "../../../core/stream/timeline/index.ts";

export interface NodeRates {
  /** By the number of the node in the timeline. */
  readonly received: Float64Array;
  readonly sent: Float64Array;
}

const SPAN_MS = 5_000;
/** A flood is measured over a shorter time. */
const RECORDS_READ = 50_000;
const SHORTEST_MS = 1_000;

export function nodeRates(timeline: Timeline, now: Instant): NodeRates {
  const { columns, uuids } = timeline;
  const received = new Float64Array(uuids.size);
  const sent = new Float64Array(uuids.size);
  const end = timeline.seqAt(instant(now + 0.001));
  const since = timeline.seqAt(instant(now - SPAN_MS));
  const begin = Math.max(since, end - RECORDS_READ, timeline.first);
  const first = begin === since ? now - SPAN_MS : (columns.at[timeline.indexOf(begin)] ?? 0);
  const perSecond = 1_000 / Math.max(SHORTEST_MS, now - Math.max(0, first));
  for (let seq = begin; seq < end; seq++) {
    const index = timeline.indexOf(seq);
    if (columns.record[index] !== RECORD.event) continue;
    const [source, target] = [columns.source[index] ?? 0, columns.target[index] ?? 0];
    if (source < sent.length) sent[source] = (sent[source] ?? 0) + perSecond;
    if (target < received.length) received[target] = (received[target] ?? 0) + perSecond;
  }
  return { received, sent };
}
