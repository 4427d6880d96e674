/**
 * Makes a source's `ts` monotonic, so that durations don't shrink when its clock is set back. Each
 * step back is added to all later times: 9000, 2000, 2100 become 9000, 9000, 9100.
 */
import { isPlausibleTime, JITTER_MS } from "#viewer/core/protocol/index.ts";

export class SteadyClock {
  #newest = -Infinity;
  #newestAt = 0;
  /** The sum of the steps back. */
  #offset = 0;

  /** `at` is the message's arrival by our clock. Undefined if `ts` is missing or implausible. */
  read(ts: number | undefined, at: number): number | undefined {
    if (ts === undefined || ts < 0 || !isPlausibleTime(ts)) return undefined;
    const back = this.#newest - ts - this.#offset;
    // A message that was overtaken follows closely. Otherwise the clock has been set back.
    if (back > 0 && back + at - this.#newestAt < JITTER_MS) return this.#newest;
    this.#offset += Math.max(0, back);
    this.#newest = ts + this.#offset;
    this.#newestAt = at;
    return this.#newest;
  }
}
