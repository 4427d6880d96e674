/** Tells the time by the clock of logs that are still being written. */

/** The longest that a line may take to arrive. */
const DELAY_MS = 5_000;
/** A clock that is this close to a time zone's is in that zone. */
const NEAR_MS = 120_000;

/** Estimates the current time on the logs' clock, which may be in another zone, or far off. */
export class LogClock {
  /** How far it is ahead of ours. */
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

  /** The logs end at `end`. `isNew`: their last line has only just been written. */
  see(
    end: number,
    unixTime: number,
    { isNew, hasZone }: { isNew: boolean; hasZone: boolean },
  ): void {
    const aheadMs = end - unixTime;
    // A line has told the zone, which moves all times.
    if (hasZone && !this.#hasZone) {
      this.#aheadMs = 0;
      this.#offsetState = "guessed";
    }
    this.#hasZone = hasZone;
    if (this.#offsetState === "unknown" && !hasZone) {
      // Times without a zone are UTC or those of this machine: whichever makes them the newest.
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
