/** Works out the time ranges that can be shared, and which of them to propose. */
import { type Instant, clamp, instant } from "#viewer/core/base/index.ts";
import type { Election, Episode } from "#workbench/core/history/explain/index.ts";
import { middleOfIncident } from "./featured-incident.ts";

export interface TimeRange {
  readonly from: Instant;
  readonly to: Instant;
}

/** The kinds of time range, in order of preference: the first one that is available is proposed. */
export const TIME_RANGE_NAMES = ["marked", "incident", "election", "recent", "all"] as const;
export type TimeRangeName = (typeof TIME_RANGE_NAMES)[number];

export type TimeRanges = { readonly recent: TimeRange; readonly all: TimeRange } & {
  readonly [name in TimeRangeName]?: TimeRange;
};

interface TimeRangeInput {
  /** The first and the last instant that the page has data for. */
  readonly first: Instant;
  readonly last: Instant;
  /** The instant in view. */
  readonly at: Instant;
  readonly loop: TimeRange | undefined;
  readonly incident: { readonly begin: Instant; readonly end: Instant | undefined } | undefined;
  readonly election?: Interregnum | undefined;
  /** All elections of the source, the oldest first. */
  readonly elections?: readonly ElectionSpan[];
}

type ElectionSpan = Pick<Election, "from" | "to">;

const RECENT_MS = 10_000;
const AROUND_INCIDENT_MS = 2_000;
/** A time range grows by this much at most to take in an election. No round of voting is longer. */
const ROUND_MS = 30_000;

export function timeRangesOf(input: TimeRangeInput): TimeRanges {
  const { first, last, at, loop, incident, election, elections = [] } = input;
  const within = (from: number, to: number): TimeRange => ({
    from: instant(clamp(from, first, Math.max(first, last))),
    to: instant(clamp(to, first, Math.max(first, last))),
  });

  const around = ({ begin, end = last }: Interregnum): TimeRange =>
    within(leadInTo(begin, elections), end + AROUND_INCIDENT_MS);

  // Near the beginning, too little precedes the instant in view, so take what follows it.
  const until = Math.max(at, first + RECENT_MS);
  return {
    // A loop without an end only repeats the recording: nobody has marked it.
    ...(loop !== undefined && loop.to !== Infinity && { marked: within(loop.from, loop.to) }),
    ...(incident !== undefined && { incident: around(incident) }),
    ...(election !== undefined && { election: around(election) }),
    recent: within(until - RECENT_MS, until),
    all: within(first, last),
  };
}

/** Where the seconds before an incident begin. They reach into no earlier election. */
function leadInTo(begin: Instant, elections: readonly ElectionSpan[]): number {
  const before = elections.findLast(({ to = Infinity }) => to <= begin);
  return Math.max(begin - AROUND_INCIDENT_MS, before?.to ?? -Infinity);
}

/**
 * Moves the beginning of a recording out of an election, to before it. With only the end of its
 * votes, it would seem to have been won sooner than it was.
 */
export function beforeElection(from: Instant, elections: readonly ElectionSpan[]): Instant {
  const cut = elections.find((each) => each.from <= from && from < (each.to ?? Infinity));
  return cut ? instant(Math.max(leadInTo(cut.from, elections), from - ROUND_MS)) : from;
}

/** An election, or a time without a leader. It has no end while it goes on. */
export interface Interregnum {
  readonly begin: Instant;
  readonly end: Instant | undefined;
}

/**
 * Returns where the last 10 s end, if they were chosen at `chosenAt`. They move only to take in an
 * interregnum that wasn't over by then. While one goes on, they stop before its beginning slides out.
 */
export function endOfRecent(chosenAt: Instant, interregnums: readonly Interregnum[]): Instant {
  let until: number = chosenAt;

  for (const { begin, end } of interregnums) {
    if (end === undefined) {
      until = Math.max(until, begin - AROUND_INCIDENT_MS + RECENT_MS);
    } else if (end > chosenAt) {
      until = Math.max(until, end + AROUND_INCIDENT_MS);
    }
  }

  return instant(until);
}

export function proposedTimeRange(timeRanges: TimeRanges): TimeRangeName {
  return TIME_RANGE_NAMES.find((name) => timeRanges[name] !== undefined) ?? "recent";
}

/**
 * Chooses the instant for an image of an incident. That is `at` if it lies within the incident, and
 * otherwise the incident's middle, or `last` if it is still going on.
 */
export function instantInIncident(group: Episode, at: Instant, last: Instant): Instant {
  const isWithin = group.begin <= at && at < (group.end ?? Infinity);
  return isWithin ? at : middleOfIncident(group, last);
}

export function isSameTimeRange(a: TimeRange | undefined, b: TimeRange | undefined): boolean {
  return a?.from === b?.from && a?.to === b?.to;
}
