/** Sets of small numbers as bits: one mutable set, and a compact list of very many sets. */

export class BitSet {
  words = new Int32Array(1);

  has(number: number): boolean {
    return ((this.words[number >>> 5] ?? 0) & (1 << (number & 31))) !== 0;
  }

  add(number: number): void {
    const index = number >>> 5;
    if (index >= this.words.length) this.#grow(index + 1);
    this.words[index] = (this.words[index] ?? 0) | (1 << (number & 31));
  }

  delete(number: number): void {
    const index = number >>> 5;
    const word = this.words[index];
    if (word !== undefined) this.words[index] = word & ~(1 << (number & 31));
  }

  clear(): void {
    this.words.fill(0);
  }

  /** In ascending order. */
  numbers(): number[] {
    const numbers: number[] = [];
    for (let index = 0; index < this.words.length; index++) {
      let word = this.words[index] ?? 0;
      while (word !== 0) {
        numbers.push(index * 32 + 31 - Math.clz32(word & -word));
        word &= word - 1;
      }
    }
    return numbers;
  }

  /** Replaces the contents with these bits. */
  take(words: Int32Array): void {
    if (words.length > this.words.length) this.#grow(words.length);
    this.words.fill(0);
    this.words.set(words);
  }

  #grow(length: number): void {
    const words = new Int32Array(length);
    words.set(this.words);
    this.words = words;
  }
}

/** A list of sets, each identified by its index. */
export class BitSets {
  #width = 4;
  #words = new Int32Array(4 * 1024);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  push({ words }: BitSet): void {
    if (words.length > this.#width) this.#lay(words.length + 2, this.#capacity());
    if (this.#length === this.#capacity()) this.#lay(this.#width, 2 * this.#length);
    this.#words.set(words, this.#length * this.#width);
    this.#length++;
  }

  read(index: number, into: BitSet): void {
    const from = index * this.#width;
    into.take(this.#words.subarray(from, from + this.#width));
  }

  /** Whether the set at `place` contains all of `set`. */
  isAmong({ words }: BitSet, index: number): boolean {
    const from = index * this.#width;
    for (let at = 0; at < words.length; at++) {
      const mine = at < this.#width ? (this.#words[from + at] ?? 0) : 0;
      if (((words[at] ?? 0) & ~mine) !== 0) return false;
    }
    return true;
  }

  /** Whether `set` contains all of the one at `place`. */
  holds({ words }: BitSet, index: number): boolean {
    const from = index * this.#width;
    for (let at = 0; at < this.#width; at++) {
      if (((this.#words[from + at] ?? 0) & ~(words[at] ?? 0)) !== 0) return false;
    }
    return true;
  }

  #capacity(): number {
    return this.#words.length / this.#width;
  }

  #lay(width: number, capacity: number): void {
    const words = new Int32Array(width * capacity);
    for (let index = 0; index < this.#length; index++) {
      const from = index * this.#width;
      words.set(this.#words.subarray(from, from + this.#width), index * width);
    }
    this.#width = width;
    this.#words = words;
  }
}
