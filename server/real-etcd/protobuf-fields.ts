/**
 * Picks single fields out of protobuf messages with the `Reader` of protobufjs, which throws at
 * invalid bytes. Other fields are skipped undecoded, because this runs for all of etcd's traffic.
 */
import protobuf, { type Reader } from "protobufjs/minimal.js";

export const NO_BYTES: Buffer = Buffer.alloc(0);

/** The tag of a numeric field. A tag is the field's number, followed by three bits for its type. */
export const numberTag = (field: number): number => field << 3;
/** The tag of a field that holds bytes, a string or a nested message. */
export const bytesTag = (field: number): number => (field << 3) | 2;

export function readerOf(bytes: Buffer): Reader {
  return new protobuf.BufferReader(bytes);
}

/** Reads a term, an index or an enum. It rounds above 2^53, so it must not be used for ids. */
export function readNumber(reader: Reader): number {
  const { low, high } = reader.uint64();
  return high === 0 ? low >>> 0 : (high >>> 0) * 2 ** 32 + (low >>> 0);
}

/** Reads a field's bytes as a view of the reader's buffer, without copying them. */
export function readBytes(reader: Reader): Buffer {
  return reader.bytes() as Buffer;
}

export function skipField(reader: Reader, tag: number): void {
  reader.skipType(tag & 7, 0, tag >>> 3);
}

/** Moves to the value of the next field with this tag. False if there is none. */
export function seekField(reader: Reader, wanted: number): boolean {
  while (reader.pos < reader.len) {
    const tag = reader.tag();
    if (tag === wanted) return true;
    skipField(reader, tag);
  }
  return false;
}

/** The content of the first field with this tag; empty if there is none. */
export function bytesIn(message: Buffer, tag: number): Buffer {
  const reader = readerOf(message);
  return seekField(reader, tag) ? readBytes(reader) : NO_BYTES;
}

/** The value of the first field with this tag; 0 if there is none. */
export function numberIn(message: Buffer, tag: number): number {
  const reader = readerOf(message);
  return seekField(reader, tag) ? readNumber(reader) : 0;
}
