/**
 * Corrects the time of frames that arrive late, by their `ts`. A busy tab or a stalled network
 * delivers at once what happened over many seconds. The source's clock is trusted only while it is
 * known to run like ours, because the timestamps of a slowly played recording would mislead.
 */
import {
  type Duration,
  type Instant,
  type OwnDelay,
  duration,
  instant,
  since,
} from "#viewer/core/base/index.ts";
import type { DecodeResult, Frame } from "#viewer/core/protocol/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import { CATCH_UP_MS } from "#workbench/core/stream/stream-state/index.ts";

/** A frame that is delayed by less than this counts as on time. */
const LATE_MS = 250;
/** Trust the source's clock once it has stayed this close to ours for this long. */
const STEADY = { withinMs: 100, forMs: 2_000 };
/** A first frame whose timestamp is this close to our clock was sent just now. */
const NOW_MS = 2_000;

type Sockets = Pick<BrowserEnvironment, "now" | "findOverload">;

export class SourceClock {
  readonly #unixTime: () => number;
  /** Arrival time minus `ts`, for a frame that is on time. */
  #offset: number | undefined;
  /** The offset that was last trusted before a restart. */
  #formerOffset = Infinity;
  /** Since when frames have had about this offset. */
  #steady: { readonly offset: number; readonly since: number } | undefined;
  readonly #delay: OwnDelay | undefined;
  readonly #sockets: Sockets | undefined;
  #last = 0;
  /** When the last late frame really arrived. */
  #lateArrival = -Infinity;
  #isDated = false;
  /**
   * The source's clock has agreed with our time of day, so the source is not replaying a recording.
   */
  #isReal = false;
  #lastArrival = 0;
  /** The offset of the first frame after the last long pause. */
  #resumedOffset = Infinity;

  constructor(unixTime: () => number, delay?: OwnDelay, sockets?: Sockets) {
    this.#sockets = sockets;
    this.#delay = delay;
    this.#unixTime = unixTime;
  }

  /** Whether the last frame was dated by its `ts`. */
  get isDated(): boolean {
    return this.#isDated;
  }

  /** For how long the page's tasks have to queue. */
  get queuedMs(): number {
    return this.#delay?.queuedMs ?? 0;
  }

  /** How long ago the sockets began to bring all that the page can read, if that lasted `leastMs`. */
  overloadMs(leastMs: number): number | undefined {
    const overload = this.#sockets?.findOverload?.();
    if (overload === undefined || overload.to - overload.from < leastMs) return undefined;
    return this.#sockets && this.#sockets.now() - overload.from;
  }

  /** When the page's last stall began, while it may be reading what waited in it. Otherwise `now`. */
  stalledSince(now: Instant): Instant {
    const catchingUpMs = CATCH_UP_MS + (this.overloadMs(0) ?? 0);
    return instant(now - (this.#delay?.ageOfStall(catchingUpMs) ?? 0));
  }

  /** Forgets what is known of the source's clock. No later frame will be dated before `at`. */
  restart(at: Instant): void {
    this.#last = at;
    this.#lateArrival = -Infinity;
    this.#isDated = false;
    this.#isReal = false;
    this.#formerOffset = this.#offset ?? this.#formerOffset;
    this.#offset = undefined;
    this.#steady = undefined;
  }

  date(frame: Frame, messages: readonly DecodeResult[]): Frame {
    const newest = messages.at(-1);
    const ts = newest?.ok === true ? newest.value.ts : undefined;
    const at = ts === undefined ? frame.at : this.#instantOf(ts, frame.at);
    this.#last = at;
    this.#isDated = ts !== undefined && this.#offset !== undefined;
    if (at < frame.at) this.#lateArrival = frame.at;
    return at === frame.at ? frame : { ...frame, at: instant(at) };
  }

  /** How long the page has really waited since `from`: neither stalled, nor reading late frames. */
  waited(from: Instant, now: Instant): Duration {
    const span = Math.max(0, now - Math.max(from, this.#lateArrival));
    return duration(span - this.lostWithin(span));
  }

  /**
   * How much of the pause before the newest frame was the source's silence, not the page's delay.
   */
  pause(from: Instant, at: Instant): Duration {
    return this.#isDated ? since(from, at) : this.waited(from, at);
  }

  lostWithin(milliseconds: number): number {
    return this.#delay?.lostWithin(milliseconds) ?? 0;
  }

  #instantOf(ts: number, arrival: number): number {
    const offset = arrival - ts;
    const isRecent = Math.abs(ts - this.#unixTime()) < NOW_MS;
    if (arrival - this.#lastArrival > NOW_MS) this.#resumedOffset = offset;
    this.#lastArrival = arrival;
    this.#isReal ||= isRecent;

    // A first frame that has waited for a saved past to be replayed is on time, though not recent.
    const isAsBefore = Math.abs(offset - this.#formerOffset) < NOW_MS;
    if (this.#steady === undefined && (isRecent || isAsBefore)) this.#offset = offset;

    if (Math.abs(offset - (this.#steady?.offset ?? Infinity)) > STEADY.withinMs) {
      this.#steady = { offset, since: arrival };
    } else if (arrival - (this.#steady?.since ?? arrival) >= STEADY.forMs) {
      // The offset has been steady for a while, so adopt it, unless the frames are just steadily
      // late. That happens when the page is short of processor time.
      const isLate = offset - (this.#offset ?? offset) >= LATE_MS;
      // Frames may also queue up without a stall of the page, and then only the time of day shows
      // it. But a delay that began with a pause and has stayed the same since is no backlog: the
      // source's clock stood still, or ours was set forward, which looks like sleep.
      const isBacklog =
        this.#isReal && !isRecent && Math.abs(offset - this.#resumedOffset) > NOW_MS;
      if (!isLate || (!isBacklog && this.lostWithin(STEADY.forMs) === 0)) this.#offset = offset;
    }

    if (this.#offset === undefined) return arrival;
    this.#offset = Math.min(this.#offset, offset);
    const at = ts + this.#offset;

    // Stop trusting the source's clock if it was set back, or a recording has begun again.
    if (at < this.#last - NOW_MS) this.#offset = undefined;
    return this.#offset === undefined || arrival - at < LATE_MS
      ? arrival
      : Math.max(at, this.#last);
  }
}
