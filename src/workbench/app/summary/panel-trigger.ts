/** Decides when a problem is reason enough to open the side panel without being asked. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { AppState } from "../store/index.ts";
import { isDemo } from "../store/session-title.ts";
import { hasTroubleLasted } from "./recent-past.ts";

const PERSISTENT_MS = 10_000;

/**
 * Whether a live problem has lasted long enough to open the panel automatically. A demo's problems
 * don't count, because they are caused on purpose.
 */
export function hasPersistentProblem(state: AppState, now: Instant): boolean {
  const { session, time, slowMotion, cluster } = state;
  if (session?.name.type !== "live" || time !== undefined || slowMotion !== undefined) return false;
  if (cluster.nodes.size === 0 || isDemo(state)) return false;

  // Silence counts only while the socket is open. After a disconnect, an idle exporter's last
  // message may be much older than the disconnect itself.
  const isSilent = state.greyed && state.status?.type === "open";
  if (isSilent && now - (state.lastMessageAt ?? now) >= PERSISTENT_MS) return true;

  return hasTroubleLasted(session, PERSISTENT_MS, now);
}
