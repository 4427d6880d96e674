/** Sums up a history in figures: the time without a leader, and the time as leader. */
import {
  type Duration,
  type Instant,
  duration,
  instant,
  median,
  since,
  sumOf,
} from "../../base/index.ts";
import type { Leadership, EventLogHistory } from "../fold/index.ts";
import type { Incident } from "../incidents/index.ts";

export interface SummaryFigures {
  readonly incidents: IncidentFigures;
  readonly leadership: LeadershipFigures;
  /** The part of the time with a leader, 0 to 1; undefined if it is not known of all of it. */
  readonly ledPart: number | undefined;
  /** Whether somebody led is known of none of the time. */
  readonly isUnknown: boolean;
}

/** Whether somebody led must be known of so much of the time. */
const KNOWN_PART = 0.99;

/** Up to `now`, from which the source is silent until `silentUntil`. */
export function summaryOf(
  history: EventLogHistory,
  now: Instant,
  silentUntil = now,
): SummaryFigures {
  const { from, leaderships } = history;
  const list = history.incidents.filter(({ begin }) => begin <= now);
  const incidents = incidentFigures(list, from, now);
  // A single node that reaches no majority can't tell whether somebody leads.
  const unled = list.filter(
    (one) =>
      one.type === "leaderless" || (one.type === "quorum-lost" && one.exporter === undefined),
  );
  const led = coveredDuration(leaderships, from, now);
  const known = led + coveredDuration(unled, from, now);
  // Nothing is said of the time before the first report.
  const firstAt = Math.min(...[...leaderships, ...list].map(({ begin }) => Math.max(begin, from)));
  // "All the time" would also speak of the time in which the first leader was awaited.
  const countedFrom = led === known ? firstRoleAt(history, firstAt) : firstAt;
  const watched = incidents.watched - (countedFrom - from) + (silentUntil - now);
  const leadership = leadershipFigures(leaderships, now, incidents.watched);
  // A leader was lost, and nothing says for how long.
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
  /** The time with a connection. */
  readonly watched: Duration;
  readonly leaderless: {
    readonly total: Duration;
    readonly longest: Duration;
    /** Counts only times whose end was seen; absent if there is none. */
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
  const lengthOf = ({ begin, end = now }: Incident): Duration =>
    duration(Math.max(0, end - Math.max(begin, from)));
  const gaps = incidents.filter(({ type }) => type === "gap");
  const without = sumOf(gaps.map(lengthOf));
  const watched = duration(Math.max(0, since(from, now) - without));
  const leaderless = incidents.filter(({ type }) => type === "leaderless");
  const spans = leaderless.map(lengthOf);
  const elections = incidents.filter((incident) => "winner" in incident);
  const complete = leaderless.filter(({ end, cutOff }) => end !== undefined && !cutOff);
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
  /** Counts only leaderships whose end was seen; absent if there is none. */
  readonly median?: Duration;
  /** Includes ongoing leaderships. */
  readonly longest?: Duration;
}

/** The time that the spans cover; where two overlap, it counts once. */
function coveredDuration(
  spans: readonly Pick<Leadership, "begin" | "end">[],
  from: Instant,
  now: Instant,
): Duration {
  let covered = 0;
  let until: number = from;
  for (const { begin, end = now } of spans.toSorted((a, b) => a.begin - b.begin)) {
    covered += Math.max(0, end - Math.max(begin, until));
    until = Math.max(until, end);
  }
  return duration(covered);
}

/** `watched`: the time with a connection. */
export function leadershipFigures(
  leaderships: readonly Leadership[],
  now: Instant,
  watched: Duration,
): LeadershipFigures {
  const lengthOf = ({ begin, end }: Leadership): Duration => since(begin, end ?? now);
  const byBegin = leaderships.toSorted((a, b) => a.begin - b.begin);
  const changes = byBegin.filter(
    ({ uuid }, place) => place > 0 && uuid !== byBegin[place - 1]?.uuid,
  ).length;
  const complete = leaderships.filter(({ end, cutOff }) => end !== undefined && !cutOff);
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
