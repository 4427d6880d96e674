/** Limits the requests to a member: one at a time, for a limited time, within a byte budget. */
import { type Result, copyString } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import { NO_ANSWER, type RequestFailure } from "./failure.ts";

/** A member counts as silent while its response is taking longer than this. */
export const SILENT_AFTER_MS = 750;

export function createSingleRequest(clock: ProcessClock) {
  let since: number | undefined;
  let failure: RequestFailure | undefined;

  return {
    /** Sends the request, or returns undefined if the previous one is still pending. */
    tryStart(ask: () => Promise<Result<void, RequestFailure>>) {
      if (since !== undefined) return undefined;
      since = clock.now();
      return ask().then((answered) => {
        since = undefined;
        failure = answered.ok
          ? undefined
          : { ...answered.error, text: copyString(answered.error.text) };
      });
    },
    /** Why the member does not answer. Undefined if it answers, or has not been asked yet. */
    failure() {
      const isLate = since !== undefined && clock.now() - since >= SILENT_AFTER_MS;
      return failure ?? (isLate ? NO_ANSWER : undefined);
    },
  };
}

/** How long to wait for a server, if that is less than the request's own timeout. */
export interface Timeout {
  readonly clock: ProcessClock;
  /** If this is absent, the request's own timeout applies. */
  readonly timeoutMs?: number | undefined;
}

/** Waits for `work`, or returns undefined if it takes too long. The work is not cancelled. */
export async function inTime<T>(
  work: Promise<T>,
  { clock, timeoutMs }: Timeout,
): Promise<T | undefined> {
  if (timeoutMs === undefined) return work;
  let cancel = (): void => {};
  const late = new Promise<undefined>((resolve) => {
    cancel = clock.after(timeoutMs, () => resolve(undefined));
  });
  return Promise.race([work, late]).finally(cancel);
}

/** A budget of bytes per second for one member. At most one second's worth can be saved up. */
export function createByteBudget(perSecond: number) {
  let left = perSecond;
  let at: number | undefined;
  let usedBefore = 0;

  return {
    /**
     * Whether any budget is left at `now`, in milliseconds. `usedBytes` is the total used so far.
     */
    isLeft(now: number, usedBytes: number) {
      const earned = ((now - (at ?? now)) / 1_000) * perSecond;
      left = Math.min(perSecond, left + earned) - (usedBytes - usedBefore);
      at = now;
      usedBefore = usedBytes;
      return left > 0;
    },
  };
}
