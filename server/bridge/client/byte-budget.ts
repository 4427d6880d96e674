/** Limits the bytes per second of one member: beyond it, short responses replace long ones. */

/** Unused bytes are kept for one second. */
export function createByteBudget(perSecond: number) {
  let left = perSecond;
  let at: number | undefined;
  let usedBefore = 0;
  return {
    /** `usedBytes`: the total at that time, in milliseconds. True while some budget is left. */
    isLeft(now: number, usedBytes: number) {
      const earned = ((now - (at ?? now)) / 1_000) * perSecond;
      left = Math.min(perSecond, left + earned) - (usedBytes - usedBefore);
      at = now;
      usedBefore = usedBytes;
      return left > 0;
    },
  };
}
