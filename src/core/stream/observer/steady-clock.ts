/** Turns a source's `ts` into a time that never goes back, so that no problem gets younger. */
import { isPlausibleTime, JITTER_MS } from "../protocol/index.ts";

export class SteadyClock {
  #newest = -Infinity;
  /** The sum of the steps back. */
  #offset = 0;

  read(ts: number | undefined): number | undefined {
    if (ts === undefined || ts < 0 || !isPlausibleTime(ts)) return undefined;
    const back = this.#newest - ts - this.#offset;
    if (back >= JITTER_MS) this.#offset += back;
    else if (back < 0) this.#newest = ts + this.#offset;
    return this.#newest;
  }
}
