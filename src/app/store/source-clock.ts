/**
 * Dates late frames by their `ts`: a busy tab or a stalled network delivers at once what happened
 * over many seconds. A recording that is played slowly has timestamps that would mislead, so a source's
 * clock counts only while it is known to run like ours.
 */
import { type Instant, instant } from "../../core/base/index.ts";
import type { DecodeResult, Frame } from "../../core/stream/protocol/index.ts";

/** A frame that is delayed by less than this counts as on time. */
const LATE_MS = 250;
/** Trust the source's clock once it has stayed this close to ours for this long. */
const STEADY = { withinMs: 100, forMs: 2_000 };
/** A first frame whose timestamp is this close to our clock was sent just now. */
const NOW_MS = 2_000;

export class SourceClock {
  readonly #unixTime: () => number;
  /** Arrival time minus `ts`, for a frame that is on time. */
  #offset: number | undefined;
  /** Since when frames have had about this offset. */
  #steady: { readonly offset: number; readonly since: number } | undefined;
  #last = 0;

  constructor(unixTime: () => number) {
    this.#unixTime = unixTime;
  }

  /** No later frame is dated before that instant. */
  restart(at: Instant): void {
    this.#last = at;
    this.#offset = this.#steady = undefined;
  }

  date(frame: Frame, messages: readonly DecodeResult[]): Frame {
    const newest = messages.at(-1);
    const ts = newest?.ok === true ? newest.value.ts : undefined;
    const at = ts === undefined ? frame.at : this.#instantOf(ts, frame.at);
    this.#last = at;
    return at === frame.at ? frame : { ...frame, at: instant(at) };
  }

  #instantOf(ts: number, arrival: number): number {
    const offset = arrival - ts;
    if (this.#steady === undefined && Math.abs(ts - this.#unixTime()) < NOW_MS)
      this.#offset = offset;
    if (Math.abs(offset - (this.#steady?.offset ?? Infinity)) > STEADY.withinMs)
      this.#steady = { offset, since: arrival };
    else if (arrival - (this.#steady?.since ?? arrival) >= STEADY.forMs) this.#offset = offset;
    if (this.#offset === undefined) return arrival;
    this.#offset = Math.min(this.#offset, offset);
    const at = ts + this.#offset;
    // Its clock was set back, or a recording has begun again.
    if (at < this.#last - NOW_MS) this.#offset = undefined;
    return this.#offset === undefined || arrival - at < LATE_MS
      ? arrival
      : Math.max(at, this.#last);
  }
}
