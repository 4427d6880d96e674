/** Collects the incidents and leaders of a session for CSV and JSON. */
import { type Instant, instant, displayText } from "../../../core/base/index.ts";
import { nameOf } from "../../../core/stream/cluster/index.ts";
import { countLosses } from "../../../core/history/fold/index.ts";
import { wasSplitOff } from "../../../core/stream/splits/index.ts";
import type { Report } from "../../../core/history/report/report.ts";
import { sessionHistory } from "../../incidents/session-history.ts";
import type { Session } from "../../store/index.ts";
import { sessionTitle } from "./session-title.ts";
import type { Stretch } from "./stretch.ts";

/** Reports on a stretch, extended to cover all its incidents from beginning to end. */
export function reportOf(session: Session, stretch: Stretch): Report {
  const { fullTimeline, journal } = session;
  const { cluster } = journal.observer;
  // The history takes an instant only once it is over.
  const until = instant(Math.max(session.liveTime(), fullTimeline.lastAt + 0.001));
  const { incidents, tenures, from } = sessionHistory(session);
  const covered = coveredBy(incidents, stretch, until);
  return {
    source: sessionTitle(session),
    from: instant(Math.max(from, covered.from)),
    until: covered.to,
    incidents: incidents.filter((incident) => isWithin(incident, covered, until)),
    tenures: tenures.filter((tenure) => isWithin(tenure, covered, until)),
    nameOf: (uuid) => {
      const node = cluster.nodes.get(uuid);
      return node === undefined ? displayText(uuid) : nameOf(node);
    },
    wasSplitOff: (uuid, at) =>
      wasSplitOff(fullTimeline, session.journal.observer.cluster, uuid, at),
    lossesOf: (uuid, since, end) => countLosses(fullTimeline, uuid, since, end),
    dateAt(at) {
      const unixTime = session.unixTimeAt?.(at);
      return unixTime === undefined ? undefined : new Date(unixTime).toISOString();
    },
  };
}

interface Span {
  readonly begin: Instant;
  readonly end?: Instant;
}

/** Whole incidents are reported, so that no figure says less of them than was seen. */
function coveredBy(incidents: readonly Span[], stretch: Stretch, until: Instant): Stretch {
  let { from, to } = stretch;
  for (const incident of incidents) {
    if (!isWithin(incident, stretch, until)) continue;
    from = instant(Math.min(from, incident.begin));
    to = instant(Math.max(to, incident.end ?? until));
  }
  return { from, to };
}

function isWithin({ begin, end }: Span, { from, to }: Stretch, until: Instant): boolean {
  return begin <= to && (end ?? until) >= from;
}
