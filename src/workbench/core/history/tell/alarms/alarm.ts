/** An alarm is an incident that has lasted long enough. Each kind of incident says how long. */
import {
  type Duration,
  type Instant,
  duration,
  median,
  since,
  formatWholeSeconds,
} from "#viewer/core/base/index.ts";
import {
  type AlarmText,
  type Incident,
  type NameOfUuid,
  WORST_FIRST,
  incidentDuration,
  kindOf,
} from "../../detect/incidents/index.ts";

/**
 * An incident that has raised an alarm. If the incident ends and returns at once, the alarm takes
 * on the newer incident's fields, but keeps its first `begin`.
 */
export type Alarm = Incident & {
  /** Identifies the alarm: there can be several of one kind, for different nodes. */
  readonly key: string;
  readonly raisedAt: Instant;
  /** Set if we can't tell whether the incident goes on, such as while the source is silent. */
  readonly isUnconfirmed?: true;
};

/** Sorts the most urgent first; alarms that are equally urgent keep their order. */
export function compareUrgency(a: Alarm, b: Alarm): number {
  const byKind = WORST_FIRST.indexOf(a.type) - WORST_FIRST.indexOf(b.type);
  return Number(isUrgent(b)) - Number(isUrgent(a)) || byKind;
}

export function isUrgent(alarm: Alarm): boolean {
  return kindOf(alarm).alarm?.isUrgent(alarm) === true;
}

/**
 * Returns an alarm's title and advice. Its duration is counted up to `now`, which for an
 * unconfirmed alarm should be the time of the last message.
 */
export function alarmText(alarm: Alarm, now: Instant, nameOf: NameOfUuid): AlarmText {
  const lasted = formatWholeSeconds(incidentDuration(alarm, now));
  const bound = alarm.heardAfter === undefined ? "" : " or longer";
  const span = lasted === "" || alarm.endedUnseen ? "" : ` for ${lasted}${bound}`;
  return kindOf(alarm).alarm?.text(alarm, span, nameOf) ?? { title: "", advice: "" };
}

export const MIN_LEADERLESS_MS = 3_000;
export const MAX_LEADERLESS_MS = 600_000;
/** The threshold for a missing leader until an election or an election timeout has been seen. */
const DEFAULT_LEADERLESS_MS = 10_000;
/** The threshold is this many times the usual duration. */
const FACTOR = 2;
/** How many recent elections are used. Older ones are ignored: the cluster may have changed. */
const ELECTIONS = 31;

/**
 * Returns how long a cluster may lack a leader before an alarm is raised, unless the user has set
 * that. It is twice the usual election, or twice the longest of `electionTimeouts` (in ms) if that
 * is more, rounded up to whole seconds. It is also at least twice `usualInterval`, the time between
 * messages, since an election can't be seen faster than the cluster sends.
 */
export function learnedLeaderlessThreshold(
  incidents: readonly Incident[],
  electionTimeouts: readonly number[],
  usualInterval: Duration | undefined,
): Duration {
  const elections: number[] = [];
  for (const incident of incidents) {
    if (incident.type !== "leaderless" || incident.winner === undefined) continue;
    const isTimed = incident.heardAfter === undefined && !incident.endedUnseen;
    if (incident.end !== undefined && isTimed) elections.push(since(incident.begin, incident.end));
  }

  const usual = median(elections.slice(-ELECTIONS));
  let timeout: number | undefined;
  for (const ms of electionTimeouts) timeout = Math.max(timeout ?? 0, ms);

  const learned =
    usual === undefined && timeout === undefined
      ? DEFAULT_LEADERLESS_MS
      : FACTOR * Math.max(usual ?? 0, timeout ?? 0);

  const least = Math.max(MIN_LEADERLESS_MS, FACTOR * (usualInterval ?? 0));
  const wanted = Math.min(MAX_LEADERLESS_MS, Math.max(least, learned));
  return duration(Math.ceil(wanted / 1_000) * 1_000);
}
