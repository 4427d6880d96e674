/** What all followers of logs share: their interface, and their pauses between attempts. */
import { type Result, backoffDelay } from "#viewer/core/base/index.ts";
import { setTimeout as sleep } from "node:timers/promises";

/** One log: a file with all its rotations, or a container with all its restarts. */
export interface FollowedLog {
  /** Adds whole lines, each ending in `\n`. Every line comes once, in the order of writing. */
  add(lines: string): void;
}

export interface LogSink {
  /**
   * Called once for each log, when it is found. `name` is `PATH`, `HOST:PATH` or `POD/CONTAINER`.
   * `place` is the host or pod that it is fetched from; absent for a file on this machine.
   */
  open(name: string, place?: string): FollowedLog;
  /** Reports that a host's or pod's logs can't be fetched. Its member may still be running. */
  lose(place: string, reason: string): void;
  /** Reports that the logs can be fetched again, and that the missed lines have been added. */
  regain(place: string): void;
}

/**
 * Follows logs until `stop`. Resolves once the existing lines have been added, or their host or pod
 * has been reported lost. Fails, with one sentence, only if nothing can ever be followed.
 */
export type Follower = (sink: LogSink, stop: AbortSignal) => Promise<Result<void, string>>;

/**
 * The longest pause between retries. It is short, so that we read again soon after a host is back.
 */
const RETRY_LIMIT_MS = 5_000;

/** Waits for the given time. Returns false if `stop` ended the wait. */
export function pause(milliseconds: number, stop: AbortSignal): Promise<boolean> {
  return sleep(milliseconds, true, { signal: stop }).catch(() => false);
}

export function pauseAfterFailures(failures: number, stop: AbortSignal): Promise<boolean> {
  return pause(Math.min(RETRY_LIMIT_MS, backoffDelay(failures, Math.random())), stop);
}
