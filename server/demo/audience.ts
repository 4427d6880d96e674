/** Knows whether a browser that has asked for the demo's page has seen the healthy cluster yet. */
import type { PageAudience } from "../http/demo-requests.ts";
import { type ProcessClock, systemClock } from "../shared/clock.ts";

/** How long the whole page is in view before anything fails. */
const FIRST_LOOK_MS = 3_000;
/** A page may never show the demo, for example because its tab was closed. */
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

  /** Also true if no browser has come: a program such as `record` needs no time to look. */
  isReady(): boolean {
    return this.#clock.now() >= this.#readyAt;
  }
}
