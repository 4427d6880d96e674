/** Sums up incidents in figures: *observed*, since a first instant. */
import { type Duration, type Instant, duration, median, since } from "../../base/index.ts";
import type { Incident } from "./incident.ts";

export interface IncidentFigures {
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
  const without = sum(gaps.map(lengthOf));
  const watched = duration(Math.max(0, since(from, now) - without));
  const leaderless = incidents.filter(({ type }) => type === "leaderless");
  const spans = leaderless.map(lengthOf);
  const elections = incidents.filter((incident) => "winner" in incident);
  const complete = leaderless.filter(({ end, cutOff }) => end !== undefined && !cutOff);
  const usual = median(complete.map(lengthOf));
  return {
    watched,
    leaderless: {
      total: duration(sum(spans)),
      longest: spans.toSorted((a, b) => a - b).at(-1) ?? duration(0),
      ...(usual !== undefined && { median: usual }),
      times: spans.length,
    },
    elections: elections.length,
    electionsPerHour: watched === 0 ? 0 : (elections.length * HOUR_MS) / watched,
  };
}

function sum(spans: readonly Duration[]): number {
  let total = 0;
  for (const span of spans) total += span;
  return total;
}
