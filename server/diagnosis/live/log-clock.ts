/** Estimates the current time on the clock of logs that are still being written. */

/** The longest that a line may take to arrive. */
const DELAY_MS = 5_000;
/** How far a clock may run ahead of a time zone's time and still count as being in that zone. */
const NEAR_MS = 120_000;

/** The logs' clock, which may be in another time zone than ours, or simply wrong. */
export class LogClock {
  /** How far the logs' clock is ahead of ours. */
  #aheadMs = 0;
  #hasZone = true;
  /**
   * How well `#aheadMs` is known. It is `guessed` from old lines, and `measured` once a line has
   * arrived just after it was written.
   */
  #offsetState: "unknown" | "guessed" | "measured" = "unknown";

  present(unixTime: number): number {
    return unixTime + this.#aheadMs;
  }

  /** Updates the estimate from the last line's time, `end`. `isNew`: that line was just written. */
  see(
    end: number,
    unixTime: number,
    { isNew, hasZone }: { isNew: boolean; hasZone: boolean },
  ): void {
    const aheadMs = end - unixTime;
    // A line has revealed the time zone, which shifts all times, so start the estimate again.
    if (hasZone && !this.#hasZone) {
      this.#aheadMs = 0;
      this.#offsetState = "guessed";
    }

    this.#hasZone = hasZone;
    if (this.#offsetState === "unknown" && !hasZone) {
      // Assume UTC or this machine's zone, whichever makes the lines newest without being in the
      // future.
      const localMs = -new Date(unixTime).getTimezoneOffset() * 60_000;
      const possible = [0, localMs].filter((ms) => ms >= aheadMs - NEAR_MS);
      this.#aheadMs = possible.length > 0 ? Math.min(...possible) : aheadMs;
    }

    if (this.#offsetState === "unknown") this.#offsetState = "guessed";
    const isBehind = isNew && this.#offsetState === "guessed" && aheadMs < this.#aheadMs - DELAY_MS;
    if (isNew) this.#offsetState = "measured";
    this.#aheadMs = isBehind ? aheadMs : Math.max(this.#aheadMs, aheadMs);
  }
}
