/**
 * Stores numbers in as few bytes as they need: one for a small count or a small difference.
 *
 * Counts are varints, as in protobuf. Differences are zigzag-coded: 0, -1 and 1 become 1, 2 and 3.
 * The code 0 announces a whole 8-byte float.
 */

/**
 * The largest difference that is stored as such. Beyond it, the whole number is stored in 8 bytes.
 */
const DIFFERENCE_LIMIT = 2 ** 50;
export const FLOAT_BYTES = 8;
const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

export class NumberLog {
  bytes = new Uint8Array(64);
  length = 0;

  /** Appends a whole number from 0 to below 2 ** 53, with seven bits in each byte. */
  writeCount(count: number): void {
    this.#reserve(FLOAT_BYTES);
    let rest = count;
    while (rest >= 0x80) {
      this.bytes[this.length] = (rest % 0x80) + 0x80;
      this.length += 1;
      rest = Math.floor(rest / 0x80);
    }
    this.bytes[this.length] = rest;
    this.length += 1;
  }

  /**
   * Appends any number, as its difference from `last` if possible. The reader must pass the same
   * `last`.
   */
  writeNumber(value: number, last: number): void {
    const difference = value - last;
    const isExact = Number.isInteger(difference) && Object.is(last + difference, value);
    if (isExact && Math.abs(difference) < DIFFERENCE_LIMIT) {
      this.writeCount(difference < 0 ? -2 * difference : 2 * difference + 1);
      return;
    }

    this.writeCount(0);
    this.#reserve(FLOAT_BYTES);
    float[0] = value;
    this.bytes.set(floatBytes, this.length);
    this.length += FLOAT_BYTES;
  }

  /** Frees what is reserved for more numbers. */
  trim(): void {
    this.bytes = this.bytes.slice(0, this.length);
  }

  #reserve(length: number): void {
    if (this.length + length <= this.bytes.length) return;
    const bytes = new Uint8Array(this.bytes.length * 2);
    bytes.set(this.bytes);
    this.bytes = bytes;
  }
}
