export { type LogOutline, outlineOf } from "./history/outline.ts";
export { clockOffsetAt } from "./place/clocks/clocks.ts";
export { explained } from "./recording/explanations.ts";
export { placesOf } from "./causes/evidence.ts";
export { type HistoryChange, LiveHistory } from "./live/live-history.ts";
export { isUndated, withoutYear, writeLogTime } from "./read/log-time.ts";
export { isKnownLogLine, looksLikeLog } from "./read/looks-like-log.ts";
export { type LinePlace, LogReader, type ReadLogs } from "./read/log-reader.ts";
export {
  type LogHistory,
  type MemberEvent,
  type MemberGap,
  type TimedFact,
  historyEnd,
  latestEnd,
  mayHaveLedOn,
} from "./history/log-history.ts";
export { stepsBackNotes } from "./place/clocks/steps-back.ts";
export type { LogMember } from "./place/members/members.ts";
export { fileName, unreadSentence } from "./read/unread-lines.ts";
export { hasLogEnding, logsAmong } from "./read/rotation-names.ts";
export { unwrap } from "./read/wrappers/unwrap.ts";
export { diagnosisOf } from "./causes/log-problems.ts";
export {
  type FailedRun,
  byFirstAttempt,
  failedCount,
  failedRuns,
  isStreak,
  isInChurn,
} from "./history/attempts.ts";
export type { Handover } from "./history/handovers.ts";
export { hasWonAlone } from "./history/majority.ts";
export {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  beforeProblem,
  changesUpTo,
  tallyAfter,
  tallyAt,
  wavesIn,
} from "./history/all-groups.ts";
export { hasRoles, historyOf, wholeHistoryOf } from "./analyse.ts";
export { plainHistory } from "./history/history.ts";
export { recordingParts, recordingText } from "./recording/history-recording.ts";
export type { TimedMessage } from "./recording/to-recording.ts";
export { type FrequentWarning, aroundTrouble, frequentWarnings } from "./causes/unexplained.ts";
export { natsPeerId } from "./read/systems/index.ts";
export { unfolded } from "./read/forms/field-lines.ts";
export { possibleWriters } from "./place/members/possible-writers.ts";
export { isAddress, isWildcardAddress } from "./place/members/addresses.ts";
export { ENDS_TOO_SOON } from "./history/health-doubts.ts";
export { between, firstFrom, lastBy, leadershipFrom } from "./history/fact-index.ts";
export { type GroupsHealth, type LogStatus, assessAllGroups, statusAt } from "./causes/status.ts";
export { CLOCK_ERROR_MS, NOTICE_MS } from "./read/times.ts";
export { findNewerTerm } from "./history/lost-leaders.ts";
export { hasCauseNear, unexplainedLoss } from "./causes/unexplained.ts";
export { ReadAhead, type ThreadEvent, type Threads, transferListOf } from "./files/read-ahead.ts";
export {
  type ReadOptions,
  noRaftError,
  noRaftText,
  readAlone,
  readLogs,
} from "./files/read-logs.ts";
