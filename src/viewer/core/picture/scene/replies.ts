/**
 * Pairs a reply with its request. Without latencies both are reported at almost the same instant,
 * and the pictures would lose the order of cause and effect.
 */
import { isReplyTo, readsAsReply } from "../../protocol/index.ts";
import { isLostAt, RECORD, type EventLog } from "../../event-log/index.ts";
import { DEFAULT_FLIGHT_MS } from "../arrows/index.ts";

/** How many records to search backwards for a reply's request. */
const RECORDS_READ = 64;

/**
 * Returns the time between the reply `seq` and its request. Returns Infinity if the record is no
 * reply, if no request is found, or if the source reports latencies.
 */
export function replyDelayMs(eventLog: EventLog, seq: number): number {
  const { columns, kinds } = eventLog;
  const { at, source, target, kind, latency, record } = columns;
  const mask = at.length - 1;
  const reply = seq & mask;
  if (latency[reply] !== 0 || isLostAt(columns, reply)) return Infinity;

  const details = kinds.textOf(kind[reply] ?? 0);
  if (!readsAsReply(details)) return Infinity;

  const first = Math.max(eventLog.first, seq - RECORDS_READ);
  for (let earlier = seq - 1; earlier >= first; earlier--) {
    const index = earlier & mask;
    if (source[index] !== target[reply] || target[index] !== source[reply]) continue;
    if (record[index] !== RECORD.event || isLostAt(columns, index)) continue;
    const asked = kinds.textOf(kind[index] ?? 0);
    if (isReplyTo(details, asked)) {
      return latency[index] === 0 ? (at[reply] ?? 0) - (at[index] ?? 0) : Infinity;
    }
  }

  return Infinity;
}

/**
 * How long a reply's packet waits in the sequence view until its request has landed; 0 for other
 * records.
 */
export function replyWaitMs(eventLog: EventLog, seq: number): number {
  return Math.max(0, DEFAULT_FLIGHT_MS - replyDelayMs(eventLog, seq));
}
