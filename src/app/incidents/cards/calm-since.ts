/** Since when there was no problem, where that is known. */
import { type Instant, instant } from "../../../core/base/index.ts";
import { readFigures } from "../../../core/history/figures/index.ts";
import { isHandover } from "../../../core/history/incidents/index.ts";
import { assess } from "../../../core/stream/cluster/index.ts";
import type { Session } from "../../store/index.ts";
import { sessionIncidents } from "../session-incidents.ts";
import type { IncidentCard } from "./incident-cards.ts";

/** Since the last problem ended and the leader is known; undefined if there is a problem now. */
export function calmSince(session: Session, cards: readonly IncidentCard[]): Instant | undefined {
  const { cluster } = session.journal.observer;
  const { leadership, majority, spare } = assess(cluster);
  const isKnown = leadership === "one" && majority === "yes" && spare !== undefined;
  if (!isKnown || cluster.origin?.warning !== undefined || session.name.type === "recording")
    return undefined;
  const ends = cards.flatMap(({ group, end, violation, election }) => {
    if (violation !== undefined) return [end];
    if (isHandover(group)) return [];
    // Logs may name a lost leader that no message showed.
    const logged = election === undefined ? [] : [election.end ?? election.begin];
    return [...logged, ...group.incidents.map((incident) => incident.end)];
  });
  let since = Math.max(sessionIncidents(session).from, ledSince(session, cards));
  for (const end of ends) {
    if (end === undefined) return undefined;
    since = Math.max(since, end);
  }
  return instant(since);
}

/** Since when a leader is known without a break. A silence is a break, and a handover is none. */
function ledSince(session: Session, cards: readonly IncidentCard[]): Instant {
  const { fullTimeline, journal } = session;
  const snapshot = { cluster: journal.observer.cluster, until: fullTimeline.next };
  const { tenures, from } = readFigures(fullTimeline, snapshot, session.liveTime());
  const handovers = cards.filter(({ group }) => isHandover(group));
  const wasHandedOver = (at: Instant): boolean =>
    handovers.some(({ group }) =>
      group.incidents.some(
        ({ type, begin, end = at }) => type !== "quorum-at-risk" && begin <= at && at <= end,
      ),
    );
  const first = tenures.findLast(
    ({ begin }, index) =>
      index === 0 || tenures[index - 1]?.cutOff === true || !wasHandedOver(begin),
  );
  return first?.begin ?? from;
}
