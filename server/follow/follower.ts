/** The interface between code that follows logs and code that consumes their lines. */
import type { Result } from "../../src/core/base/index.ts";

/** One log: a file with all its rotations, or a container with all its restarts. */
export interface FollowedLog {
  /** Whole lines, each ending in `\n`, in the order in which they were written, and each once. */
  add(lines: string): void;
}

export interface LogSink {
  /**
   * Called once for each log, when it is found. `name` is `PATH`, `HOST:PATH` or `POD/CONTAINER`.
   * `place` is the host or pod that it is fetched from; absent for a file on this machine.
   */
  open(name: string, place?: string): FollowedLog;
  /** No lines can come from this host or pod, which says nothing about its member. */
  lose(place: string, reason: string): void;
  /** Lines can come again, and those written meanwhile have been added. */
  regain(place: string): void;
}

/**
 * Follows until `stop`. Resolves once all that was already written has been added, or its place
 * has been reported lost. Fails, in one sentence, only if nothing can ever be followed.
 */
export type Follower = (sink: LogSink, stop: AbortSignal) => Promise<Result<void, string>>;
