export type { Candidacy, Incident, LeaderLoss, LeaderlessIncident } from "./incident.ts";
export { incidentDuration } from "./incident.ts";
export { type IncidentFigures, incidentFigures } from "./incident-figures.ts";
export { INCIDENTS_LIMIT } from "./incident-fold.ts";
export { type IncidentGroup, groupIncidents, mainIncident } from "./incident-group.ts";
export {
  type GroupContext,
  groupSentence,
  groupTitle,
  isHandover,
  titleSince,
} from "./group-text.ts";
export { type IncidentStep, groupSteps } from "./group-steps.ts";
export { LossCounter, type MessageLosses, countLosses } from "./message-losses.ts";
export { uuidOfChange } from "./incident-detector.ts";
export { Members } from "./members.ts";
export { IncidentReader } from "./read-incidents.ts";
export {
  type NameOfUuid,
  LOSS_TEXTS,
  incidentKindText,
  incidentSentence,
  incidentTitle,
} from "./incident-text.ts";
export { activeAs } from "./quorum-text.ts";
