/**
 * A value that changes over time, such as a node's status, kept as segments. Each segment has a
 * beginning, a small number (its code) and one more value (its fact). `CodeUnions` tells quickly
 * which codes occur in a range, even if thousands of changes share one pixel.
 */
import { firstIndexWhere } from "#viewer/core/base/index.ts";

/** The arrays are compacted when this many segments, and more than half, are forgotten. */
const LEFT_BEHIND = 1_024;

export class Track<Fact> {
  #begins: number[] = [];
  #codes: number[] = [];
  #facts: Fact[] = [];
  #sums = new CodeUnions();
  #head = 0;

  /** The number of segments; their indexes begin at 0. */
  get length(): number {
    return this.#begins.length - this.#head;
  }

  beginOf(index: number): number {
    return this.#begins[this.#head + index] ?? 0;
  }

  /** The code of a segment; -1 if there is no such segment. */
  codeOf(index: number): number {
    return index < 0 ? -1 : (this.#codes[this.#head + index] ?? -1);
  }

  factOf(index: number): Fact | undefined {
    return index < 0 ? undefined : this.#facts[this.#head + index];
  }

  /** The segment at an instant; -1 before the first. */
  indexAt(at: number): number {
    return firstIndexWhere(0, this.length, (index) => this.beginOf(index) > at) - 1;
  }

  /** The last segment that begins before the instant, starting at the segment `from`. */
  lastBefore(at: number, from: number): number {
    return firstIndexWhere(from + 1, this.length, (index) => this.beginOf(index) >= at) - 1;
  }

  /** The codes of the segments from `from` to `to`, both included, as bits. */
  codesIn(from: number, to: number): number {
    return this.#sums.union(this.#head + from, this.#head + to + 1);
  }

  /**
   * Begins a segment; an earlier one at the same instant is replaced. One that equals the last
   * only continues it, unless `isNew`.
   */
  add(at: number, code: number, fact: Fact, isNew = false): void {
    if (this.length > 0 && this.beginOf(this.length - 1) >= at) this.#drop();
    const last = this.length - 1;
    if (!isNew && this.codeOf(last) === code && this.factOf(last) === fact) return;
    this.#begins.push(at);
    this.#codes.push(code);
    this.#facts.push(fact);
    this.#sums.push(code);
  }

  replaceLastFact(fact: Fact): void {
    if (this.length > 0) this.#facts[this.#facts.length - 1] = fact;
  }

  /** Drops segments that ended by then and shortens the one that lasts. */
  forgetBefore(before: number): void {
    const length = this.#begins.length;
    while (this.#head + 1 < length && (this.#begins[this.#head + 1] ?? 0) <= before) {
      this.#head += 1;
    }

    if (this.length > 0 && this.beginOf(0) < before) this.#begins[this.#head] = before;
    if (this.#head < LEFT_BEHIND || this.#head < this.length) return;

    this.#begins = this.#begins.slice(this.#head);
    this.#codes = this.#codes.slice(this.#head);
    this.#facts = this.#facts.slice(this.#head);
    this.#head = 0;
    this.#sums = new CodeUnions();
    for (const code of this.#codes) this.#sums.push(code);
  }

  #drop(): void {
    this.#begins.pop();
    this.#codes.pop();
    this.#facts.pop();
    this.#sums.pop();
  }
}

const BITS = 5;
const WIDTH = 1 << BITS;

/**
 * Tells which codes occur in a range of a long list, as bits. Above the list are rows that each
 * hold the union of 32 entries below, so that a range of a million takes about a hundred steps.
 */
export class CodeUnions {
  readonly #rows: number[][] = [[]];

  /** Appends a code. It must be below 31, so that it fits a bit of a 32-bit integer. */
  push(code: number): void {
    const bit = 1 << code;
    let index = (this.#rows[0] ?? []).length;
    for (let level = 0; ; level += 1) {
      const row = this.#rows[level] ?? [];
      this.#rows[level] = row;
      row[index] = (row[index] ?? 0) | bit;
      if (row.length === 1 && this.#rows[level + 1] === undefined) return;
      if (this.#rows[level + 1] === undefined) this.#raise(level);
      index >>= BITS;
    }
  }

  pop(): void {
    const [row = []] = this.#rows;
    row.pop();
    let index = row.length;
    for (let level = 1; level < this.#rows.length; level += 1) {
      const above = this.#rows[level] ?? [];
      const below = this.#rows[level - 1] ?? [];
      index >>= BITS;
      const from = index << BITS;
      if (from >= below.length) {
        above.length = index;
      } else {
        above[index] = unionOf(below, from, below.length);
      }
    }
  }

  union(from: number, to: number): number {
    let bits = 0;
    let low = from;
    let high = to;
    for (let level = 0; low < high; level += 1) {
      const row = this.#rows[level] ?? [];
      const left = (low + WIDTH - 1) >> BITS;
      const right = high >> BITS;
      if (left >= right || this.#rows[level + 1] === undefined) {
        return bits | unionOf(row, low, high);
      }
      bits |= unionOf(row, low, left << BITS) | unionOf(row, right << BITS, high);
      low = left;
      high = right;
    }

    return bits;
  }

  /** Builds the next row above this one. */
  #raise(level: number): void {
    const below = this.#rows[level] ?? [];
    const above: number[] = [];
    for (let from = 0; from < below.length; from += WIDTH) {
      above.push(unionOf(below, from, Math.min(below.length, from + WIDTH)));
    }
    this.#rows.push(above);
  }
}

function unionOf(row: readonly number[], from: number, to: number): number {
  let bits = 0;
  for (let index = from; index < to; index += 1) bits |= row[index] ?? 0;
  return bits;
}
