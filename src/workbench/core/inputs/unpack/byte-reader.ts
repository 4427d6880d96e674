/**
 * Reads a stream of bytes in pieces of any length, and can look ahead. If the stream fails, the
 * error is thrown only after the bytes before it have been read.
 */
import { joinBytes } from "#viewer/core/base/index.ts";
import { TRUNCATED, InputError } from "../input-types.ts";

const NOTHING: Uint8Array = new Uint8Array();

export class ByteReader {
  readonly #parts: AsyncIterator<Uint8Array>;
  #next: Uint8Array = NOTHING;
  #isOver = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(bytes: AsyncIterable<Uint8Array>) {
    this.#parts = bytes[Symbol.asyncIterator]();
  }

  /** Returns at least the next `length` bytes without consuming them, or fewer at the end. */
  async peek(length: number): Promise<Uint8Array> {
    if (this.#next.length >= length || this.#isOver) return this.#next;
    const parts = [this.#next];
    for (let size = this.#next.length; size < length && !this.#isOver;) {
      const part = await this.#read();
      parts.push(part);
      size += part.length;
    }
    this.#next = joinBytes(parts);
    return this.#next;
  }

  /** Consumes the next piece, of at most `most` bytes. It is empty only at the end. */
  async read(most = Infinity): Promise<Uint8Array> {
    while (this.#next.length === 0 && !this.#isOver) this.#next = await this.#read();
    if (this.#next.length === 0 && this.#failure !== undefined) throw this.#failure.error;
    const piece = this.#next.subarray(0, most);
    this.#next = this.#next.subarray(piece.length);
    return piece;
  }

  /** Takes `length` bytes, or fewer at the end. */
  async take(length: number): Promise<Uint8Array> {
    const bytes = (await this.peek(length)).subarray(0, length);
    this.#next = this.#next.subarray(bytes.length);
    return bytes;
  }

  /** Skips zero bytes, and returns how many there were. */
  async skipZeros(): Promise<number> {
    for (let count = 0; ;) {
      const next = await this.peek(1);
      let zeros = 0;
      while (zeros < next.length && next[zeros] === 0) zeros += 1;
      await this.read(zeros);
      count += zeros;
      if (zeros < next.length || next.length === 0) return count;
    }
  }

  /** All bytes, in pieces. */
  async *pieces(): AsyncGenerator<Uint8Array> {
    for (let piece = await this.read(); piece.length > 0; piece = await this.read()) yield piece;
  }

  /**
   * Yields the next `length` bytes in pieces. If there are fewer, it throws that `file` is cut off.
   */
  async *exactly(length: number, file: string): AsyncGenerator<Uint8Array, void> {
    for (let left = length; left > 0;) {
      const piece = await this.read(left);
      if (piece.length === 0) this.failCutOff(file);
      left -= piece.length;
      yield piece;
    }
  }

  /** Call this if the bytes end too early. Throws the stream's own error, or else “cut off”. */
  failCutOff(file: string): never {
    if (this.#failure !== undefined) throw this.#failure.error;
    throw new InputError(file, TRUNCATED, "cut-off");
  }

  async close(): Promise<void> {
    this.#isOver = true;
    this.#failure = undefined;
    this.#next = NOTHING;
    await this.#parts.return?.();
  }

  async #read(): Promise<Uint8Array> {
    try {
      const next = await this.#parts.next();
      if (next.done !== true) return next.value;
    } catch (error) {
      this.#failure = { error };
    }
    this.#isOver = true;
    return NOTHING;
  }
}
