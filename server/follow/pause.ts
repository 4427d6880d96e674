/** Waits between two attempts or polls. */
import { setTimeout as sleep } from "node:timers/promises";
import { backoffDelay } from "../../src/core/base/index.ts";

/** Kept short: during an outage, we should be reading again as soon as a host is back. */
const RETRY_LIMIT_MS = 5_000;

/** False if it was stopped. */
export function pause(milliseconds: number, stop: AbortSignal): Promise<boolean> {
  return sleep(milliseconds, true, { signal: stop }).catch(() => false);
}

export function pauseAfterFailures(failures: number, stop: AbortSignal): Promise<boolean> {
  return pause(Math.min(RETRY_LIMIT_MS, backoffDelay(failures, Math.random())), stop);
}
