/** An alarm is an incident that has lasted long enough: its kind says how long. */
import { type Duration, type Instant, duration, median, since } from "../../base/index.ts";
import { formatWholeSeconds } from "../../stream/analysis/index.ts";
import {
  type AlarmText,
  type Incident,
  type NameOfUuid,
  WORST_FIRST,
  incidentDuration,
  kindOf,
} from "../incidents/index.ts";

/** If the incident returns at once, the alarm goes on as the newer one, with its first `begin`. */
export type Alarm = Incident & {
  /** Identifies the alarm: there can be several of one kind, for different nodes. */
  readonly key: string;
  readonly raisedAt: Instant;
  /** Nothing confirms it: the source is quiet, the connection is lost, or it is no longer known. */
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

/** `now`: the newest instant; for an unconfirmed alarm, the last message's. */
export function alarmText(alarm: Alarm, now: Instant, nameOf: NameOfUuid): AlarmText {
  const lasted = formatWholeSeconds(incidentDuration(alarm, now));
  const span = lasted === "" ? "" : ` for ${lasted}`;
  return kindOf(alarm).alarm?.text(alarm, span, nameOf) ?? { title: "", advice: "" };
}

export const MIN_LEADERLESS_MS = 3_000;
export const MAX_LEADERLESS_MS = 600_000;
/** Used until an election or a timeout was seen. */
const DEFAULT_LEADERLESS_MS = 10_000;
/** The threshold is this many times the usual duration. */
const FACTOR = 2;
/** Only the newest elections count: the cluster may have changed. */
const ELECTIONS = 31;

/**
 * Derives from past elections how long a cluster may lack a leader before an alarm is raised, for
 * viewers whose alarm settings do not say it. `electionTimeouts`: as the nodes report them, in
 * milliseconds. `usualPause`: between messages, since an election can't be seen faster than the
 * cluster sends. Returns whole seconds.
 */
export function learnedLeaderlessThreshold(
  incidents: readonly Incident[],
  electionTimeouts: readonly number[],
  usualPause: Duration | undefined,
): Duration {
  const elections: number[] = [];
  for (const incident of incidents) {
    if (incident.type !== "leaderless" || incident.winner === undefined) continue;
    if (incident.end !== undefined) elections.push(since(incident.begin, incident.end));
  }
  const usual = median(elections.slice(-ELECTIONS));
  let timeout: number | undefined;
  for (const ms of electionTimeouts) timeout = Math.max(timeout ?? 0, ms);
  const learned =
    usual === undefined && timeout === undefined
      ? DEFAULT_LEADERLESS_MS
      : FACTOR * Math.max(usual ?? 0, timeout ?? 0);
  const least = Math.max(MIN_LEADERLESS_MS, FACTOR * (usualPause ?? 0));
  const wanted = Math.min(MAX_LEADERLESS_MS, Math.max(least, learned));
  return duration(Math.ceil(wanted / 1_000) * 1_000);
}
