/** Allocates records in a ring that doubles up to its capacity, then overwrites the oldest. */
import { type Instant, instant, ringLength } from "../base/index.ts";
import { type EventLogColumns, RECORD, createColumns, resizeColumns } from "./columns.ts";
import { Notes } from "./notes.ts";

export class RecordRing {
  capacity: number;
  columns: EventLogColumns = createColumns(ringLength(0));
  /** The sequence number of the next record. */
  next = 0;
  lastAt = instant(0);
  /** The instant of the last record that was forgotten. */
  forgottenAt: Instant | undefined;
  /** How often the newest records were dropped, which invalidates stored sequence numbers. */
  cuts = 0;
  /** A lower bound for `first`, so that dropped records don't reappear after a cut or a resize. */
  #oldest = 0;
  protected readonly notes = new Notes();

  constructor(capacity: number) {
    this.capacity = ringLength(capacity);
  }

  /** The sequence number of the oldest record. */
  get first(): number {
    return Math.max(this.#oldest, this.next - this.columns.at.length);
  }

  /**
   * A record's index in the columns. Their length is a power of two, so a mask does for a modulo.
   */
  indexOf(seq: number): number {
    return seq & (this.columns.at.length - 1);
  }

  setCapacity(capacity: number): void {
    this.capacity = ringLength(capacity);
    if (this.columns.at.length > this.capacity) this.#resize(this.capacity);
  }

  /** Allocates the next record, and returns its index in the columns. */
  protected append(at: Instant, record: number): number {
    const { length } = this.columns.at;
    if (this.next >= length && length < this.capacity) this.#resize(length * 2);
    const { columns, next } = this;
    const index = this.indexOf(next);
    const overwritten = next - columns.at.length;
    if (overwritten >= this.#oldest) {
      if (columns.record[index] !== RECORD.event) this.notes.delete(overwritten);
      this.forgottenAt = instant(columns.at[index] ?? 0);
    }

    // Instants never run backwards: records stay in order of arrival.
    if (at > this.lastAt) this.lastAt = at;
    columns.at[index] = this.lastAt;
    columns.record[index] = record;
    this.next = next + 1;

    return index;
  }

  /**
   * Forgets the records before `seq`. `at` is the instant up to which the log is then incomplete.
   */
  protected dropBefore(seq: number, at: Instant): void {
    this.notes.deleteBefore(seq);
    this.#oldest = Math.max(seq, this.first);
    this.forgottenAt = at;
  }

  /** Drops the records from this sequence number on, which are later than `at`. */
  protected dropFrom(seq: number, at: Instant): void {
    this.cuts += 1;
    if (this.forgottenAt !== undefined && this.forgottenAt > at) this.forgottenAt = at;
    this.#oldest = this.first;

    while (this.next > Math.max(seq, this.#oldest)) {
      this.next -= 1;
      if (this.columns.record[this.indexOf(this.next)] !== RECORD.event) {
        this.notes.delete(this.next);
      }
    }

    const last = this.columns.at[this.indexOf(this.next - 1)] ?? 0;
    this.lastAt = instant(this.next === this.#oldest ? 0 : last);
  }

  #resize(length: number): void {
    const { columns, next, first } = this;
    const remaining = Math.max(first, next - length);
    if (remaining > first) {
      this.forgottenAt = instant(columns.at[this.indexOf(remaining - 1)] ?? 0);
    }
    this.columns = resizeColumns(columns, length, first, next);
    this.#oldest = first;
    this.notes.deleteBefore(remaining);
  }
}
