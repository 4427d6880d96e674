/** Maps a source's instants to the time of day, also across corrections of the machine's clock. */
import type { Instant } from "./instant.ts";

/** A smaller change of the clock is ignored as noise, so that the times shown don't jitter. */
const TOLERANCE_MS = 100;
const CORRECTIONS_LIMIT = 1_000;

interface Correction {
  /** The instant from which this correction applies. */
  readonly from: Instant;
  /** The Unix time of instant 0. */
  readonly start: number;
}

export class WallClock {
  readonly #corrections: Correction[] = [];

  /**
   * Records that the instant `now` is `unixTime`. Call it about every second for an open source.
   */
  set(now: Instant, unixTime: number): void {
    const start = unixTime - now;
    const last = this.#corrections.at(-1);
    if (last !== undefined && Math.abs(last.start - start) < TOLERANCE_MS) return;
    // Bounds the memory for a clock that keeps being corrected.
    if (this.#corrections.length >= CORRECTIONS_LIMIT) this.#corrections.pop();
    this.#corrections.push({ from: now, start });
  }

  /** The Unix time in milliseconds; undefined before `set` was called. */
  unixTimeAt(at: Instant): number | undefined {
    const correction = this.#corrections.findLast(({ from }) => from <= at);
    const { start } = correction ?? this.#corrections[0] ?? {};
    return start === undefined ? undefined : start + at;
  }
}
