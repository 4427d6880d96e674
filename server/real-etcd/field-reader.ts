/**
 * Walks through the fields of one protobuf message. It runs for every message between the members,
 * so it builds no objects, and leaves a field's bytes alone until somebody asks for them.
 */

const VARINT = 0;
const FIXED_64 = 1;
const BYTES = 2;
const FIXED_32 = 5;
const LONGEST_VARINT = 10;

/** Throws at bytes that are no protobuf. */
export class FieldReader {
  /** The number of the current field. */
  field = 0;
  /** Its value if it is a number. An id of 64 bits is rounded. */
  value = 0;
  readonly #buffer: Buffer;
  #start = 0;
  #at = 0;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }

  /** Moves to the next field. False at the end of the message. */
  next(): boolean {
    if (this.#at === this.#buffer.length) return false;
    const tag = this.#varint();
    const type = tag % 8;
    this.field = (tag - type) / 8;
    if (this.field === 0) throw new RangeError("a field has no number");
    this.value = type === VARINT ? this.#varint() : 0;
    const length = this.#lengthOf(type);
    this.#start = this.#at;
    this.#at += length;
    if (this.#at > this.#buffer.length) throw new RangeError("a field is cut off");
    return true;
  }

  /** The content of the current field, if it is a text or a message. It is not copied. */
  bytes(): Buffer {
    return this.#buffer.subarray(this.#start, this.#at);
  }

  #lengthOf(type: number): number {
    if (type === VARINT) return 0;
    if (type === BYTES) return this.#varint();
    if (type === FIXED_64) return 8;
    if (type === FIXED_32) return 4;
    throw new RangeError("a field has an unknown type");
  }

  #varint(): number {
    let value = 0;
    let weight = 1;
    for (let count = 0; count < LONGEST_VARINT; count += 1) {
      const byte = this.#buffer[this.#at];
      if (byte === undefined) break;
      this.#at += 1;
      value += (byte & 0x7f) * weight;
      if (byte < 0x80) return value;
      weight *= 0x80;
    }
    throw new RangeError("a number has no end");
  }
}

export const NO_BYTES: Buffer = Buffer.alloc(0);

/** The content of the first field with that number; empty if there is none. */
export function bytesIn(message: Buffer, field: number): Buffer {
  const reader = new FieldReader(message);
  while (reader.next()) if (reader.field === field) return reader.bytes();
  return NO_BYTES;
}

/** The value of the first field with that number; 0 if there is none. */
export function numberIn(message: Buffer, field: number): number {
  const reader = new FieldReader(message);
  while (reader.next()) if (reader.field === field) return reader.value;
  return 0;
}
