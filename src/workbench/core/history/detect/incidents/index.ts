export {
  type AlarmText,
  type BandLook,
  type GroupContext,
  type Incident,
  type IncidentGroup,
  type IncidentStep,
  type MessageLosses,
  type NameOfUuid,
  hasExactBeginning,
  incidentDuration,
  type IncidentBase,
  withUnwatched,
} from "./incident.ts";
export {
  type ClusterUpdate,
  type IncidentDetector,
  LATE_ROLE_MS,
  uuidOfChange,
  wasNeverHeard,
  type Pause,
  type TimeSpan,
} from "./incident-detector.ts";
export { Absences } from "./absences.ts";
export { INCIDENT_KINDS, WORST_FIRST, kindOf } from "./kinds.ts";
export { type Absence, absenceSentence, absenceTitle } from "./kinds/absence.ts";
export { electionIncident, electionSentence } from "./kinds/election.ts";
export { type GapChanges, gapMembersText } from "./kinds/gap.ts";
export { isJoin, memberIncident } from "./kinds/member-event.ts";
export { type ProblemIncident, isProblem, problemIncident, worstProblem } from "./kinds/problem.ts";
export type { SnapshotIncident } from "./kinds/snapshot.ts";
export { LEADERSHIPS_LIMIT, type Leadership, Leaderships } from "./leaderships.ts";
export {
  LOSS_TEXTS,
  toldLoss,
  beginsElection,
  hasOutlived,
  deposalText,
  lossSummary,
} from "./leader-loss.ts";
export type { LeaderlessIncident } from "./leaderless-detector.ts";
export { MemberRoles } from "./members.ts";
export {
  type Bound,
  CAUSE_UNKNOWN,
  boundOf,
  heardLateText,
  lengthText,
  namesText,
  roundsToZero,
} from "./phrases.ts";
export { isOneChange, isSettled } from "./kinds/two-leaders.ts";
export { beganWithClaimant } from "./kinds/leaderless.ts";
export { settledAbsences } from "./settled-absences.ts";
export type { LeaderLoss, LossRule, RoleEnd } from "./role-end.ts";
export { quorumAsTold } from "./kinds/quorum.ts";
export { handoverText, longWin, losersText, shortWin, winSentence } from "./win-text.ts";
