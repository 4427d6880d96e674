/** The incidents of a timeline and their figures, computed once for each timeline. */
import { type Instant, instant } from "../../core/base/index.ts";
import {
  type TenureFigures,
  coveredDuration,
  readFigures,
  tenureFigures,
} from "../../core/history/figures/index.ts";
import {
  type IncidentFigures,
  IncidentReader,
  incidentFigures,
} from "../../core/history/incidents/index.ts";
import type { ClusterSnapshot, Timeline } from "../../core/stream/timeline/index.ts";
import type { Session } from "../store/index.ts";

export interface SummaryFigures {
  readonly incidents: IncidentFigures;
  readonly tenure: TenureFigures;
  /** The part of the time with a leader, 0 to 1; undefined if it is not known of all of it. */
  readonly ledPart: number | undefined;
  /** Whether somebody led is known of none of the time. */
  readonly isUnknown: boolean;
}

/** Whether somebody led must be known of so much of the time. */
const KNOWN_PART = 0.99;
const readers = new WeakMap<Timeline, IncidentReader>();
const lastFigures = new WeakMap<Timeline, SummaryFigures>();

/** Reads what is new. Reading twice gives the same, so components may call it while rendering. */
function incidentsOf(timeline: Timeline, cluster: ClusterSnapshot, now: Instant): IncidentReader {
  const reader = readers.get(timeline) ?? new IncidentReader(timeline);
  readers.set(timeline, reader);
  // Messages of one instant are read together, once it has passed.
  reader.catchUp(instant(Math.max(now, timeline.lastAt + 0.001)), cluster);
  return reader;
}

/** All incidents up to now, wherever the playhead is. */
export function sessionIncidents(session: Session): IncidentReader {
  const { fullTimeline, journal } = session;
  const snapshot = { cluster: journal.observer.cluster, until: fullTimeline.next };
  return incidentsOf(fullTimeline, snapshot, session.liveTime());
}

/**
 * Up to `now`, from which the source is silent until `silentUntil`. The last figures again while
 * `mayRead` is false, for reading can take long.
 */
export function summaryFigures(
  timeline: Timeline,
  cluster: ClusterSnapshot,
  now: Instant,
  mayRead: boolean,
  silentUntil = now,
): SummaryFigures {
  const last = lastFigures.get(timeline);
  if (last !== undefined && !mayRead) return last;
  const { list, from } = incidentsOf(timeline, cluster, now);
  const incidents = incidentFigures(list, from, now);
  const { tenures } = readFigures(timeline, cluster, now);
  // Without a majority nobody leads. A single node that reaches none can't tell.
  const lost = list.filter(({ type }) => type === "quorum-lost");
  const unled = list.filter(
    (one) =>
      one.type === "leaderless" || (one.type === "quorum-lost" && one.exporter === undefined),
  );
  const led = coveredDuration([...tenures, ...lost], from, now) - coveredDuration(lost, from, now);
  const known = led + coveredDuration(unled, from, now);
  // Nothing is said of the time before the first report.
  const firstAt = Math.min(...[...tenures, ...list].map(({ begin }) => Math.max(begin, from)));
  const watched = incidents.watched - (firstAt - from) + (silentUntil - now);
  const tenure = tenureFigures(tenures, now, incidents.watched);
  // A leader was lost, and nothing says for how long.
  const isUntimed =
    incidents.leaderless.total === 0 && incidents.leaderless.times + tenure.changes > 0;
  const figures = {
    incidents,
    tenure,
    isUnknown: known === 0,
    ledPart: known > 0 && !isUntimed && known >= KNOWN_PART * watched ? led / known : undefined,
  };
  lastFigures.set(timeline, figures);
  return figures;
}
