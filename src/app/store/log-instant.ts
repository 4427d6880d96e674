/** Keeps a write's effect from being shown before its cause. */
import { type Instant, instant } from "../../core/base/index.ts";
import { DEFAULT_FLIGHT_MS } from "../../core/picture/arrows/index.ts";
import type { AppState } from "./app-store.ts";
import { replicatedLogOf } from "./replicated-log.ts";

/**
 * The instant whose logs are shown and told at `at`. A write takes milliseconds, but the graph lets
 * its request fly for longer. Until that has landed, a running picture keeps the logs as they were.
 */
export function logInstant({ session, time }: AppState, at: Instant): Instant {
  const isRunning = session !== undefined && (time?.playing ?? true);
  const sentAt = isRunning ? replicatedLogOf(session).lastOpeningRequest(at) : undefined;
  return sentAt !== undefined && at - sentAt < DEFAULT_FLIGHT_MS ? instant(sentAt - 1) : at;
}
