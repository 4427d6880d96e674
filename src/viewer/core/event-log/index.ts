/**
 * The event log: a ring buffer of the messages between nodes, with notes of what changed among
 * them. The intake appends to it, and the graph, the lists and the detectors read it. Begin at
 * event-log.ts.
 */
export { type EventLogColumns, OUTCOME, VOTE, RECORD, isLostAt } from "./columns.ts";
export {
  type ClusterSnapshot,
  type InitialMembers,
  EventLogCursor,
  type EventLogListener,
  instantOfRecord,
} from "./event-log-cursor.ts";
export type { Note, PauseKind, RequestNote } from "./notes.ts";
export {
  DEFAULT_CAPACITY,
  MEMORY_PER_RECORD,
  RESERVED_KINDS,
  type EventLogEvent,
  type EventLog,
  createEventLog,
} from "./event-log.ts";
export type { VoteFacts } from "./vote-facts.ts";
export { type Edges, NEVER_ARRIVED, NO_EDGE, type TrafficCounts } from "./traffic.ts";
export { FAILURE_LOOKBACK } from "./failures.ts";
export { type FrameText, KeptFrames } from "./kept-frames.ts";
