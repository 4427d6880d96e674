/**
 * Estimates a clock offset without votes: from shared events, time zones, logged drift and order.
 */
import { ZONE_LIMIT_MS, nearestZone } from "../../read/log-time.ts";
import type { ClockSign } from "./clock-signs.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, SAME_EVENT_MS } from "../../read/times.ts";

export interface MemberClock {
  /** How far it was ahead of the first member's clock, in milliseconds. */
  readonly offsetMs: number;
  /** The maximum error of the offset; undefined if the logs don't show it. */
  readonly errorMs?: number;
}

/** Evidence of a clock's offset from one that is already known. */
export interface OffsetSign extends Pick<ClockSign, "at" | "precisionMs" | "mayBeLocal"> {
  readonly type: "together" | "deposed" | "drift" | "at-least" | "at-most";
  readonly offsets: readonly number[];
}

const SIGNS_COMPARED = 50;
const HOUR_MS = 3_600_000;

/** Undefined if the signs tell nothing. */
export function estimateClock(signs: readonly OffsetSign[]): MemberClock | undefined {
  const errorMs =
    SAME_EVENT_MS + (signs.some(({ precisionMs }) => precisionMs >= 1_000) ? 1_000 : 0);
  const offsetsOf = (type: OffsetSign["type"]): readonly number[] =>
    signs.flatMap((sign) => (sign.type === type ? sign.offsets : [])).toSorted((a, b) => a - b);
  const low = offsetsOf("at-least").at(-1) ?? -Infinity;
  const high = offsetsOf("at-most")[0] ?? Infinity;
  const isPossible = (ms: number): boolean => ms >= low - errorMs && ms <= high + errorMs;
  const together = signs.filter(({ type, offsets: [ms = 0] }) => {
    // An election takes seconds, which says nothing against a clock that may be right.
    const isDelay = isPossible(0) && Math.abs(ms) > errorMs && Math.abs(ms) <= NOTICE_MS;
    return type === "together" || (type === "deposed" && !isDelay);
  });
  if (!isPossible(0) && Math.abs(high - low) <= 2 * errorMs)
    return { offsetMs: (low + high) / 2, errorMs };
  // If the clock can't be right, fewer signs must agree.
  const agreed = agreedOffsets(together, errorMs, isPossible(0) ? 1 / 2 : 1 / 5).find(isPossible);
  if (agreed !== undefined) return { offsetMs: agreed, errorMs };
  const drifts = offsetsOf("drift").filter(isPossible);
  const drift = drifts[drifts.length >> 1];
  if (drift !== undefined) return { offsetMs: drift, errorMs: CLOCK_ERROR_MS };
  if (isPossible(0) || low > high) return undefined;
  // Use the smallest offset that puts the events into a possible order.
  const least = low > 0 ? low + errorMs : high - errorMs;
  if (Math.abs(least) > ZONE_LIMIT_MS) return undefined;
  const hours = Math.sign(least) * Math.ceil(Math.abs(least) / HOUR_MS) * HOUR_MS;
  const isZone = signs.some(({ mayBeLocal }) => mayBeLocal) && Math.abs(least) > HOUR_MS / 2;
  return { offsetMs: isZone && isPossible(hours) ? hours : least };
}

/** Most likely first. One event confirms a correct clock or a time zone; other offsets need two. */
function agreedOffsets(
  signs: readonly OffsetSign[],
  errorMs: number,
  share: number,
): readonly number[] {
  const fitting = (among: readonly OffsetSign[], ms: number): readonly OffsetSign[] =>
    among.filter(({ offsets }) => offsets.some((each) => Math.abs(each - ms) <= errorMs));
  const some = signs.slice(0, SIGNS_COMPARED);
  const others = some.flatMap(({ offsets, mayBeLocal }) =>
    offsets.flatMap((ms) => {
      const isZone = mayBeLocal && Math.abs(nearestZone(ms) - ms) <= errorMs;
      const times = fitting(some, ms).map(({ at }) => at);
      const count = times.length;
      // A member that was frozen logs everything it missed at once, all equally late.
      const isRepeated = Math.max(...times) - Math.min(...times) > NOTICE_MS;
      const isAgreed = (isZone || isRepeated) && count >= share * some.length;
      return isAgreed ? [{ ms: isZone ? nearestZone(ms) : ms, count }] : [];
    }),
  );
  const best = others.toSorted((a, b) => b.count - a.count).map(({ ms }) => ms);
  return fitting(signs, 0).length > 0 ? [0, ...best] : best;
}
