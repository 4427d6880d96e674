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
  #isMeasured = false;
  #hasLines = false;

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
      this.#isMeasured = false;
    }
    this.#hasZone = hasZone;
    if (!this.#hasLines && !hasZone) {
      // Times without a zone are UTC or those of this machine: whichever makes them the newest.
      const localMs = -new Date(unixTime).getTimezoneOffset() * 60_000;
      const possible = [0, localMs].filter((ms) => ms >= aheadMs - NEAR_MS);
      this.#aheadMs = possible.length > 0 ? Math.min(...possible) : aheadMs;
    }
    this.#hasLines = true;
    const isBehind = isNew && !this.#isMeasured && aheadMs < this.#aheadMs - DELAY_MS;
    this.#isMeasured ||= isNew;
    this.#aheadMs = isBehind ? aheadMs : Math.max(this.#aheadMs, aheadMs);
  }
}
