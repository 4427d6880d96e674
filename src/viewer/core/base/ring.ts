/**
 * Helpers for ring buffers. Their length is a power of two, so the item with the sequence number
 * `n` is stored at `n & (length - 1)`.
 */
interface RingArray {
  readonly length: number;
  [index: number]: number;
  set(from: ArrayLike<number>): void;
}

/** Copies the items `first` to `next - 1` into a ring buffer of another length. */
export function copyRing(from: RingArray, into: RingArray, first: number, next: number): void {
  // If neither ring wraps around, all items keep their places and can be copied at once.
  if (next <= from.length && into.length > next) {
    into.set(from);
  } else {
    for (let n = Math.max(first, next - into.length); n < next; n += 1) {
      into[n & (into.length - 1)] = from[n & (from.length - 1)] ?? 0;
    }
  }
}

/** The smallest power of two that has room for `capacity`; at least 1,024. */
export function ringLength(capacity: number): number {
  let length = 1_024;
  while (length < capacity) length *= 2;
  return length;
}
