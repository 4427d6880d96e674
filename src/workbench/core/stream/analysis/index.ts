export {
  type OutageClock,
  type TimedOutage,
  type Situation,
  type SituationKind,
  type WorstTrouble,
  isFailing,
  assessSituation,
} from "./situation.ts";
export { causesOf, saysAllUnreachable } from "./causes.ts";
export { isOfAbsentMember } from "./main-problem.ts";
export type { MissingMember } from "./members.ts";
export { type Health, describeSituation } from "./health.ts";
export {
  type ClusterState,
  STATES,
  type ClusterHealth,
  isOutageState,
  type MissingEvidence,
  assessHealth,
  assessGroupHealth,
} from "./cluster-health.ts";
export {
  type OrderedKind,
  causesFirst,
  kindRank,
  stopsWrites,
  worstFirst,
} from "./problem-order.ts";
export {
  absenceClause,
  briefsOf,
  candidatesText,
  clausesOf,
  leadersText,
  sentenceAfter,
} from "./reasons.ts";
export { noLeaderText, noLeaderTextOf } from "./no-leader-text.ts";
export { TOO_MANY_MEMBERS } from "./listed-rivals.ts";
