/**
 * Fills a gap in the connection with the past that an exporter sends on reconnecting. The page's
 * history can only grow at its end, so nothing may be added to it until that past has come. Every
 * status during the gap is therefore dated at the gap's beginning, and `open` is held back until
 * the past or a frame arrives.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type MissedOptions, missedPart } from "#workbench/core/stream/merge/missed-past.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/environment.ts";
import type { Sink } from "./source.ts";
import type { Close, SourceStatus } from "#viewer/app/socket/connection.ts";

/**
 * How long to wait for the past after reconnecting. A waking exporter takes up to 1 s to send it,
 * and the merger may wait 1.5 s for a second exporter.
 */
const GREETING_MS = 4_000;

export class GapFiller {
  readonly #sink: Sink;
  readonly #environment: BrowserEnvironment;
  /** When the last frame before the gap was sent. Undefined while there is no gap. */
  #since: Instant | undefined;
  #open: SourceStatus | undefined;
  #cancelWait: Close | undefined;
  /** The instant of the last frame that filled a gap, until a live frame follows it. */
  #filledUntil: Instant | undefined;

  constructor(sink: Sink, environment: BrowserEnvironment) {
    this.#sink = sink;
    this.#environment = environment;
  }

  /**
   * Passes a status on, backdated or held back during a gap. `fillsFrom` is given if a past may
   * come that fills the gap from that instant.
   */
  onStatus(status: SourceStatus, fillsFrom: Instant | undefined): void {
    this.#endFilling(status.at);
    if (status.type !== "open") this.#since ??= fillsFrom;

    if (this.#since === undefined) {
      this.#sink.onStatus(status);
    } else if (status.type !== "open") {
      this.stopWaiting();
      this.#sink.onStatus({ ...status, at: this.#since });
    } else if (status.relayed === undefined) {
      this.stopWaiting();
      this.#open = status;
      this.#cancelWait = this.#environment.timer(GREETING_MS, () => this.endGap());
    } else {
      // A relay resends the missed frames by itself, so there is nothing to fill.
      this.endGap();
      this.#sink.onStatus(status);
    }
  }

  /**
   * Passes on the frames of the past that the page has missed. `at` is the instant at which the
   * past ends.
   */
  fill(past: Past, at: Instant, options: MissedOptions): void {
    if (this.#since === undefined || this.#open === undefined) return;
    const start = at - past.now;
    const frames = missedPart(past, this.#since - start, options);
    const [first] = frames;
    if (first === undefined) return;

    const since = this.#since;
    const dated = (time: number): Instant => instant(Math.max(since, start + time));

    // If the past covers the whole gap, rounding must not leave a rest of it.
    const isCovered = start + first.at - since < 1;
    this.#open = { ...this.#open, at: isCovered ? since : dated(first.at) };
    this.endGap();
    for (const frame of frames) this.#sink.onFrame({ at: dated(frame.at), wire: frame.wire });
    this.#filledUntil = dated((frames.at(-1) ?? first).at);
  }

  /**
   * Ends the gap for a live frame, and returns the frame's instant. That is `sentAt`, if the history
   * has not yet grown beyond it.
   */
  resume(sentAt: Instant, readAt: Instant): Instant {
    const at = instant(Math.max(sentAt, this.#filledUntil ?? this.#since ?? readAt));
    if (this.#open !== undefined && this.#open.at > at) this.#open = { ...this.#open, at };
    this.endGap();
    this.#endFilling(at);
    return at;
  }

  /** Ends the gap by passing on the `open` status that was held back, if there is one. */
  endGap(): void {
    const open = this.#open;
    if (open === undefined) return;
    this.stopWaiting();
    this.#since = undefined;
    this.#sink.onStatus(open);
  }

  stopWaiting(): void {
    this.#cancelWait?.();
    this.#open = undefined;
  }

  #endFilling(at: Instant): void {
    if (this.#filledUntil !== undefined) this.#sink.onSwitch?.(at);
    this.#filledUntil = undefined;
  }
}
