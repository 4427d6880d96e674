/**
 * The simulation's clock in the page. It runs at its own speed, but never beyond what the engine
 * has simulated. After waiting for the engine it continues from there instead of catching up.
 */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { PlayheadClock } from "#workbench/core/history/playhead/index.ts";

export class SimulationClock {
  readonly #playhead = new PlayheadClock(START);
  readonly #realTime: () => number;
  #limit = START;

  /** `realTime` returns the milliseconds of a clock that never goes back. */
  constructor(realTime: () => number) {
    this.#realTime = realTime;
  }

  /** The current simulated time. */
  now(): Instant {
    this.#update();
    return this.#playhead.at;
  }

  get speed(): number {
    return this.#playhead.speed;
  }

  set speed(speed: number) {
    this.#update();
    this.#playhead.speed = speed;
  }

  play(): void {
    this.#playhead.play(this.#realTime());
  }

  pause(): void {
    this.#update();
    this.#playhead.pause();
  }

  seek(at: Instant): void {
    this.#update();
    this.#playhead.seek(at);
  }

  /** Lets the clock run up to `at`, and no further. */
  limit(at: number): void {
    this.#update();
    this.#limit = instant(at);
  }

  /**
   * Adds the real time that has passed since the last update. Call it before changing a setting, or
   * the new setting would apply to that time too.
   */
  #update(): void {
    this.#playhead.advance(this.#realTime(), { from: this.#playhead.at, to: this.#limit });
  }
}
