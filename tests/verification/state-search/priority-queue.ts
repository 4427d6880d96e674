/** A priority queue of numbers: lowest priority first, then in order of arrival. */

export class PriorityQueue {
  readonly #waiting: (number[] | undefined)[] = [];
  /** How many of each priority were taken. */
  readonly #taken: number[] = [];
  #lowest = 0;

  put(number: number, priority: number): void {
    this.#waiting[priority] ??= [];
    this.#waiting[priority].push(number);
    this.#lowest = Math.min(this.#lowest, priority);
  }

  take(): number | undefined {
    for (; this.#lowest < this.#waiting.length; this.#lowest++) {
      const waiting = this.#waiting[this.#lowest];
      const taken = this.#taken[this.#lowest] ?? 0;
      const number = waiting?.[taken];
      this.#taken[this.#lowest] = taken + 1;
      if (number !== undefined) return number;
      this.#waiting[this.#lowest] = undefined;
      this.#taken[this.#lowest] = 0;
    }

    return undefined;
  }
}
