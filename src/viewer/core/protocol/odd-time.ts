/** Recognises a `ts` that is not in milliseconds, an easy mistake in a new exporter. */
import type { DecodeError } from "./refusal.ts";

export const ODD_TIME: DecodeError = {
  reason: "wrong-shape",
  sentence: "The source's ts is no time in milliseconds, so it is ignored.",
  excerpt: "",
};

/**
 * Whether `ts` can be in milliseconds. It is false for Unix times of this century in seconds,
 * microseconds or nanoseconds. Smaller numbers pass, since they may be the milliseconds since a
 * program started.
 */
export function isPlausibleTime(ts: number): boolean {
  return ts < 1e9 || (ts > 5e9 && ts < 1e14);
}
