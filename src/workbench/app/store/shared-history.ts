/** The one history of a session, which the situation and all components read. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { sessionProblems } from "./problems.ts";
import type { Session } from "./session.ts";

const createHistory = (eventLog: EventLog, { busyTimes }: Session) =>
  new EventLogHistory(eventLog, busyTimes);

/** Returns the history of an event log. All callers share it, so each record is read only once. */
export function sharedHistory(session: Session, eventLog = session.fullEventLog): EventLogHistory {
  return session.attachments.forPart(eventLog).getOrCreate(createHistory, eventLog, session);
}

/**
 * Returns what the session knows besides its event log, such as problems and explanations. The
 * history merges these with the incidents that it detects itself.
 */
export function reportedIn(session: Session): EventLogHistory["reported"] {
  return {
    ...session,
    problems: sessionProblems(session),
    snapshots: session.findings?.detectors.snapshots.list,
  };
}

/** Returns the session's history up to the newest message, wherever the playhead is. */
export function sessionHistory(session: Session): EventLogHistory {
  const { fullEventLog, journal } = session;
  const history = sharedHistory(session);
  history.reported = reportedIn(session);
  return history.read(
    { cluster: journal.streamState.cluster, until: fullEventLog.next },
    session.liveTime(),
  );
}
