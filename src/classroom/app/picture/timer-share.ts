/** Says how full the ring of an election timer is drawn. */
import { clamp } from "#viewer/core/base/index.ts";

interface Timer {
  readonly startedAt: number;
  readonly expiresAt: number;
}

const STEPS_PER_HEARTBEAT = 3;
/** The longest that a ring stands still, in real time. */
const LONGEST_STEP_MS = 350;

/**
 * Each change of a ring costs the browser a frame. So until a heartbeat is overdue, all rings move
 * together in a few steps. At a `speed` of 0, the share is exact.
 */
export function drawnShareOf(
  { startedAt, expiresAt }: Timer,
  at: number,
  heartbeatMs: number,
  speed: number,
): number {
  const stepMs = Math.min(heartbeatMs / STEPS_PER_HEARTBEAT, LONGEST_STEP_MS * speed);
  const isEarly = at - startedAt < heartbeatMs + stepMs && expiresAt - at > 2 * stepMs;
  const drawnAt = isEarly && stepMs > 0 ? at - (at % stepMs) : at;
  return clamp((expiresAt - drawnAt) / (expiresAt - startedAt), 0, 1);
}
