export {
  type EntryId,
  type MemberLog,
  type ReplicatedLogs,
  type ShownName,
  cellAt,
} from "./logs.ts";
export { type TermRun, joined, overlay, termInRuns, within } from "./term-runs.ts";
export type {
  AnsweredCall,
  CatchUp,
  Check,
  Evidence,
  FirstSeen,
  MemberReturn,
  OldLeader,
  LogBar,
  LogBars,
  LogCall,
  ReplicatedLogHistory,
  LogMoment,
  LogView,
  SettledWrites,
  Standing,
  MemberMoment,
  MemberStep,
  WriteFacts,
} from "./view.ts";
export { LATE_COMMIT_MS } from "./view.ts";
export { CATCH_UP_LIMIT_MS, GapTrend, willCatchUp } from "./trend.ts";
export { EntryIds } from "./entry-ids.ts";
export type { SentSnapshot } from "./logs.ts";
export { describeSnapshot } from "./snapshot-text.ts";
export {
  LETTERS,
  WHY_NO_OP,
  describeNoOp,
  entriesText,
  isOpeningNoOp,
  letterOf,
  nameIn,
  nameKey,
  nameText,
} from "./entry-names.ts";
export { commitSentence } from "./commit-sentence.ts";
export { type Sentence, share, whyEarlierTermWaits } from "./commit-text.ts";
export {
  commitMs,
  describeCommit,
  describeTaking,
  describeLateCommit,
  describeLoss,
  describeReplacement,
} from "./settled-text.ts";
export { type LogColumn, endsAround, joinColumns } from "./log-columns.ts";
export { WHY_TWO_TERMS, hasTwoTerms, termsOfCopies } from "./two-terms.ts";
