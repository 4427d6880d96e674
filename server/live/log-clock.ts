/** Knows what time it is now by the clock of logs, which may be in another zone, or far off. */
import { nearestZone } from "../../src/core/logs/index.ts";

/** A line may take so long to come. */
const DELAY_MS = 5_000;
/** A clock that is this near to a time zone's is in that zone. */
const NEAR_MS = 120_000;
const ZONE_LIMIT_MS = 14 * 3_600_000;

export class LogClock {
  /** How far it is ahead of ours. */
  #aheadMs = 0;
  #hasZone = true;
  #isMeasured = false;
  #hasLines = false;

  /** By how much the logs' times are local ones that were read as UTC. */
  get zoneMs(): number {
    const zoneMs = nearestZone(this.#aheadMs);
    const isZone = Math.abs(zoneMs - this.#aheadMs) < NEAR_MS && Math.abs(zoneMs) <= ZONE_LIMIT_MS;
    return isZone && !this.#hasZone ? zoneMs : 0;
  }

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
