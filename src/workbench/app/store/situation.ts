/**
 * Gathers what the page knows of an instant, and asks the core for the situation.
 *
 * For example, the connection was lost at 40 s, and it is now 55 s. The situation is that of the
 * last message, so an outage doesn't grow while we can't see it. Doubts and partitions are added
 * only while messages confirm the state.
 */
import { type Instant, duration } from "#viewer/core/base/index.ts";
import { outageClockAt } from "#workbench/core/history/explain/index.ts";
import { silenceLimits } from "#workbench/core/stream/failure-detector/index.ts";
import {
  type OutageClock,
  type Situation,
  type TimedOutage,
  assessSituation,
} from "#workbench/core/stream/analysis/index.ts";
import { type Cluster, lastKnownCluster } from "#viewer/core/cluster/index.ts";
import type { ReportedProblem } from "#viewer/core/protocol/index.ts";
import type { AppState } from "./app-store.ts";
import { confirmedTime, lastConfirmation, timedUntil } from "./confirmation.ts";
import { isPictureStale } from "./connection-phase.ts";
import { lastingProblems, newestProblems } from "./healed-cut.ts";
import { instantFormat } from "./instant-format.ts";
import { ongoingDoubt } from "./problems.ts";
import { type Session, problemsTime } from "./session.ts";
import { sessionHistory } from "./shared-history.ts";
import { partitionInView } from "./partition-in-view.ts";

/** The situation at `now`, or the last known one if no message confirms it any more. */
export function situationInView(state: AppState, now: Instant): Situation {
  const { session, usualInterval } = state;
  const ongoing = lastingProblems(state, now);
  const cluster = withGroupsStatus(state, ongoing, now);
  // The outage may have ended in a stall, so that time doesn't make it worse.
  const grace = duration(silenceLimits(usualInterval).quiet + now - timedUntil(session, now));

  const lastConfirmedAt = lastConfirmation(state, now);
  const readClock = createClockReader(session, lastConfirmedAt ?? now);
  const watched = { from: state.openedAt, until: lastConfirmedAt ?? now };
  if (lastConfirmedAt !== undefined) {
    const known = isPictureStale(state, now) ? lastKnownCluster(cluster) : cluster;
    return assessSituation(known, { at: lastConfirmedAt, grace, ongoing, watched, readClock });
  }

  // Heartbeats don't wait for the drawn moment, so the picture may show what has settled its doubt.
  const doubt = ongoingDoubt(session, problemsTime(state, now), state.drawn?.until);
  const partition = partitionInView({ ...state, slowMotion: undefined });
  return assessSituation(cluster, {
    at: now,
    grace,
    ongoing,
    doubt,
    partition,
    watched,
    readClock,
  });
}

/** The cluster, with the verdict on all Raft groups at `now` if the open logs have many of them. */
function withGroupsStatus(
  state: AppState,
  problems: readonly ReportedProblem[],
  now: Instant,
): Cluster {
  const { session, cluster } = state;
  const status = session?.logs?.overview?.statusAt(
    { cluster, problems, formatInstant: instantFormat(state) },
    now,
  );

  const { origin } = cluster;
  return status && origin ? { ...cluster, origin: { ...origin, status } } : cluster;
}

/** The newest situation that messages confirm, wherever the playhead is. */
export function newestSituation(session: Session): Situation {
  const { cluster, pace, openedAt } = session.journal.streamState;
  const at = confirmedTime(session);
  return assessSituation(cluster, {
    at,
    grace: silenceLimits(pace.usualInterval).quiet,
    ongoing: newestProblems(session, cluster, at),
    doubt: ongoingDoubt(session, at),
    watched: { from: openedAt, until: at },
    readClock: createClockReader(session, at),
  });
}

/** Returns a function that looks up when an outage began, so that only an outage reads the history. */
function createClockReader(
  session: Session | undefined,
  at: Instant,
): (type: TimedOutage) => OutageClock | undefined {
  return (type) => session && outageClockAt(sessionHistory(session).incidents, type, at);
}
