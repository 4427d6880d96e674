/** Which time is shared: the marked stretch, else the open incident, else the last seconds. */
import { type Instant, clamp, instant } from "../../../core/base/index.ts";
import { type IncidentGroup, mainIncident } from "../../../core/history/incidents/index.ts";

export interface Stretch {
  readonly from: Instant;
  readonly to: Instant;
}

/** The first that exists is proposed. */
export const STRETCH_NAMES = ["marked", "incident", "recent", "all"] as const;
export type StretchName = (typeof STRETCH_NAMES)[number];

export type Stretches = { readonly recent: Stretch; readonly all: Stretch } & {
  readonly [name in StretchName]?: Stretch;
};

export interface StretchInput {
  /** What can be shown at all. */
  readonly first: Instant;
  readonly last: Instant;
  /** The instant in view. */
  readonly at: Instant;
  readonly loop: Stretch | undefined;
  readonly incident: { readonly begin: Instant; readonly end: Instant | undefined } | undefined;
}

const RECENT_MS = 10_000;
const AROUND_INCIDENT_MS = 2_000;

export function stretchesOf({ first, last, at, loop, incident }: StretchInput): Stretches {
  const within = (from: number, to: number): Stretch => ({
    from: instant(clamp(from, first, Math.max(first, last))),
    to: instant(clamp(to, first, Math.max(first, last))),
  });
  // Near the beginning, too little precedes the instant in view, so take what follows it.
  const until = Math.max(at, first + RECENT_MS);
  return {
    // A loop without an end only repeats the recording: nobody has marked it.
    ...(loop !== undefined && loop.to !== Infinity && { marked: within(loop.from, loop.to) }),
    ...(incident !== undefined && {
      incident: within(
        incident.begin - AROUND_INCIDENT_MS,
        (incident.end ?? last) + AROUND_INCIDENT_MS,
      ),
    }),
    recent: within(until - RECENT_MS, until),
    all: within(first, last),
  };
}

export function proposedStretch(stretches: Stretches): StretchName {
  return STRETCH_NAMES.find((name) => stretches[name] !== undefined) ?? "recent";
}

/** The instant for an image of an incident: `at` if it is within the incident, else one that is. */
export function instantInIncident(group: IncidentGroup, at: Instant, last: Instant): Instant {
  if (group.begin <= at && at < (group.end ?? Infinity)) return at;
  // The title names the main incident, which may begin later than the group.
  const { begin, end } = mainIncident(group, last) ?? group;
  return end === undefined ? last : instant((begin + end) / 2);
}

export function isSameStretch(a: Stretch | undefined, b: Stretch | undefined): boolean {
  return a?.from === b?.from && a?.to === b?.to;
}
