export { clockOffsetAt } from "./clocks/clocks.ts";
export { explained, explanationsOf, placesOf } from "./explanations.ts";
export { cellsIn } from "./forms/table-cells.ts";
export { type HistoryChange, LiveHistory } from "./live/live-history.ts";
export { isUndated, nearestZone, writeLogTime } from "./log-time.ts";
export { looksLikeLog } from "./looks-like-log.ts";
export { type LinePlace, LogReader, type PackedLog, type ReadLogs } from "./log-reader.ts";
export {
  type CauseKind,
  type LogElection,
  type LogHistory,
  type MemberEvent,
  type MemberGap,
  type TimedFact,
  historyEnd,
} from "./log-history.ts";
export { stepsBackNotes } from "./clocks/steps-back.ts";
export { mixedLinesNote } from "./members/anonymous-sources.ts";
export type { LogMember } from "./members/members.ts";
export { unreadSentence } from "./unread-lines.ts";
export { unwrap } from "./wrappers/unwrap.ts";
export { type LogDiagnosis, diagnosisOf } from "./problems/diagnose.ts";
export {
  type ElectionTry,
  type FailedRun,
  failedCount,
  failedRuns,
  isEpisode,
  isInChurn,
  triesIn,
} from "./history/election-runs.ts";
export {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  beforeProblem,
  changesUpTo,
  tallyAfter,
  tallyAt,
  wavesIn,
} from "./groups/all-groups.ts";
export { changesWhere, firstChangeAfter } from "./history/status-changes.ts";
export { wholeHistoryOf } from "./groups/whole-history.ts";
export { historyOf, plainHistory } from "./history.ts";
export { recordingParts, recordingText } from "./history-recording.ts";
export { type TimedMessage, eachMessageOf, messagesOf } from "./to-recording.ts";
export {
  type FrequentWarning,
  aroundTrouble,
  frequentWarnings,
} from "./warnings/frequent-warnings.ts";
export { natsPeerId, systemNamed } from "./systems/index.ts";
export { unfolded } from "./forms/field-lines.ts";
export { possibleWriters } from "./members/possible-writers.ts";
export { isAddress } from "./members/addresses.ts";
export { placeIn } from "./forms/turned-log.ts";
export { ENDS_TOO_SOON } from "./groups/untried-win.ts";
export { firstFrom, firstReignFrom } from "./history/fact-index.ts";
export { buffersOf } from "./records/packed-records.ts";
export { exceededLimit } from "./members/cluster-limits.ts";
