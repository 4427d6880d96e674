/** Finds the notes about clients' requests in a time window, reading each record only once. */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import { type EventLog, RECORD, type RequestNote } from "#viewer/core/event-log/index.ts";
import type { TimeWindow } from "../axis/time-window.ts";

/** The most notes of one window: the newest. More would find no room. */
const WINDOW_LIMIT = 120;

export class RequestIndex {
  readonly #eventLog: EventLog;
  #notes: RequestNote[] = [];
  #next = 0;
  #cuts = 0;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  within({ from, to }: TimeWindow): readonly RequestNote[] {
    this.#catchUp();
    const end = this.#countBefore(to + 0.001);
    return this.#notes.slice(Math.max(this.#countBefore(from), end - WINDOW_LIMIT), end);
  }

  #catchUp(): void {
    const eventLog = this.#eventLog;
    const { cuts, first, next, columns, from } = eventLog;
    if (cuts !== this.#cuts) {
      this.#cuts = cuts;
      this.#notes = [];
      this.#next = 0;
    }

    for (let seq = Math.max(this.#next, first); seq < next; seq += 1) {
      if (columns.record[eventLog.indexOf(seq)] !== RECORD.note) continue;
      const note = eventLog.noteAt(seq);
      if (note?.type === "request") this.#notes.push(note);
    }

    this.#next = next;
    this.#notes.splice(0, this.#countBefore(from));
  }

  #countBefore(at: number): number {
    return firstIndexWhere(0, this.#notes.length, (n) => (this.#notes[n]?.at ?? 0) >= at);
  }
}
