/** The election timers that a slide of the recorded lecture draws in place of the source's. */
import type { ShownTimers } from "#viewer/core/picture/overlays/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";

export const NO_RINGS: ShownTimers = {
  hasRings: false,
  isWaiting: () => false,
  timerAt: () => undefined,
  heartbeatAt: () => undefined,
};

export const ROOM_FOR_RINGS: ShownTimers = { ...NO_RINGS, hasRings: true };

/**
 * The timers of a race, as they run on. The source gives only the latest end that each may have, so
 * its rings would seem to refill after the race has shown the true ends. A member that has changed
 * its role or its term has another timer, which is not drawn.
 */
export function timersAfterRace({ race, at, cluster }: ReplayStep): ShownTimers {
  return {
    ...ROOM_FOR_RINGS,
    timerAt({ uuid, role, raft }) {
      const then = cluster.nodes.get(uuid);
      const known = race?.timers.get(uuid);
      const isSameTimer = then?.role === role && then.raft?.term === raft?.term;
      if (race === undefined || known === undefined || !isSameTimer) return undefined;
      return { reportedAt: at, timeoutMs: race.longestMs, endsAt: at + known.leftMs };
    },
  };
}
