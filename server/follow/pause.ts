/** Waits between two attempts or polls. */
import { setTimeout as sleep } from "node:timers/promises";
import { backoffDelay } from "../../src/core/base/index.ts";

/** During an outage, every second in which a host is back and we are not is a second missed. */
const RETRY_LIMIT_MS = 5_000;

/** False if it was stopped. */
export function pause(milliseconds: number, stop: AbortSignal): Promise<boolean> {
  return sleep(milliseconds, true, { signal: stop }).catch(() => false);
}

export function pauseAfterFailures(failures: number, stop: AbortSignal): Promise<boolean> {
  return pause(Math.min(RETRY_LIMIT_MS, backoffDelay(failures, Math.random())), stop);
}
