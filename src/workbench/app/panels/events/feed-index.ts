/**
 * An index of the event log's records that pass the events panel's filter, kept as sequence numbers
 * in a flat array. Each record is checked once, when it arrives. A new filter needs a new index.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Loop } from "#workbench/core/history/playhead/index.ts";
import { type Note, RECORD, type EventLog } from "#viewer/core/event-log/index.ts";

export interface FeedFilter {
  /** What to list: everything, only notes about nodes and the connection, or one kind of event. */
  readonly show: "all" | "notes" | { readonly kind: string };
  /** Only messages to and from this node, and its changes. */
  readonly node: string | undefined;
  /** If set, only the records in this time range are listed. */
  readonly timeRange?: Loop | undefined;
}

export interface FeedIndex {
  /** Reads new records, up to `until` while the list is paused. */
  catchUp(until?: number): void;
  readonly records: number;
  /** The number of rows added so far. Its growth tells the list how far its rows moved down. */
  readonly added: number;
  /** The sequence number at a row, the newest at row 0. */
  seqAt(row: number): number | undefined;
  /** The number of rows whose time is `at` or later. */
  rowsSince(at: Instant): number;
}

const FIRST_CAPACITY = 1_024;
const NOTE = RECORD.note;

export function createFeedIndex(eventLog: EventLog, filter: FeedFilter): FeedIndex {
  let slots = new Float64Array(FIRST_CAPACITY);
  let head = 0;
  let tail = 0;
  let added = 0;
  let read = 0;
  let cuts = eventLog.cuts;

  const push = (seq: number): void => {
    if (tail === slots.length) {
      const listed = slots.subarray(head, tail);
      const isFull = listed.length > slots.length / 2;
      const next = isFull ? new Float64Array(slots.length * 2) : slots;
      next.set(listed);
      slots = next;
      tail -= head;
      head = 0;
    }

    slots[tail] = seq;
    tail += 1;
    added += 1;
  };

  const forget = (first: number): void => {
    while (head < tail && (slots[head] ?? 0) < first) head += 1;
  };

  return {
    get records() {
      return tail - head;
    },
    get added() {
      return added;
    },
    seqAt: (row) => (row < 0 || row >= tail - head ? undefined : slots[tail - 1 - row]),
    rowsSince(at) {
      const first = eventLog.seqAt(at);
      return tail - head - 1 - slots.subarray(head, tail).findLastIndex((seq) => seq < first);
    },
    catchUp(until = eventLog.next) {
      const { timeRange } = filter;
      const last = timeRange && eventLog.seqAt(instant(timeRange.to + 0.001));
      const end = Math.min(until, eventLog.next, last ?? Infinity);
      const addedBefore = added;
      const isCut = eventLog.cuts !== cuts;
      if (isCut) {
        // A simulation went back in time and cut off the end of the event log. The sequence numbers
        // after the cut will be used again, so the index starts over.
        cuts = eventLog.cuts;
        head = 0;
        tail = 0;
        read = 0;
      }

      const isListed = recordFilter(eventLog, filter);
      forget(eventLog.first);
      const first = timeRange ? eventLog.seqAt(timeRange.from) : eventLog.first;
      for (read = Math.max(read, first); read < end; read += 1) {
        if (isListed(read, eventLog.indexOf(read))) push(read);
      }

      if (isCut) added = addedBefore;
    },
  };
}

/** How many rows an unfiltered list has gained since the record `from`. */
export function countRowsFrom(eventLog: EventLog, from: number): number {
  const { first, next, columns } = eventLog;
  let rows = Math.max(0, next - from);
  for (let seq = Math.max(first, from); seq < next; seq += 1) {
    if (columns.record[eventLog.indexOf(seq)] === RECORD.confirmation) rows -= 1;
  }
  return rows;
}

/**
 * Builds the test of whether a record is listed. It is rebuilt at each catch-up, because the event
 * log assigns a number to the wanted kind or node only when that first occurs.
 */
function recordFilter(eventLog: EventLog, { show, node }: FeedFilter) {
  const { kinds, uuids } = eventLog;
  const { record, kind: kindOf, source, target } = eventLog.columns;
  const kind = typeof show === "object" ? kinds.find(show.kind) : undefined;
  const uuid = node === undefined ? undefined : uuids.find(node);

  return (seq: number, index: number): boolean => {
    if (record[index] === NOTE) {
      if (typeof show === "object") return false;
      const note = eventLog.noteAt(seq);
      if (note?.type === "request") return show === "all" && (node ?? note.node) === note.node;
      return node === undefined || isAbout(note, node);
    }

    if (record[index] === RECORD.confirmation) return false;
    if (show === "notes") return false;
    if (typeof show === "object" && kindOf[index] !== kind) return false;

    return node === undefined || source[index] === uuid || target[index] === uuid;
  };
}

function isAbout(note: Note | undefined, uuid: string): boolean {
  if (note?.type !== "change") return false;
  return (note.change.after ?? note.change.before)?.uuid === uuid;
}
