/** Decides how long an arrow may be silent before it fades. */

/** A regular arrow fades after this many of its intervals. */
const MISSED = 2.5;
/** No arrow fades sooner, so that a hiccup doesn't make it flicker. */
export const SHORTEST_MS = 1_500;
/** Traffic is regular if `nearly` its longest interval has come `times` times, and fills most of the time. */
const REGULAR = { times: 3, nearly: 0.8 };

/** Whether traffic is so dense that it needn't be regular for its end to show. */
export function isDense(longestIntervalMs: number): boolean {
  return MISSED * longestIntervalMs <= SHORTEST_MS;
}

/**
 * Returns how long a silence must last to be unusual after these intervals between messages. With a
 * heartbeat each second that is 2.5 s, whatever other messages come between them. Irregular traffic
 * may just be pausing, so it gets Infinity.
 */
export function findTimeoutMs(intervalsMs: readonly number[]): number {
  if (intervalsMs.length < REGULAR.times) return Infinity;

  let longestMs = 0;
  for (const ms of intervalsMs) longestMs = Math.max(longestMs, ms);
  if (isDense(longestMs)) return SHORTEST_MS;

  const usual = intervalsMs.filter((ms) => ms >= longestMs * REGULAR.nearly);
  const isRegular = usual.length >= REGULAR.times && 2 * sum(usual) > sum(intervalsMs);
  return isRegular ? MISSED * longestMs : Infinity;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
