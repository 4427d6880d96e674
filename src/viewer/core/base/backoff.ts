/**
 * Computes how long to wait before the next attempt to connect: exponential back-off with full
 * jitter, so that viewers (and relays) that lost the same exporter don't return at once. See
 * https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/
 */
import { type Duration, duration } from "./instant.ts";

/** The shortest delay. Full jitter has none, but delays near zero would hammer the exporter. */
export const MIN_DELAY_MS = 250;
export const MAX_DELAY_MS = 15_000;
/** The delay doubles at most this often. It reaches `MAX_DELAY_MS` long before that. */
const MAX_DOUBLINGS = 10;

/**
 * Returns the delay after `failures` failed attempts in a row, counted from 1. `chance` is a random
 * number in [0, 1).
 */
export function backoffDelay(failures: number, chance: number): Duration {
  const doublings = Math.min(MAX_DOUBLINGS, Math.max(0, failures));
  const ceiling = Math.min(MAX_DELAY_MS, MIN_DELAY_MS * 2 ** doublings);
  return duration(MIN_DELAY_MS + chance * (ceiling - MIN_DELAY_MS));
}
