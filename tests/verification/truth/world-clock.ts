/** The time of a simulated world, with timers for the relay and the page. */
export class WorldClock {
  #now = 0;
  /** The earliest first. */
  #timers: { readonly at: number; readonly call: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  after(ms: number, call: () => void): () => void {
    const timer = { at: this.#now + Math.max(0, ms), call };
    this.#timers.splice(this.#timers.findLastIndex(({ at }) => at <= timer.at) + 1, 0, timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  advanceTo(ms: number): void {
    for (let [due] = this.#timers; due !== undefined && due.at <= ms; [due] = this.#timers) {
      this.#timers.shift();
      this.#now = due.at;
      due.call();
    }
    this.#now = ms;
  }
}
