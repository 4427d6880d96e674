/** Maps a source's instants to the time of day, also across corrections of the machine's clock. */
import type { Instant } from "./instant.ts";

/** Smaller differences are measuring noise, and would shift every time shown. */
const TOLERANCE_MS = 100;
const CORRECTIONS_LIMIT = 1_000;

interface Correction {
  /** The first instant that it holds for. */
  readonly from: Instant;
  /** The Unix time of instant 0. */
  readonly start: number;
}

export class WallClock {
  readonly #corrections: Correction[] = [];

  /** Says that it is `unixTime` now; call it every second or so while the source is open. */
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
