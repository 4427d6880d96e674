/** Creates and copies the flat arrays that hold the records of an event log. */
import { copyRing } from "../base/index.ts";

/**
 * The records of an event log as parallel arrays: a ring that doubles until it reaches its capacity,
 * and then overwrites the oldest.
 */
export interface EventLogColumns {
  readonly at: Float64Array;
  /** One of RECORD. */
  readonly record: Uint8Array;
  /** One of OUTCOME. */
  readonly outcome: Uint8Array;
  /** One of VOTE. */
  readonly vote: Uint8Array;
  readonly kind: Uint16Array;
  readonly source: Uint16Array;
  readonly target: Uint16Array;
  readonly edge: Uint32Array;
  /**
   * The number of earlier events on the same edge. When the graph draws only a sample of the
   * events, it picks by this number, and so picks the same ones in every frame.
   */
  readonly ordinal: Uint32Array;
  /** Milliseconds in flight; 0 if unknown. */
  readonly latency: Float32Array;
}

/** The size of one record across all arrays, rounded up. */
export const RECORD_BYTES = 32;

/** The types of record. A confirmation is a note that lists don't show; see `isConfirmation`. */
export const RECORD = { event: 0, note: 1, confirmation: 2 } as const;
export const OUTCOME = { delivered: 0, dropped: 1, refused: 2 } as const;
export const VOTE = { none: 0, granted: 1, refused: 2 } as const;

/** Whether the record reports a message that was not delivered. Every view ends it in a cross. */
export function isLostAt({ outcome }: EventLogColumns, index: number): boolean {
  return outcome[index] !== OUTCOME.delivered;
}

export function createColumns(length: number): EventLogColumns {
  return {
    at: new Float64Array(length),
    record: new Uint8Array(length),
    outcome: new Uint8Array(length),
    vote: new Uint8Array(length),
    kind: new Uint16Array(length),
    source: new Uint16Array(length),
    target: new Uint16Array(length),
    edge: new Uint32Array(length),
    ordinal: new Uint32Array(length),
    latency: new Float32Array(length),
  };
}

/** Copies records into columns of another length, a power of two. */
export function resizeColumns(
  columns: EventLogColumns,
  length: number,
  first: number,
  next: number,
): EventLogColumns {
  const others = createColumns(length);
  for (const name of Object.keys(columns) as (keyof EventLogColumns)[]) {
    copyRing(columns[name], others[name], first, next);
  }
  return others;
}
