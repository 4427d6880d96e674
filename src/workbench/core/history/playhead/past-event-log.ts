/**
 * A read-only view of the event log that ends at the playhead. It grows when the playhead moves
 * forwards and is cut when it moves back, so code written for the live log can show the past.
 */
import { type Instant, assert, instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { PastTraffic } from "./past-traffic.ts";

interface PastEventLog extends EventLog {
  /** Ends the event log after the records of that instant. */
  moveTo(at: Instant): void;
  /** Ends it before the record with this sequence number. */
  endAt(next: number): void;
}

export function createPastEventLog(whole: EventLog): PastEventLog {
  const traffic = new PastTraffic(whole);
  let next = whole.next;
  let cuts = 0;

  const seqAfter = (at: Instant): number => {
    const isAfter = (seq: number): boolean => (whole.columns.at[whole.indexOf(seq)] ?? 0) > at;
    return firstIndexWhere(whole.first, whole.next, isAfter);
  };

  const endAt = (to: number): void => {
    if (to < next) cuts += 1;
    next = to;
  };

  return {
    get capacity() {
      return whole.capacity;
    },
    setCapacity: (capacity) => whole.setCapacity(capacity),
    get spareBytes() {
      return whole.spareBytes;
    },
    get from() {
      return whole.from;
    },
    forgetBefore: () => readOnly(),
    uuids: whole.uuids,
    kinds: whole.kinds,
    get first() {
      return Math.min(whole.first, next);
    },
    get next() {
      return next;
    },
    get lastAt() {
      // The playhead is before all records that are still in memory, so use the log's start.
      if (next <= whole.first) return whole.from;
      return instant(whole.columns.at[whole.indexOf(next - 1)] ?? 0);
    },
    get begin() {
      return whole.begin;
    },
    get longestLatency() {
      return whole.longestLatency;
    },
    get statesVotes() {
      return whole.statesVotes;
    },
    get columns() {
      return whole.columns;
    },
    get traffic() {
      traffic.moveTo(next);
      return traffic;
    },
    get cuts() {
      return cuts + whole.cuts;
    },
    indexOf: (seq) => whole.indexOf(seq),
    eventAt: (seq) => (seq < next ? whole.eventAt(seq) : undefined),
    labelAt: (seq) => whole.labelAt(seq),
    sentAs: (seq) => whole.sentAs(seq),
    voteFactsAt: (seq) => whole.voteFactsAt(seq),
    noteAt: (seq) => (seq < next ? whole.noteAt(seq) : undefined),
    seqAt: (at) => Math.min(whole.seqAt(at), next),
    moveTo: (at) => endAt(seqAfter(at)),
    endAt,
    appendEvent: () => readOnly(),
    appendNote: () => readOnly(),
    cut: () => readOnly(),
  };
}

function readOnly(): never {
  assert(false, "a past event log is read-only");
}
