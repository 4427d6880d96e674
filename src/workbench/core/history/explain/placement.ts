/**
 * The order in which incidents are explained. `episodesOf` looks for an incident's cause only among
 * those before it, but a cause is often noticed after its effect. So each sort of incident gets a
 * head start, and is sorted as if it had begun that much earlier.
 *
 * For example, the leader is lost at 20 s, and the partition that cut it off shows only at 24 s.
 * With its head start of 14 s, the partition is sorted at 10 s, and so can explain the outage.
 */
import { STAGGER_MS, REACTION_MS } from "#viewer/core/protocol/index.ts";
import type { Incident } from "../detect/incidents/index.ts";
import { isFault, isOutageIncident, isReported, isPartition } from "./subjects.ts";

/** How long after its end a fault can explain anything, such as the snapshot for a member. */
export const FAULT_EXPLAINS_MS = 30_000;

/** How long before its beginning each sort of incident is placed. Each can explain those below. */
const HEAD_START_MS = {
  reportedProblem: FAULT_EXPLAINS_MS,
  partition: 2 * REACTION_MS,
  memberEvent: REACTION_MS + 2 * STAGGER_MS,
  absence: REACTION_MS + STAGGER_MS,
  otherFault: REACTION_MS,
  outage: 0,
  /** Just behind an outage of the same instant. */
  consequence: -0.5,
} as const;

/** The incident's sort key. It changes no time that users see. */
export function placeOf(incident: Incident): number {
  return incident.begin - headStartOf(incident);
}

function headStartOf(incident: Incident): number {
  if (isPartition(incident)) return HEAD_START_MS.partition;
  if (incident.type === "member-event") return HEAD_START_MS.memberEvent;
  if (incident.type === "absence") return HEAD_START_MS.absence;
  if (isFault(incident)) return HEAD_START_MS.otherFault;
  if (isOutageIncident(incident)) return HEAD_START_MS.outage;
  return isReported(incident) ? HEAD_START_MS.reportedProblem : HEAD_START_MS.consequence;
}
