/** Collects the records that the ballot table is made of. Each record of the event log is read once. */
import { instant } from "#viewer/core/base/index.ts";
import { type EventLog, instantOfRecord } from "#viewer/core/event-log/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { type ChangeRecord, type MessageRecord, readMessage } from "./read-election.ts";
import { RECORDS_LIMIT, RecordKinds } from "./record-kinds.ts";

export type VoteRecord = ChangeRecord | MessageRecord;

/** The most records that are kept. With five members, that is over a hundred failed rounds. */
const KEPT_LIMIT = 2_000;

export class VoteRecords {
  /** A round that began before this instant may lack some of its records. */
  wholeFrom = -Infinity;
  /** The instant of the newest record that was dropped to keep the limit. */
  droppedAt = -Infinity;
  readonly #eventLog: EventLog;
  readonly #kinds: RecordKinds;
  #records: readonly VoteRecord[] = [];
  #read = { since: Infinity, next: 0, cuts: 0 };

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#kinds = new RecordKinds(eventLog);
  }

  /** The votes and changes since that instant, oldest first. It is the same list until there is news. */
  since(since: number): readonly VoteRecord[] {
    const eventLog = this.#eventLog;
    const { next, cuts } = eventLog;
    const read = this.#read;
    const wanted = eventLog.seqAt(instant(since));
    const first = Math.max(wanted, next - RECORDS_LIMIT);

    const goesOn = cuts === read.cuts && since >= read.since && read.next >= first;
    if (!goesOn) {
      this.#records = [];
      this.droppedAt = -Infinity;
      this.wholeFrom =
        first > wanted ? instantOfRecord(eventLog, first) + LATE_REPORT_MS : -Infinity;
    }

    this.#readFrom(goesOn ? read.next : first);
    this.#read = { since, next, cuts };
    this.#forgetBefore(since);
    return this.#records;
  }

  #readFrom(first: number): void {
    const eventLog = this.#eventLog;
    const added: VoteRecord[] = [];
    for (let record = first; record < eventLog.next; record += 1) {
      const kind = this.#kinds.at(record);
      if (kind === "request" || kind === "reply" || kind === "word") {
        added.push(...readMessage(eventLog, record, kind === "word" ? "unknown" : kind));
      }

      const note = kind === "note" ? eventLog.noteAt(record) : undefined;
      if (note?.type === "change" && note.change.after) {
        added.push({ ...note.change, record, ts: note.ts, node: note.change.after.uuid });
      } else if (note?.type === "connection" && (note.state === "lost" || note.pause === "gap")) {
        // Whole elections may have been missed, so what came before must not be joined to the rest.
        this.#records = [];
        added.length = 0;
      }
    }

    if (added.length > 0) this.#records = [...this.#records, ...added];
  }

  #forgetBefore(since: number): void {
    const newestOver = this.#records.at(-KEPT_LIMIT - 1);
    if (newestOver) {
      this.droppedAt = newestOver.at;
      this.wholeFrom = newestOver.at + LATE_REPORT_MS;
    }

    if (newestOver ?? (this.#records[0]?.at ?? Infinity) < since) {
      this.#records = this.#records.slice(-KEPT_LIMIT).filter(({ at }) => at >= since);
    }
  }
}
