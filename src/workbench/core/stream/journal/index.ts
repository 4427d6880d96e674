export type { JournalEntry, JournalSegment } from "./journal-segment.ts";
export { Journal } from "./journal.ts";
export {
  type CallFact,
  type ReplicationFact,
  type ReplyFact,
  type ReportFact,
  type RequestFact,
  impliedLeaderLog,
  wholeNumber,
  type SnapshotFact,
  endInRefusal,
  readCall,
} from "./log-facts.ts";
export { CELL_MEMBERS_LIMIT, type LogTape, reportOf } from "./log-tape.ts";
export { SegmentReader } from "./segment-reader.ts";
