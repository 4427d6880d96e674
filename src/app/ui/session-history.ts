/** The history of the open source, and the ways from it to an instant. */
import { type Instant, START, instant, memoizeWeak } from "../../core/base/index.ts";
import { EventLogHistory } from "../../core/history/fold/index.ts";
import {
  type Incident,
  type IncidentGroup,
  type NameOfUuid,
  kindOf,
  worstProblem,
} from "../../core/history/incidents/index.ts";
import { type EventLog, instantOfRecord } from "../../core/stream/event-log/index.ts";
import type { Cluster } from "../../core/stream/cluster/index.ts";
import { type StreamFindings, streamProblems } from "../../core/history/findings/index.ts";
import type { Problem } from "../../core/stream/protocol/index.ts";
import { shortLabel } from "./controls/index.ts";
import {
  type Actions,
  type AppState,
  type Session,
  lastingProblems,
  sessionProblems,
  sessionSetup,
} from "../store/index.ts";

/** An incident is shown from so long before its beginning to so long after its end. */
const AROUND_MS = 2_000;

const createHistory = (eventLog: EventLog) => new EventLogHistory(eventLog);

/** The history that all readers of an event log share, so that each record is folded only once. */
export function sharedHistory(session: Session, eventLog = session.fullEventLog): EventLogHistory {
  return session.attachments.forPart(eventLog).getOrCreate(createHistory, eventLog);
}

/** What a history adds to the incidents that it finds itself. */
export function reportedIn(session: Session): EventLogHistory["reported"] {
  return { ...session, problems: sessionProblems(session) };
}

/** All that happened up to now, wherever the playhead is. */
export function sessionHistory(session: Session): EventLogHistory {
  const { fullEventLog, journal } = session;
  const history = sharedHistory(session);
  history.reported = reportedIn(session);
  return history.read(
    { cluster: journal.observer.cluster, until: fullEventLog.next },
    session.liveTime(),
  );
}

/** The problems at the instant in view as `status` lists them, with members that are plainly down. */
export function listedProblems(state: AppState, at: Instant): readonly Problem[] {
  const { session } = state;
  if (session?.findings?.isLeftToSource !== false || session.name.type === "simulation")
    return lastingProblems(state, at);
  const history = sessionHistory(session);
  const all = problemsOfHistory(history.incidents, history, session, session.findings);
  const last = Math.min(at, state.lastMessageAt ?? at);
  return all.filter(({ from, until = Infinity }) => from <= at && last < until);
}

const problemsOfHistory = memoizeWeak(
  (all: readonly Incident[], history: EventLogHistory, session: Session, found: StreamFindings) => {
    const { tracks, leaderships } = history;
    // What the end of a stream cuts off still lasted at its last message.
    const incidents = all.map((each) =>
      each.cutOff ? { ...each, end: instant((each.end ?? 0) + 1) } : each,
    );
    const { cluster } = session.journal.observer;
    return streamProblems(
      found,
      { incidents, tracks, leaderships },
      cluster,
      sessionSetup(session),
    );
  },
);

/** Short names. Only the history still has the name of a member that was removed. */
export function memberNames(session: Session, cluster: Cluster): NameOfUuid {
  const { tracks } = sessionHistory(session);
  return (uuid) =>
    (!cluster.nodes.get(uuid)?.isDescribed && tracks.nodes.get(uuid)?.name) ||
    shortLabel(cluster, uuid);
}

/** The newest incident of that type that lasts at that instant; of problems, the worst. */
export function incidentAt(
  session: Session,
  wanted: Incident["type"],
  at: Instant,
): Incident | undefined {
  const lasting = sessionHistory(session).incidents.filter(
    ({ type, begin, end }) => type === wanted && begin <= at && (end === undefined || at <= end),
  );
  return worstProblem(lasting) ?? lasting.at(-1);
}

/** A cut or a crash explains it. Nothing excuses two leaders in one term. */
export function mayBeCausedByTest(incident: Incident): boolean {
  if (incident.type === "two-leaders") return incident.inDifferentTerms === true;
  return incident.type === "flapping" || ["outage", "risk"].includes(kindOf(incident).severity);
}

/** From a little before the incident to a little after it, as far as there is anything. */
export function timeRangeAround(
  session: Session,
  { begin, end, incidents: [first] = [] }: Pick<IncidentGroup, "begin"> & Partial<IncidentGroup>,
): { readonly from: Instant; readonly to: Instant } {
  const newest = session.liveTime();
  // A change of leader is dated to the end of its election.
  const stoodAt = first?.type === "leader-change" ? first.candidacies[0]?.at : undefined;
  const from = instant(Math.max(firstMessageAt(session), (stoodAt ?? begin) - AROUND_MS));
  return { from, to: instant(Math.min(newest, (end ?? newest) + AROUND_MS)) };
}

/** Shows how an incident began: a little before its cause, paused, with its card open. */
export function jumpToStart(actions: Actions, begin: Instant, session?: Session): void {
  actions.openIncident(begin);
  const from = session === undefined ? begin - AROUND_MS : timeRangeAround(session, { begin }).from;
  void actions.seek(instant(Math.max(START, from)));
}

/** The instant of the oldest record that says something of the cluster. */
function firstMessageAt({ fullEventLog }: Session): Instant {
  let { first } = fullEventLog;
  while (fullEventLog.noteAt(first)?.type === "connection") first += 1;
  return instantOfRecord(fullEventLog, first);
}
