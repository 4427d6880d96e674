/**
 * Measures the time that this process has lost because it was busy or not scheduled. It could not
 * listen then, so that time must not count towards a source's silence.
 *
 * A tick queues behind the frames that came before it was due. So a process has read what waited in
 * a stall only once a later tick has come, however many frames it reads meanwhile.
 */

/** The interval at which the owner must call `OwnDelay.tick`. */
export const DELAY_TICK_MS = 400;
/** If two ticks are further apart than this, the process counts as having stalled. */
const STALL_MS = 750;
/**
 * This much of each stall does not count as lost, because the process reads its sockets after it.
 * So even a process that is always late notices a silent source in the end.
 */
const CREDIT_MS = 50;
const STALLS_LIMIT = 512;

type Timer = (milliseconds: number, fire: () => void) => () => void;

export class OwnDelay {
  readonly #now: () => number;
  readonly #stalls: { readonly begin: number; readonly end: number }[] = [];
  #tickedAt: number | undefined;

  constructor(now: () => number) {
    this.#now = now;
  }

  tick(): void {
    const now = this.#now();
    const begin = this.#stalledSince(now);
    if (begin < now) this.#stalls.push({ begin, end: now });
    if (this.#stalls.length > STALLS_LIMIT) this.#stalls.shift();
    this.#tickedAt = now;
  }

  /**
   * Stops measuring until the next tick. This is for a hidden tab, whose timers are slow although
   * its messages arrive on time.
   */
  pause(): void {
    this.#tickedAt = undefined;
  }

  /** How much of the last `milliseconds` was lost, including a stall that no tick has ended yet. */
  lostWithin(milliseconds: number): number {
    const now = this.#now();
    const from = now - Math.max(0, milliseconds);
    let lost = now - Math.max(from, this.#stalledSince(now));
    for (const { begin, end } of this.#stalls) lost += Math.max(0, end - Math.max(from, begin));
    return lost;
  }

  /** The stalls that have ended, oldest first. */
  get stalls(): readonly { readonly begin: number; readonly end: number }[] {
    return this.#stalls;
  }

  /**
   * How long ago the last stall began, if it reaches into the last `milliseconds` or no tick has
   * followed its end. Otherwise 0.
   */
  ageOfStall(milliseconds: number): number {
    const now = this.#now();
    const last = this.#stalls.at(-1);
    const isRecent = last && (now - last.end < milliseconds || last.end === this.#tickedAt);
    return now - (isRecent ? last.begin : this.#stalledSince(now));
  }

  /** For how long the last tick was held up, or the next one has been, whichever is longer. */
  get queuedMs(): number {
    const now = this.#now();
    const last = this.#stalls.at(-1);
    const lastMs = last && last.end === this.#tickedAt ? last.end - last.begin : 0;
    return Math.max(lastMs, now - this.#stalledSince(now));
  }

  /** Starts a timeout that does not count lost time. Returns the function that cancels it. */
  timeout(timer: Timer, milliseconds: number, fire: () => void): () => void {
    const start = this.#now();
    const check = (): void => {
      const elapsed = this.#now() - start;
      const lost = this.lostWithin(elapsed);
      const left = milliseconds + lost - elapsed;
      if (lost > 0 && left > 0) {
        cancel = timer(left, check);
      } else {
        fire();
      }
    };

    let cancel = timer(milliseconds, check);
    return () => cancel();
  }

  #stalledSince(now: number): number {
    const last = this.#tickedAt ?? now;
    return now - last > STALL_MS ? last + CREDIT_MS : now;
  }
}
