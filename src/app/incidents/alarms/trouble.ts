/** Finds the incident behind a trouble that the header shows, and says what caused it. */
import type { Instant } from "../../../core/base/index.ts";
import type { AlarmType } from "../../../core/history/alarms/index.ts";
import {
  type Incident,
  type LeaderLoss,
  type NameOfUuid,
  groupIncidents,
} from "../../../core/history/incidents/index.ts";
import type { Trouble } from "../../../core/stream/analysis/index.ts";
import type { Session } from "../../store/index.ts";
import { alarmsText } from "../alarms.text.ts";
import { sessionIncidents } from "../session-incidents.ts";

/** What the header calls an alarm; it has no words of its own for the others. */
export const TROUBLE_OF: Readonly<Partial<Record<AlarmType, Trouble>>> = {
  "quorum-lost": "no-majority",
  "no-leader": "no-leader",
  "two-leaders": "two-leaders",
  "quorum-at-risk": "at-risk",
};

const INCIDENT_OF: Readonly<Record<Trouble, Incident["type"]>> = {
  "no-majority": "quorum-lost",
  "no-leader": "leaderless",
  "two-leaders": "two-leaders",
  "at-risk": "quorum-at-risk",
};

/** The newest one that lasts at that instant. */
export function incidentOf(session: Session, trouble: Trouble, at: Instant): Incident | undefined {
  const wanted = INCIDENT_OF[trouble];
  return sessionIncidents(session).list.findLast(
    ({ type, begin, end }) => type === wanted && begin <= at && (end === undefined || at <= end),
  );
}

/** When the outage began that it belongs to: that is where its cause can be seen. */
export function outageBegin(session: Session, incident: Incident): Instant {
  const groups = groupIncidents(sessionIncidents(session).list);
  const group = groups.findLast(({ incidents }) => incidents.includes(incident));
  return group?.begin ?? incident.begin;
}

export function causeText({ uuid, how, transferredTo }: LeaderLoss, nameOf: NameOfUuid): string {
  return transferredTo === undefined
    ? alarmsText.lost[how](nameOf(uuid))
    : alarmsText.handsOver(nameOf(uuid), nameOf(transferredTo));
}
