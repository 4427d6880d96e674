/**
 * Feeds a listener the event log's new records, so that it can keep a summary without reading
 * everything again. The cursor restarts from the oldest record if the log was cut (its newest
 * records were dropped), or if the ring buffer has overwritten records that were still unread.
 */
import { type Instant, START, instant } from "../base/index.ts";
import type { Cluster, ClusterNode } from "../cluster/index.ts";
import { RECORD } from "./columns.ts";
import type { Note } from "./notes.ts";
import type { EventLog } from "./event-log.ts";

export interface EventLogListener {
  /**
   * Called when reading starts again at the oldest record in memory. The listener must forget
   * everything, and begin with these members.
   */
  onRestart(members: InitialMembers): void;
  onNote(note: Note, seq: number): void;
  /** Called for each event. `index` is its place in the event log's columns. */
  onEvent?(index: number, seq: number): void;
}

export class EventLogCursor {
  /** The earliest instant that the cursor knows about. */
  from: Instant = START;
  readonly #eventLog: EventLog;
  readonly #listener: EventLogListener;
  /** The next record to read. */
  #seq = -1;
  #cuts: number;
  /**
   * The cluster that was used to restart after a cut. It may be from before the cut, so the
   * starting members are checked again once there is a newer cluster.
   */
  #provisional: Cluster | undefined;
  /** The members at the last restart, as text. */
  #started = "";

  constructor(eventLog: EventLog, listener: EventLogListener) {
    this.#eventLog = eventLog;
    this.#listener = listener;
    this.#cuts = eventLog.cuts;
  }

  /** Reads up to the record `end`. False if a note was forgotten before it was read. */
  catchUp(snapshot: ClusterSnapshot, end = this.#eventLog.next): boolean {
    const { cuts, first } = this.#eventLog;
    const { cluster } = snapshot;
    const isCut = cuts !== this.#cuts;
    const isNewer = this.#provisional !== undefined && this.#provisional !== cluster;
    this.#cuts = cuts;

    if (isCut || this.#seq < first) {
      this.restart(snapshot);
    } else if (isNewer) {
      // Restart only if the starting members have changed, because reading everything again is
      // slow.
      const members = initialMembers(this.#eventLog, snapshot);
      if (textOf(members) !== this.#started) this.#restartWith(members);
    }

    if (isCut) {
      this.#provisional = cluster;
    } else if (isNewer) {
      this.#provisional = undefined;
    }

    return this.#readTo(end);
  }

  restart(snapshot: ClusterSnapshot): void {
    this.#restartWith(initialMembers(this.#eventLog, snapshot));
  }

  #restartWith(members: InitialMembers): void {
    this.#started = textOf(members);
    this.#seq = members.seq;
    this.from = members.from;
    this.#listener.onRestart(members);
  }

  #readTo(end: number): boolean {
    const eventLog = this.#eventLog;
    const { record } = eventLog.columns;
    let isComplete = true;
    for (; this.#seq < end; this.#seq += 1) {
      const seq = this.#seq;
      const index = eventLog.indexOf(seq);
      if (record[index] === RECORD.event) {
        this.#listener.onEvent?.(index, seq);
        continue;
      }

      const note = eventLog.noteAt(seq);
      if (note === undefined) {
        isComplete = false;
      } else {
        this.#listener.onNote(note, seq);
      }
    }

    return isComplete;
  }
}

/** A cluster, and the number of the first record that is not in it yet. */
export interface ClusterSnapshot {
  readonly cluster: Cluster;
  readonly until: number;
}

export interface InitialMembers {
  /** The sequence number at which reading starts. From there on, no note is missing. */
  readonly seq: number;
  /** The instant of the record `seq`, or the start of the source if nothing was forgotten. */
  readonly from: Instant;
  readonly nodes: ReadonlyMap<string, ClusterNode>;
}

/**
 * Finds the members at the oldest usable record, by undoing the recorded changes in the snapshot.
 */
export function initialMembers(
  eventLog: EventLog,
  { cluster, until }: ClusterSnapshot,
): InitialMembers {
  const nodes = new Map(cluster.nodes);
  let seq = Math.max(eventLog.first, Math.min(until, eventLog.next));
  while (seq > eventLog.first) {
    const isNote = eventLog.columns.record[eventLog.indexOf(seq - 1)] !== RECORD.event;
    const note = isNote ? eventLog.noteAt(seq - 1) : undefined;

    // Stop at a forgotten note, whose change can't be undone. Notes are forgotten before events
    // are.
    if (isNote && note === undefined) break;
    seq -= 1;
    if (note?.type !== "change") continue;

    const { before, after } = note.change;
    if (before !== undefined) {
      nodes.set(before.uuid, before);
    } else if (after !== undefined) {
      nodes.delete(after.uuid);
    }
  }

  // Clear `isStale`: a node that is stale now was up to date at that earlier instant.
  for (const [uuid, node] of nodes) nodes.set(uuid, { ...node, isStale: false });
  return { seq, from: instantOfRecord(eventLog, seq), nodes };
}

function textOf({ seq, from, nodes }: InitialMembers): string {
  return JSON.stringify([seq, from, ...nodes.values()]);
}

/** Returns a record's instant, clamped to the range that is in memory. */
export function instantOfRecord(eventLog: EventLog, seq: number): Instant {
  if (seq <= eventLog.first) return eventLog.from;
  if (seq >= eventLog.next) return eventLog.lastAt;
  return instant(eventLog.columns.at[eventLog.indexOf(seq)] ?? 0);
}
