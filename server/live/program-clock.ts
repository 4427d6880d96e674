/** Turns the times in one program's lines into Unix times: buffered lines come long after them. */

/** A time that is so near to its line's arrival is the time of day. */
const NEAR_MS = 600_000;
/** Milliseconds per unit: many programs print seconds, microseconds or nanoseconds. */
const UNITS = [1, 1e3, 1e-3, 1e-6];
/** Any other clock that goes back by more has begun again. */
const RESTART_MS = 1_000;
/** A longer step is a mistake, or a line with another clock. */
const STEP_LIMIT_MS = 86_400_000;

export class ProgramClock {
  #unit: number | undefined;
  #offset = 0;
  #last: number | undefined;

  /** `arrival`: by our clock. `present`: later than that, if a simulated clock has run ahead. */
  timeOf(ts: number | undefined, arrival: number, present: number): number {
    // As in a file, a line without its time came right after the one before.
    if (ts === undefined) return this.#last ?? present;
    const step = this.#convert(ts) - (this.#last ?? Infinity);
    if (step < -(this.#unit === undefined ? RESTART_MS : NEAR_MS) || step > STEP_LIMIT_MS) {
      this.#unit = UNITS.find((unit) => Math.abs(ts * unit - arrival) < NEAR_MS);
      this.#offset = present - (this.#unit === undefined ? ts : Math.max(arrival, ts * this.#unit));
    }
    this.#last = this.#convert(ts);
    return this.#last;
  }

  #convert(ts: number): number {
    return ts * (this.#unit ?? 1) + this.#offset;
  }
}
