/** Allows one request at a time to a member, and knows why the last one failed. */
import { type Result, copyString } from "../../../src/core/base/index.ts";
import { NO_ANSWER, type RequestFailure } from "./failure.ts";
import type { Clock } from "../../shared/clock.ts";

/** A member whose response takes longer counts as silent until it comes. */
export const SILENT_AFTER_MS = 750;

export function createSingleRequest(clock: Clock) {
  let since: number | undefined;
  let failure: RequestFailure | undefined;
  return {
    /** Sends the request; undefined while the previous one is still pending. */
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
    /** Why the member does not answer; undefined while it does, and at first. */
    failure() {
      const isLate = since !== undefined && clock.now() - since >= SILENT_AFTER_MS;
      return failure ?? (isLate ? NO_ANSWER : undefined);
    },
  };
}
