/** Sums up a history in figures: the time without a leader, and the time as leader. */
import {
  type Duration,
  type Instant,
  duration,
  instant,
  median,
  since,
  sumOf,
} from "#viewer/core/base/index.ts";
import type { Leadership } from "../../detect/tracks/index.ts";
import type { EventLogHistory } from "../../intake/index.ts";
import type { Incident, IncidentBase } from "../../detect/incidents/index.ts";

export interface SummaryFigures {
  readonly incidents: IncidentFigures;
  readonly leadership: LeadershipFigures;
  /** The fraction of the time with a leader, 0 to 1; undefined if too much of it is unknown. */
  readonly ledPart: number | undefined;
  /** True if there is no time at all for which we know whether the cluster had a leader. */
  readonly isUnknown: boolean;
}

/** `ledPart` is given only if we know for this fraction of the time whether there was a leader. */
const KNOWN_PART = 0.99;

/**
 * Sums up the history up to `now`. If the source has been silent from then until `silentUntil`,
 * that time counts as watched but unknown.
 */
export function summaryOf(
  history: EventLogHistory,
  now: Instant,
  silentUntil = now,
): SummaryFigures {
  const { from, leaderships } = history;
  const list = history.incidents.filter(({ begin }) => begin <= now);
  const silences = history.silences.gaps.filter(({ begin }) => begin <= now);
  const incidents = incidentFigures([...list, ...silences], from, now);

  // The times that are known to have had no leader. A lost majority doesn't count if only one node
  // reports it: that node may be cut off while the others have a leader.
  const unled = list.filter(
    (one) =>
      one.type === "leaderless" || (one.type === "quorum-lost" && one.exporter === undefined),
  );

  // An outage may go on through a gap, and a reign through a lag, but gaps count for neither.
  const gaps = gapsOf([...list, ...silences]);
  const led = durationOutside(leaderships, gaps, from, now);
  const unledMs = durationOutside(unled, gaps, from, now);
  const known = led + unledMs;

  // The time before the first leadership or incident is normally left out of the figures.
  const firstAt = Math.min(...[...leaderships, ...list].map(({ begin }) => Math.max(begin, from)));
  // If no time without a leader was seen, count from the first reported role instead. Otherwise we
  // would claim a leader "all the time" although the first one was awaited for a while.
  const countedFrom = led === known ? firstRoleAt(history, firstAt) : firstAt;
  const silentMs = coveredDuration(silences, from, now) + (silentUntil - now);
  const watched = incidents.watched - (countedFrom - from) + silentMs;
  const leadership = leadershipFigures(leaderships, now, incidents.watched, silences);

  // True if a leader was lost, but we don't know how long the cluster was without one.
  const isUntimed =
    (incidents.leaderless.total === 0 && incidents.leaderless.times + leadership.changes > 0) ||
    (led === known && leaderships.some(({ wentDown }) => wentDown === true));

  return {
    incidents,
    leadership,
    isUnknown: known === 0,
    ledPart: known > 0 && !isUntimed && known >= KNOWN_PART * watched ? led / known : undefined,
  };
}

/** When the first role was reported, or `latest` if none was before that. */
function firstRoleAt({ eventLog, from }: EventLogHistory, latest: number): number {
  if (latest === Infinity) return latest;
  const end = eventLog.seqAt(instant(latest));
  for (let seq = eventLog.seqAt(from); seq < end; seq += 1) {
    const note = eventLog.noteAt(seq);
    if (note?.type === "change" && note.change.after?.role !== "unknown") return note.change.at;
  }
  return latest;
}

interface IncidentFigures {
  /** How long the source was heard, and on time. */
  readonly watched: Duration;
  readonly leaderless: {
    readonly total: Duration;
    readonly longest: Duration;
    /** The median of the times whose end was seen; absent if there is none. */
    readonly median?: Duration;
    readonly times: number;
  };
  /** Number of elections won. */
  readonly elections: number;
  readonly electionsPerHour: number;
}

const HOUR_MS = 3_600_000;

export function incidentFigures(
  incidents: readonly Incident[],
  from: Instant,
  now: Instant,
): IncidentFigures {
  const gaps = incidents.filter((each) => each.type === "gap");
  const silences = gaps.filter(({ wasConnected }) => wasConnected);

  // A silence may have hidden a leader, so it is no time without one.
  const lengthOf = (incident: Incident): Duration => {
    const { begin, end = now, earliestEnd = end } = incident;
    const within = silences.filter((gap) => gap.begin < end && (gap.end ?? now) > begin);
    return durationOutside([incident], gapsOf([incident, ...within]), from, earliestEnd);
  };

  const watched = duration(Math.max(0, since(from, now) - coveredDuration(gaps, from, now)));
  const leaderless = incidents.filter(({ type }) => type === "leaderless");
  const spans = leaderless.map(lengthOf);
  const elections = incidents.filter((incident) => "winner" in incident);
  const complete = leaderless.filter(
    ({ end, cutOff, unwatched, heardAfter, earliestEnd }) =>
      end !== undefined &&
      !(cutOff ?? unwatched ?? heardAfter ?? earliestEnd) &&
      !findSilenceAt(end, silences),
  );
  const usual = median(complete.map(lengthOf));

  return {
    watched,
    leaderless: {
      total: duration(sumOf(spans)),
      longest: spans.toSorted((a, b) => a - b).at(-1) ?? duration(0),
      ...(usual !== undefined && { median: usual }),
      times: spans.length,
    },
    elections: elections.length,
    electionsPerHour: watched === 0 ? 0 : (elections.length * HOUR_MS) / watched,
  };
}

interface LeadershipFigures {
  readonly changes: number;
  readonly changesPerHour: number;
  /** The median length of the leaderships whose end was seen; absent if there is none. */
  readonly median?: Duration;
  /** The length of the longest leadership, including ongoing ones. */
  readonly longest?: Duration;
}

type Span = Pick<IncidentBase, "begin" | "end">;

function gapsOf(incidents: readonly Incident[]): readonly Span[] {
  return incidents.flatMap((each) => (each.type === "gap" ? each : (each.unwatched ?? [])));
}

/** Finds the gap of an open connection in which this instant lies. What came then is dated late. */
export function findSilenceAt(at: Instant, incidents: readonly Incident[]): Span | undefined {
  return incidents.find(
    (each) =>
      each.type === "gap" && each.wasConnected && each.begin < at && at <= (each.end ?? Infinity),
  );
}

function durationOutside(
  spans: readonly Span[],
  gaps: readonly Span[],
  from: Instant,
  now: Instant,
): Duration {
  return duration(
    coveredDuration([...spans, ...gaps], from, now) - coveredDuration(gaps, from, now),
  );
}

/** The time that the spans cover; where two overlap, it counts once. */
function coveredDuration(spans: readonly Span[], from: Instant, now: Instant): Duration {
  let covered = 0;
  let until: number = from;
  for (const { begin, end = now } of spans.toSorted((a, b) => a.begin - b.begin)) {
    covered += Math.max(0, Math.min(end, now) - Math.max(begin, until));
    until = Math.max(until, end);
  }
  return duration(covered);
}

/** Counts changes of leader and measures leaderships. `watched` is the time with a connection. */
export function leadershipFigures(
  leaderships: readonly Leadership[],
  now: Instant,
  watched: Duration,
  silences: readonly Incident[] = [],
): LeadershipFigures {
  // A leadership whose end was heard late may have ended as the silence began.
  const lengthOf = ({ begin, end = now }: Leadership): Duration =>
    duration(Math.max(0, (findSilenceAt(end, silences)?.begin ?? end) - begin));
  const byBegin = leaderships.toSorted((a, b) => a.begin - b.begin);
  const changes = byBegin.filter(
    ({ uuid }, place) => place > 0 && uuid !== byBegin[place - 1]?.uuid,
  ).length;
  const complete = leaderships.filter(
    ({ end, cutOff }) => end !== undefined && !cutOff && !findSilenceAt(end, silences),
  );
  const usual = median(complete.map(lengthOf));

  const longest = leaderships
    .map(lengthOf)
    .toSorted((a, b) => a - b)
    .at(-1);

  return {
    changes,
    changesPerHour: watched > 0 ? (changes * HOUR_MS) / watched : 0,
    ...(usual !== undefined && { median: usual }),
    ...(longest !== undefined && { longest }),
  };
}
