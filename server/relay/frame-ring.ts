/** Stores the newest frames of a stream by number, with limits for bytes and frames. */
import { requireValue } from "../../src/core/base/index.ts";

export interface RingFrame {
  /** The exporter's frame was too long to store. It has a number, and no bytes. */
  readonly isLeftOut: boolean;
  readonly bytes: Buffer;
  /** Length of the text, in UTF-16 units. */
  readonly length: number;
  /** The number of events in it. */
  readonly events: number;
  /** When it arrived, by the relay's clock. */
  readonly at: number;
  /** The totals up to and with this frame. */
  readonly totals: RingTotals;
}

/** Totals from the beginning of the stream. */
export interface RingTotals {
  readonly bytes: number;
  readonly events: number;
}

export interface RingLimits {
  readonly bytes: number;
  readonly frames: number;
}

const NO_BYTES = Buffer.alloc(0);

export function createFrameRing(limits: RingLimits) {
  /** Frame `seq` is in slot `seq % frames`. */
  const slots: (RingFrame | undefined)[] = [];
  let head = 0;
  let tail = 1;
  let sums: RingTotals = { bytes: 0, events: 0 };
  const frame = (seq: number): RingFrame =>
    requireValue(slots[seq % limits.frames], "the frame is stored");
  const before = (seq: number): RingTotals => {
    const { totals: until, bytes, events } = frame(seq);
    return { bytes: until.bytes - bytes.length, events: until.events - events };
  };
  const dropOldest = (): void => {
    slots[tail % limits.frames] = undefined;
    tail += 1;
  };
  const isTooLong = (): boolean => tail < head && sums.bytes - before(tail).bytes > limits.bytes;
  const add = (frame: Omit<RingFrame, "totals">): void => {
    const { bytes, events } = frame;
    sums = { bytes: sums.bytes + bytes.length, events: sums.events + events };
    if (head - tail + 1 >= limits.frames) dropOldest();
    head += 1;
    slots[head % limits.frames] = { ...frame, totals: sums };
    // The newest frame stays, however long it is.
    while (isTooLong()) dropOldest();
  };
  return {
    /** The number of the newest frame; 0 before the first. */
    get head() {
      return head;
    },
    /** The number of the oldest stored frame; `head + 1` if there is none. */
    get tail() {
      return tail;
    },
    /** The totals of all frames. */
    get totals() {
      return sums;
    },
    put: (bytes: Buffer, length: number, events: number, at: number) =>
      add({ bytes, length, events, at, isLeftOut: false }),
    /** Gives a number to a frame that is not stored. It counts as one event. */
    leaveOut: (at: number) => add({ bytes: NO_BYTES, length: 0, events: 1, at, isLeftOut: true }),
    /** The frame with that number, which must be stored. */
    frame,
    holds: (seq: number) => seq >= tail && seq <= head,
    /** The totals up to `seq`, which must be stored or the last one dropped. */
    totalsAt: (seq: number) => (seq === head ? sums : before(seq + 1)),
  };
}

export type FrameRing = ReturnType<typeof createFrameRing>;
