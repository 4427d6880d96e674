/** An alarm is an incident that has lasted long enough: its kind says how long. */
import type { Instant } from "../../base/index.ts";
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
