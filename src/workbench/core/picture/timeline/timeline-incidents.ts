/** The incidents that the timeline marks: no leader, two leaders, no majority, no connection. */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import {
  type BandLook,
  type Bound,
  type Incident,
  boundOf,
  hasExactBeginning,
  kindOf,
} from "../../history/detect/incidents/index.ts";

/** The types of incident in order of precedence: where several overlap, the first is shown. */
export const TIMELINE_INCIDENT_TYPES = ["gap", "leaderless", "two-leaders", "quorum-lost"] as const;

/** The incidents of one type. They never overlap, so that all arrays are sorted. */
interface TimeRanges {
  readonly begins: readonly number[];
  /** The end of each incident; Infinity while it lasts. */
  readonly ends: readonly number[];
  /** Whether the incident still held at its end, because only our observation ended there. */
  readonly includesEnd: readonly boolean[];
  readonly texts: readonly string[];
  readonly bounds: readonly Bound[];
  readonly beginsExactly: readonly boolean[];
  /** Whether a test caused the incident on purpose. It is then shown, but not as an alarm. */
  readonly isExpected: readonly boolean[];
}

export type TimelineIncidents = Readonly<Record<BandLook, TimeRanges>>;

export const NO_INCIDENTS = timelineIncidentsOf([]);

/**
 * Groups incidents by type for the timeline. They must be sorted by their beginning. Ongoing
 * incidents, except a lost connection, are cut off at `until`.
 */
export function timelineIncidentsOf(
  incidents: readonly Incident[],
  until = Infinity,
  expects?: (incident: Incident) => boolean,
): TimelineIncidents {
  const of = (type: BandLook): TimeRanges => {
    const begins: number[] = [];
    const ends: number[] = [];
    const includesEnd: boolean[] = [];
    const isExpected: boolean[] = [];
    const texts: string[] = [];
    const bounds: Bound[] = [];
    const beginsExactly: boolean[] = [];
    for (const incident of incidents) {
      const band = kindOf(incident).band?.(incident);
      if (band?.look !== type) continue;

      const { begin, end, cutOff } = incident;
      // Never begin before the previous incident's end. The source's clock may run back a little,
      // and these arrays must stay sorted.
      begins.push(Math.max(begin, ends.at(-1) ?? begin));
      ends.push(Math.max(end ?? (type === "gap" ? Infinity : until), begins.at(-1) ?? 0));
      includesEnd.push(end === undefined || (cutOff === true && !("endsInDoubt" in incident)));
      texts.push(band.text);
      bounds.push(boundOf([end === undefined ? { cutOff: true } : incident]));
      beginsExactly.push(hasExactBeginning(incident));
      isExpected.push(expects?.(incident) === true);
    }

    return { begins, ends, includesEnd, texts, bounds, beginsExactly, isExpected };
  };

  return {
    gap: of("gap"),
    leaderless: of("leaderless"),
    "two-leaders": of("two-leaders"),
    "quorum-lost": of("quorum-lost"),
  };
}

/** The index of the first range that ends after the instant. */
export function firstEndingAfter({ ends }: TimeRanges, at: number): number {
  return firstIndexWhere(0, ends.length, (index) => (ends[index] ?? 0) > at);
}

/** Returns the incident that holds at an instant, if there is one. */
export function rangeAt(
  ranges: TimeRanges,
  at: number,
): { readonly begin: number; readonly beginsExactly: boolean; readonly text: string } | undefined {
  const { begins, ends, includesEnd, texts } = ranges;
  const next = firstEndingAfter(ranges, at);
  const index = (begins[next] ?? Infinity) <= at ? next : next - 1;
  const isIn = index === next || (ends[index] === at && includesEnd[index] === true);
  if (!isIn) return undefined;

  const beginsExactly = ranges.beginsExactly[index] === true;
  return { begin: begins[index] ?? at, beginsExactly, text: texts[index] ?? "" };
}

/**
 * Returns the beginning of the next incident or problem after `at`, or with `direction` -1 of the
 * last one before it.
 */
export function adjacentIncident(
  incidents: TimelineIncidents,
  at: number,
  direction: 1 | -1,
  problems: readonly { readonly from: number }[] = [],
): Instant | undefined {
  let best: number | undefined;
  const ofIncidents = TIMELINE_INCIDENT_TYPES.map((type) => incidents[type].begins);
  for (const begins of [...ofIncidents, problems.map(({ from }) => from)]) {
    const after = firstIndexWhere(0, begins.length, (index) =>
      direction === 1 ? (begins[index] ?? 0) > at : (begins[index] ?? 0) >= at,
    );
    const begin = direction === 1 ? begins[after] : begins[after - 1];
    if (begin === undefined) continue;
    if (best === undefined || (direction === 1 ? begin < best : begin > best)) best = begin;
  }

  return best as Instant | undefined;
}
