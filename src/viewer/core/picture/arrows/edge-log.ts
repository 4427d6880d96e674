/** Measures how one directed edge has been used, which decides how its arrow looks. */
import { type EventLog, isLostAt } from "../../event-log/index.ts";
import { SHORTEST_MS, findTimeoutMs, isDense } from "./fade-timeout.ts";

/** Traffic is measured over this time, and an edge that is unused for as long turns grey. */
export const RECENT_MS = 10_000;
export const GONE_MS = 60_000;
/** How long the arrow of a single event stays highlighted. */
export const EVENT_MS = 3_000;
export const THINNEST = 1.5;
const WIDEST = 7;
/**
 * The most messages of an edge that are measured. This many within `RECENT_MS` give an arrow its
 * maximum width.
 */
const KEPT = 400;
/** An edge counts as broken after this many losses in a row, or if nothing else was sent. */
const LOSSES = 3;
/**
 * A kind with this fraction of the highest count ties with the commonest one. The kind that was
 * seen first wins a tie, so that an arrow's colour doesn't flicker.
 */
const NEARLY = 0.8;
/** An edge's pace is judged by its intervals within `RECENT_MS`, and by this many if it has them. */
const INTERVALS = 30;

export interface EdgeUse {
  /** When its last message was drawn. */
  readonly lastAt: number;
  /** For how long after that it counts as used. */
  readonly timeoutMs: number;
  /** The most common kind. Recent requests take precedence over replies. */
  readonly kind: number;
  /** The sequence number of the latest message of that kind. */
  readonly latest: number;
  readonly width: number;
  /** The edge carries more messages than are measured. */
  readonly isFlooded: boolean;
  readonly hasOnlyReplies: boolean;
  readonly isLost: boolean;
}

/** Scratch counters by kind, reset after each measurement. */
const counts = new Uint16Array(2 ** 16);

/** Tracks the latest messages on one directed edge, which determine how its arrow looks. */
export class EdgeLog {
  readonly #records: number[] = [];
  /** When those of them were drawn that had to wait for an election or a write. */
  #shownAt: Map<number, number> | undefined;
  #use: EdgeUse | undefined;
  #changedAt = -Infinity;

  add(seq: number): void {
    this.#records.push(seq);
    this.#use = undefined;
    if (this.#records.length <= 2 * KEPT) return;

    for (const old of this.#records.splice(0, KEPT)) this.#shownAt?.delete(old);
  }

  /** Adds a message that is drawn later than it was sent. */
  addLate(seq: number, shownAt: number): void {
    this.add(seq);
    this.#shownAt ??= new Map();
    this.#shownAt.set(seq, shownAt);
  }

  /** The true times between its last messages, since one of its nodes changed. */
  #listIntervals({ columns: { at }, first }: EventLog): readonly number[] {
    const records = this.#records;
    const mask = at.length - 1;
    const intervals: number[] = [];
    let sinceMs = 0;

    for (let i = records.length - 1; i > 0 && intervals.length < KEPT; i--) {
      const earlier = records[i - 1] ?? 0;
      const isEnough = sinceMs >= RECENT_MS && intervals.length >= INTERVALS;
      if (isEnough || earlier < first || (at[earlier & mask] ?? 0) < this.#changedAt) break;

      const intervalMs = (at[(records[i] ?? 0) & mask] ?? 0) - (at[earlier & mask] ?? 0);
      intervals.push(intervalMs);
      sinceMs += intervalMs;
    }

    return intervals;
  }

  #timeOf(at: Float64Array, seq: number): number {
    return this.#shownAt?.get(seq) ?? at[seq & (at.length - 1)] ?? 0;
  }

  /**
   * Returns how the edge was used in the time before its last message. Measuring from there means
   * that silence changes nothing and needs no painting. `changedAt` is when one of its nodes
   * changed its role, or entries took over from a vote: once there are later messages, only
   * they decide the arrow's kind.
   */
  use(eventLog: EventLog, isReply: (kind: number) => boolean, changedAt: number): EdgeUse {
    if (changedAt !== this.#changedAt) {
      this.#use = undefined;
      this.#changedAt = changedAt;
    }
    this.#use ??= this.#measure(eventLog, isReply);
    return this.#use;
  }

  #measure(eventLog: EventLog, isReply: (kind: number) => boolean): EdgeUse {
    const { columns, first } = eventLog;
    const records = this.#records;
    const mask = columns.at.length - 1;
    const kinds: number[] = [];
    const requests: number[] = [];

    // A source may report a message as sent, and then as failed. This lists the earlier records, so
    // that they count as losses too.
    const failed: (number | undefined)[] = [];
    let lastAt = -Infinity;
    let count = 0;
    let losses = 0;
    let laterAt = -Infinity;
    let longestIntervalMs = 0;
    for (; count < Math.min(KEPT, records.length); count++) {
      const seq = records[records.length - 1 - count] ?? 0;
      const at = this.#timeOf(columns.at, seq);
      if (seq < first || lastAt - at >= RECENT_MS) break;

      if (count === 0) lastAt = at;
      longestIntervalMs = Math.max(longestIntervalMs, laterAt - at);
      laterAt = at;

      if (losses === count && (isLostAt(columns, seq & mask) || failed.includes(seq))) {
        losses += 1;
        if (losses < LOSSES) failed.push(eventLog.sentAs(seq));
      }

      if (at < this.#changedAt && lastAt >= this.#changedAt) continue;
      const kind = columns.kind[seq & mask] ?? 0;
      const seen = (counts[kind] ?? 0) + 1;
      counts[kind] = seen;

      if (seen === 1) {
        kinds.push(kind);
        if (lastAt - at < EVENT_MS && !isReply(kind)) requests.push(kind);
      }
    }

    const usual = commonest(kinds);
    const kind = isReply(usual) && requests.length > 0 ? commonest(requests) : usual;
    for (const each of kinds) counts[each] = 0;
    const width = THINNEST + Math.log2(1 + (count * 1_000) / RECENT_MS);

    // A busy edge is measured in every frame, so spare it the list.
    const isBusy = count > INTERVALS && isDense(longestIntervalMs);
    const timeoutMs = isBusy ? SHORTEST_MS : findTimeoutMs(this.#listIntervals(eventLog));

    return {
      lastAt,
      timeoutMs: Math.min(RECENT_MS, timeoutMs),
      kind,
      latest: records.findLast((seq) => columns.kind[seq & mask] === kind) ?? -1,
      // Round to half pixels, so that steady heartbeats don't change the width.
      width: Math.min(WIDEST, Math.round(width * 2) / 2),
      isFlooded: count === KEPT,
      hasOnlyReplies: isReply(kind),
      isLost: losses >= Math.min(LOSSES, count),
    };
  }
}

function commonest(kinds: readonly number[]): number {
  const most = Math.max(...kinds.map((kind) => counts[kind] ?? 0));
  return Math.min(...kinds.filter((kind) => (counts[kind] ?? 0) >= most * NEARLY));
}
