/** Finds the `write-request` events in the event log, and the bursts that they form. */
import { type Instant, entryOf, firstIndexWhere, instant } from "#viewer/core/base/index.ts";
import { type EventLog, RECORD, instantOfRecord } from "#viewer/core/event-log/index.ts";
import { IN_FLIGHT_MS, usualKindOf } from "#viewer/core/protocol/index.ts";
import { BURST_PAUSE_MS, LONGEST_BURST_MS } from "../../detect/replicated-log/index.ts";

/** No search reads more records than this. A cluster that sends so many is not quiet. */
export const SEARCH_LIMIT = 32_768;

export interface WriteRequest {
  /** The number of its record in the event log. */
  readonly record: number;
  readonly at: Instant;
  /** The request with which its receiver passed the write on. */
  readonly next?: WriteRequest | undefined;
}

/** Requests that follow each other without a pause. */
export interface RequestBurst {
  readonly first: WriteRequest;
  readonly last: WriteRequest;
  /** A request that is passed on counts once. */
  readonly count: number;
}

/** The number of the first record after this instant. */
export function recordAfter(eventLog: EventLog, at: number): number {
  const isAfter = (record: number): boolean => instantOfRecord(eventLog, record) > at;
  return firstIndexWhere(eventLog.first, eventLog.next, isAfter);
}

/** The requests among the records from `begin` up to, but not including, `end`, the newest first. */
export function* findRequestsAmong(
  eventLog: EventLog,
  begin: number,
  end: number,
): Generator<WriteRequest, undefined> {
  const { columns, kinds } = eventLog;
  const requestKinds = new Set<number | undefined>();
  for (let kind = 0; kind < kinds.size; kind += 1) {
    if (usualKindOf(kinds.textOf(kind)) === "write-request") requestKinds.add(kind);
  }
  if (requestKinds.size === 0) return;

  // By sender: the later requests that no earlier one has been found to lead to.
  const unexplained = new Map<number | undefined, WriteRequest[]>();
  for (let record = end - 1; record >= Math.max(begin, end - SEARCH_LIMIT); record -= 1) {
    const index = eventLog.indexOf(record);
    if (!requestKinds.has(columns.kind[index]) || columns.record[index] !== RECORD.event) continue;

    // A request that fails may be reported a second time.
    if (eventLog.sentAs(record) !== undefined) continue;

    const at = instantOfRecord(eventLog, record);
    const source = columns.source[index];
    const target = columns.target[index];
    const later = unexplained.get(target);
    const isPassedOn =
      (later?.at(-1)?.at ?? Infinity) - at <= IN_FLIGHT_MS &&
      eventLog.eventAt(record)?.outcome === "delivered";

    const request = { record, at, next: isPassedOn ? later?.pop() : undefined };
    if (source !== target) entryOf(unexplained, source, () => []).push(request);
    yield request;
  }
}

/** The first request of the write to which the first request at this instant belongs. */
export function findWriteAt(eventLog: EventLog, at: Instant): WriteRequest | undefined {
  const begin = eventLog.seqAt(instant(at - BURST_PAUSE_MS));
  const requests = [
    ...findRequestsAmong(eventLog, begin, recordAfter(eventLog, at + BURST_PAUSE_MS)),
  ];
  let first = requests.findLast((request) => request.at === at);
  for (const request of requests) if (first && request.next === first) first = request;
  return first;
}

/**
 * The last burst that had a request after `after`, as it was at `now`. It is undefined if requests
 * are the cluster's usual load: they go on and on, or were coming when the stream began.
 */
export function findLastBurst(
  eventLog: EventLog,
  after: number,
  now: Instant,
): RequestBurst | undefined {
  const begin = eventLog.seqAt(instant(after - LONGEST_BURST_MS - BURST_PAUSE_MS));
  const requests = findRequestsAmong(eventLog, begin, recordAfter(eventLog, now));
  const last = requests.next().value;
  if (last === undefined || last.at <= after) return undefined;

  let first = last;
  let count = 1;
  for (const request of requests) {
    if (first.at - request.at >= BURST_PAUSE_MS) break;
    if (last.at - request.at > LONGEST_BURST_MS) return undefined;
    first = request;
    if (request.next === undefined) count += 1;
  }

  const searched = recordAfter(eventLog, now) - SEARCH_LIMIT;
  const seenFrom = searched > eventLog.first ? instantOfRecord(eventLog, searched) : eventLog.from;
  return count === 1 || first.at - seenFrom >= BURST_PAUSE_MS ? { first, last, count } : undefined;
}
