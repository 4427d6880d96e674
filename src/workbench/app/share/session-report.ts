/** Collects the incidents and leaders of a session for CSV and JSON. */
import { type Instant, instant, displayText, memoizeWeak } from "#viewer/core/base/index.ts";
import { nameOf } from "#viewer/core/cluster/index.ts";
import {
  explanationWithoutQuotes,
  problemWithoutQuotes,
} from "#workbench/core/stream/sharing/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import type { IncidentExport } from "#workbench/core/history/tell/report/report.ts";
import { type Session, confirmedTime, sessionHistory } from "../store/index.ts";
import { sessionTitle } from "../store/session-title.ts";
import type { TimeRange } from "./time-range.ts";

/** Reports on a time range, extended to cover all its incidents from beginning to end. */
export function incidentExportOf(session: Session, timeRange: TimeRange): IncidentExport {
  const { fullEventLog, journal } = session;
  const { cluster } = journal.streamState;

  // End just after the last message, because the history includes an instant only once it is over.
  const until = instant(Math.max(session.liveTime(), fullEventLog.lastAt + 0.001));
  const { incidents, episodes, leaderships, from, losses } = sessionHistory(session);
  const covered = coveredBy(incidents, timeRange, until);

  return {
    source: sessionTitle(session),
    from: instant(Math.max(from, covered.from)),
    until: covered.to,
    incidents: [...incidents, ...silencesOf(session)]
      .filter((incident) => isWithin(incident, covered, until))
      .toSorted((a, b) => a.begin - b.begin),
    leaderships: leaderships.filter((leadership) => isWithin(leadership, covered, until)),
    nameOf: (uuid) => {
      const node = cluster.nodes.get(uuid);
      return node === undefined ? displayText(uuid) : nameOf(node);
    },
    episodes,
    lossesOf: losses.count,
    dateAt(at) {
      const unixTime = session.unixTimeAt?.(at);
      return unixTime === undefined ? undefined : new Date(unixTime).toISOString();
    },
  };
}

/** The times in which the connection was open but nothing was heard on time, including the present. */
function silencesOf(session: Session): readonly Incident[] {
  const { gaps } = sessionHistory(session).silences;
  const now = session.liveTime();
  const behindSince = session.behindSince?.();
  const begin = behindSince ?? confirmedTime(session, now);
  if (begin >= now || session.journal.streamState.status?.type !== "open") return gaps;

  const lasting = { type: "gap", begin, wasConnected: true } as const;
  return [
    ...gaps.filter((gap) => gap.begin < begin),
    behindSince === undefined ? lasting : { ...lasting, wasBehind: true },
  ];
}

/** Takes the quotes out of the incidents, from which the report's sentences are then made. */
export function exportWithoutQuotes(report: IncidentExport): IncidentExport {
  // An episode finds its incidents by their identity, so each is copied only once.
  const share = memoizeWeak(incidentWithoutQuotes);
  const episodes = report.episodes?.map((episode) => ({
    ...episode,
    cause: share(episode.cause),
    incidents: episode.incidents.map(share),
  }));
  return { ...report, incidents: report.incidents.map(share), ...(episodes && { episodes }) };
}

function incidentWithoutQuotes(incident: Incident): Incident {
  if (incident.type === "problem") {
    return { ...incident, problem: problemWithoutQuotes(incident.problem) };
  }

  if (incident.type === "broken-rule" && incident.violation.kind === "different-commands") {
    // This rule's sentence quotes both commands.
    const { violation } = incident;
    return { ...incident, violation: { ...violation, sentence: `${violation.title}.` } };
  }

  const explanations = incident.explanations?.map(explanationWithoutQuotes);
  return explanations === undefined ? incident : ({ ...incident, explanations } as Incident);
}

interface Span {
  readonly begin: Instant;
  readonly end?: Instant;
}

/**
 * Extends a time range to cover the whole of each incident that it touches, so that no duration in
 * the report is cut short.
 */
function coveredBy(incidents: readonly Span[], timeRange: TimeRange, until: Instant): TimeRange {
  let { from, to } = timeRange;
  for (const incident of incidents) {
    if (!isWithin(incident, timeRange, until)) continue;
    from = instant(Math.min(from, incident.begin));
    to = instant(Math.max(to, incident.end ?? until));
  }
  return { from, to };
}

function isWithin({ begin, end }: Span, { from, to }: TimeRange, until: Instant): boolean {
  return begin <= to && (end ?? until) >= from;
}
