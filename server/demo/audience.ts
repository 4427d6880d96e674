/** Delays the demo's first failure until a browser has shown the healthy cluster. */
import type { PageAudience } from "../http/demo-requests.ts";
import { type ProcessClock, systemClock } from "../shared/clock.ts";

/** How long the whole page is in view before anything fails. */
const FIRST_LOOK_MS = 3_000;
/**
 * How long to wait for a requested page to appear. It may never do so, as when its tab is closed.
 */
const LONGEST_WAIT_MS = 60_000;

export class Audience implements PageAudience {
  readonly #clock: ProcessClock;
  #readyAt = -Infinity;
  #hasArrived = false;

  constructor(clock: ProcessClock = systemClock) {
    this.#clock = clock;
  }

  onPageRequested(): void {
    if (!this.#hasArrived) this.#readyAt = this.#clock.now() + LONGEST_WAIT_MS;
  }

  /** Only the first page counts, so that a class of latecomers doesn't hold up the script. */
  onPageShown(): void {
    if (this.#hasArrived) return;
    this.#hasArrived = true;
    this.#readyAt = this.#clock.now() + FIRST_LOOK_MS;
  }

  /**
   * Whether failures may begin. True if no browser has come, since `record` and the like need no
   * delay.
   */
  isReady(): boolean {
    return this.#clock.now() >= this.#readyAt;
  }
}
