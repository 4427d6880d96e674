/** Finds the newest event of each kind and the newest changes, reading each record only once. */
import { type EventLog, RECORD } from "#viewer/core/event-log/index.ts";

interface Latest {
  /** Kinds keep their order, so that rows don't trade places with each heartbeat. */
  readonly events: readonly (readonly [kind: number, seq: number])[];
  /** Sequence numbers, newest first. */
  readonly changes: readonly number[];
}

const KINDS_LIMIT = 8;
const CHANGES_LIMIT = 16;

/** Returns a function that catches up with the event log, as far as a position in it. */
export function createLatestIndex(eventLog: EventLog): (next?: number) => Latest {
  let newestOfKind: number[] = [];
  let changes: number[] = [];
  let read = 0;
  let cuts = eventLog.cuts;

  return (next = eventLog.next) => {
    const { first, columns } = eventLog;
    if (cuts !== eventLog.cuts || next < read) {
      cuts = eventLog.cuts;
      newestOfKind = [];
      changes = [];
      read = 0;
    }

    for (let seq = Math.max(read, first); seq < next; seq += 1) {
      const index = eventLog.indexOf(seq);
      if (columns.record[index] === RECORD.event) {
        newestOfKind[columns.kind[index] ?? 0] = seq;
      } else if (columns.record[index] === RECORD.note) {
        changes.push(seq);
      }
    }

    read = next;
    changes = changes.slice(-CHANGES_LIMIT).filter((seq) => seq >= first);

    const events = newestOfKind
      .map((seq, kind) => [kind, seq] as const)
      .filter(([, seq]) => seq >= first)
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, KINDS_LIMIT)
      .toSorted(([a], [b]) => a - b);

    return { events, changes: changes.toReversed() };
  };
}
