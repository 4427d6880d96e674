/**
 * The simulation's clock in the page. It runs at its own speed, but never beyond what the engine
 * has simulated. After waiting for the engine it continues from there instead of catching up.
 */
import { clamp } from "../../../../core/base/index.ts";

const MIN_SPEED = 0.001;
const MAX_SPEED = 100;

export class SimulationClock {
  readonly #real: () => number;
  #speed = 1;
  #isRunning = false;
  #limit = 0;
  #at = 0;
  #since: number;

  /** `real`: milliseconds of a clock that never goes back. */
  constructor(real: () => number) {
    this.#real = real;
    this.#since = real();
  }

  /** Simulated time, in milliseconds. */
  get now(): number {
    if (!this.#isRunning) return this.#at;
    const target = this.#at + (this.#real() - this.#since) * this.#speed;
    if (target <= this.#limit) return target;
    this.jump(Math.max(this.#at, this.#limit));
    return this.#at;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    if (!Number.isFinite(speed)) return;
    this.jump(this.now);
    this.#speed = clamp(speed, MIN_SPEED, MAX_SPEED);
  }

  start(): void {
    this.jump(this.now);
    this.#isRunning = true;
  }

  pause(): void {
    this.jump(this.now);
    this.#isRunning = false;
  }

  /** The clock may run up to this time. */
  limit(at: number): void {
    // Reading the clock first makes it forget the time that it spent waiting.
    this.jump(this.now);
    this.#limit = at;
  }

  jump(to: number): void {
    this.#at = to;
    this.#since = this.#real();
  }
}
