export { ElectionTimers, type ReportedTimer } from "./election-timers.ts";
export { EXPLANATIONS_LIMIT, Explanations } from "./explanations.ts";
export { Problems, carriedProblems, lastingAmong } from "./problems.ts";
export type { ReportedProblem } from "../protocol/index.ts";
export { Observer, type ConnectionStatus, CATCH_UP_MS } from "./observer.ts";
export { ObserverJournal } from "./journal.ts";
export {
  type JournalEntry,
  type JournalFrame,
  type JournalSegment,
  STATUS,
  UNDERSTOOD,
} from "./journal-segment.ts";
export { LastNumbers, MESSAGE, type MessageWriter, REFUSAL, STATE } from "./message-log.ts";
export { FLOAT_BYTES, type NumberLog } from "./number-log.ts";
export type { Template, TemplateTable } from "./templates.ts";
export { type NumberedRefusal, NO_COUNTS, type ProtocolCounts, REFUSALS_LIMIT } from "./tally.ts";
export {
  type LeaderTerm,
  type MessageTime,
  type Replies,
  JUDGED_NODES_LIMIT,
  REPLICATION_TIMEOUT_MS,
  UNANSWERED_ROUNDS,
  elapsed,
} from "./replies.ts";
export {
  type CallFact,
  type ReplicationFact,
  type ReplyFact,
  type ReportFact,
  type RequestFact,
  impliedLeaderLog,
  wholeNumber,
} from "./log-facts.ts";
export { CELL_MEMBERS_LIMIT, type LogTape, TAPE_LIMIT, reportOf } from "./log-tape.ts";
export { type SnapshotFact, endInRefusal, readCall } from "./log-facts.ts";
