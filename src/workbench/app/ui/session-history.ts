/** Gives components the history of the current session, and moves the playhead to incidents. */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import type { Episode } from "#workbench/core/history/explain/index.ts";
import {
  type Incident,
  type NameOfUuid,
  kindOf,
  worstProblem,
} from "#workbench/core/history/detect/incidents/index.ts";
import { instantOfRecord } from "#viewer/core/event-log/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { shortLabel } from "./controls/index.ts";
import { type Actions, type Session, sessionHistory } from "../store/index.ts";

/** How much time to show before an incident's beginning and after its end. */
const AROUND_MS = 2_000;

/**
 * Returns a function that gives a member's short name. For a member that was removed, it takes the
 * name from the history, since the cluster no longer has it.
 */
export function memberNames(session: Session, cluster: Cluster): NameOfUuid {
  const { tracks } = sessionHistory(session);
  return (uuid) =>
    (!cluster.nodes.get(uuid)?.isDescribed && tracks.nodes.get(uuid)?.name) ||
    shortLabel(cluster, uuid);
}

/** Returns the newest incident of a type that is ongoing at `at`; for problems, the worst one. */
export function incidentAt(
  session: Session,
  wanted: Incident["type"],
  at: Instant,
): Incident | undefined {
  const ongoing = sessionHistory(session).incidents.filter(
    ({ type, begin, end }) => type === wanted && begin <= at && (end === undefined || at <= end),
  );
  return worstProblem(ongoing) ?? ongoing.at(-1);
}

/**
 * Whether a test that cuts the network or crashes nodes could have caused this incident. Two
 * leaders in the same term never qualify: they break Raft, whatever the test did.
 */
export function mayBeCausedByTest(incident: Incident): boolean {
  if (incident.type === "two-leaders") return incident.inDifferentTerms === true;
  return incident.type === "flapping" || ["outage", "risk"].includes(kindOf(incident).severity);
}

/** Returns the time range of a group of incidents plus a margin, within the session's bounds. */
export function timeRangeAround(
  session: Session,
  { begin, end, incidents: [first] = [] }: Pick<Episode, "begin"> & Partial<Episode>,
): { readonly from: Instant; readonly to: Instant } {
  const newest = session.liveTime();
  // A change of leader is dated to the end of its election, so start at the first candidacy.
  const stoodAt = first?.type === "leader-change" ? first.candidacies[0]?.at : undefined;
  const from = instant(Math.max(firstMessageAt(session), (stoodAt ?? begin) - AROUND_MS));
  return { from, to: instant(Math.min(newest, (end ?? newest) + AROUND_MS)) };
}

/** Opens an incident's card, and pauses the playhead a little before the incident began. */
export function jumpToStart(actions: Actions, { id, begin }: Episode, session: Session): void {
  actions.openIncident(begin, id);
  const { from } = timeRangeAround(session, { begin });
  actions.seek(instant(Math.max(START, from)));
}

/** The instant of the oldest record that is about the cluster, not about the connection. */
function firstMessageAt({ fullEventLog }: Session): Instant {
  let { first } = fullEventLog;
  while (fullEventLog.noteAt(first)?.type === "connection") first += 1;
  return instantOfRecord(fullEventLog, first);
}
