/** Counts the messages to and from a node while it was cut off, and how many of them were lost. */
import { type Instant, entryOf } from "#viewer/core/base/index.ts";
import { isIsolated } from "#viewer/core/cluster/index.ts";
import { OUTCOME, RECORD, type EventLog } from "#viewer/core/event-log/index.ts";
import type { MessageLosses } from "../incidents/index.ts";

export class LossCounters {
  readonly #eventLog: EventLog;
  readonly #counters = new Map<string, LossCounter>();
  #cuts = 0;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  /**
   * Counts a node's messages from `since` to `until`, or until it is reconnected. A repeated call
   * reads only the new messages. Both counts are 0 if the messages are no longer in memory, or if
   * some of that time is known only from an abridged past.
   */
  readonly count = (uuid: string, since: Instant, until: Instant): MessageLosses => {
    const eventLog = this.#eventLog;
    if (this.#cuts !== eventLog.cuts) this.#counters.clear();
    this.#cuts = eventLog.cuts;
    const key = `${since} ${uuid}`;
    if (!this.#counters.has(key) && since < eventLog.from) return { total: 0, lost: 0 };
    const counter = entryOf(this.#counters, key, () => new LossCounter(eventLog, uuid, since));
    counter.catchUp(until);
    if (counter.isAbridged) return { total: 0, lost: 0 };
    return { total: counter.total, lost: counter.lost };
  };
}

class LossCounter implements MessageLosses {
  total = 0;
  lost = 0;
  isAbridged = false;
  readonly #eventLog: EventLog;
  readonly #uuid: string;
  #seq: number;
  #wasCutOff = false;
  #isOver = false;

  constructor(eventLog: EventLog, uuid: string, from: Instant) {
    this.#eventLog = eventLog;
    this.#uuid = uuid;
    this.#seq = eventLog.seqAt(from);
  }

  /** Reads on up to the instant, or until the node is connected again. */
  catchUp(until: Instant): void {
    const eventLog = this.#eventLog;
    const { at, record, source, target, outcome } = eventLog.columns;
    const node = eventLog.uuids.find(this.#uuid);
    for (; !this.#isOver && this.#seq < eventLog.next; this.#seq += 1) {
      const index = eventLog.indexOf(this.#seq);
      if ((at[index] ?? 0) > until) return;
      if (record[index] !== RECORD.event) {
        this.#readNote(this.#seq);
      } else if (source[index] === node || target[index] === node) {
        this.total += 1;
        if (outcome[index] !== OUTCOME.delivered) this.lost += 1;
      }
    }
  }

  #readNote(seq: number): void {
    const note = this.#eventLog.noteAt(seq);
    const after = note?.type === "change" ? note.change.after : undefined;
    this.isAbridged ||= note?.type === "change" && note.change.isPast === true;
    if (after?.uuid !== this.#uuid) return;
    const isCutOff = isIsolated(after);
    if (this.#wasCutOff && !isCutOff) this.#isOver = true;
    this.#wasCutOff = isCutOff;
  }
}
