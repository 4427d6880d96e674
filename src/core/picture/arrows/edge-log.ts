/** Tracks the latest messages on one directed edge, which determine how its arrow looks. */
import { OUTCOME, type EventLog } from "../../stream/event-log/index.ts";

/** Traffic is measured over this time, and an edge that is unused for as long turns grey. */
export const RECENT_MS = 10_000;
export const GONE_MS = 60_000;
/** A single event marks its edge for this long. */
export const EVENT_MS = 3_000;
export const THINNEST = 1.5;
const WIDEST = 7;
/** This many messages within `RECENT_MS` give an arrow its maximum width. */
const KEPT = 400;
/** An edge counts as broken after this many losses in a row, or if nothing else was sent. */
const LOSSES = 3;
/** Among kinds nearly as common, the one seen first wins, so that colours don't flicker. */
const NEARLY = 0.8;

export interface EdgeUse {
  readonly lastAt: number;
  /** The most common kind. Recent requests take precedence over replies. */
  readonly kind: number;
  readonly width: number;
  readonly hasOnlyReplies: boolean;
  readonly isLost: boolean;
}

/** Scratch counters by kind, reset after each measurement. */
const counts = new Uint16Array(2 ** 16);

export class EdgeLog {
  readonly #records: number[] = [];
  #use: EdgeUse | undefined;

  add(seq: number): void {
    if (this.#records.push(seq) > 2 * KEPT) this.#records.splice(0, KEPT);
    this.#use = undefined;
  }

  /** Measured back from the last message, so that silence changes nothing and needs no painting. */
  use(eventLog: EventLog, isReply: (kind: number) => boolean): EdgeUse {
    return (this.#use ??= this.#measure(eventLog, isReply));
  }

  #measure({ columns, first }: EventLog, isReply: (kind: number) => boolean): EdgeUse {
    const records = this.#records;
    const mask = columns.at.length - 1;
    const kinds: number[] = [];
    const requests: number[] = [];
    let [lastAt, count, losses] = [-Infinity, 0, 0];
    for (; count < Math.min(KEPT, records.length); count++) {
      const seq = records[records.length - 1 - count] ?? 0;
      const at = columns.at[seq & mask] ?? 0;
      if (seq < first || lastAt - at >= RECENT_MS) break;
      if (count === 0) lastAt = at;
      const kind = columns.kind[seq & mask] ?? 0;
      const seen = (counts[kind] = (counts[kind] ?? 0) + 1);
      if (seen === 1) {
        kinds.push(kind);
        if (lastAt - at < EVENT_MS && !isReply(kind)) requests.push(kind);
      }
      if (losses === count && columns.outcome[seq & mask] === OUTCOME.dropped) losses += 1;
    }
    const usual = commonest(kinds);
    const kind = isReply(usual) && requests.length > 0 ? commonest(requests) : usual;
    for (const each of kinds) counts[each] = 0;
    const width = THINNEST + Math.log2(1 + (count * 1_000) / RECENT_MS);
    return {
      lastAt,
      kind,
      // Round to half pixels, so that steady heartbeats don't change the width.
      width: Math.min(WIDEST, Math.round(width * 2) / 2),
      hasOnlyReplies: isReply(kind),
      isLost: losses >= Math.min(LOSSES, count),
    };
  }
}

function commonest(kinds: readonly number[]): number {
  const most = Math.max(...kinds.map((kind) => counts[kind] ?? 0));
  return Math.min(...kinds.filter((kind) => (counts[kind] ?? 0) >= most * NEARLY));
}
