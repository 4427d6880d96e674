export { type TimelineColumns, OUTCOME, VOTE, RECORD } from "./columns.ts";
export {
  type ClusterSnapshot,
  type InitialMembers,
  TimelineCursor,
  type TimelineListener,
  initialMembers,
  instantOf,
} from "./timeline-cursor.ts";
export type { Interner } from "./interner.ts";
export type { Note } from "./notes.ts";
export {
  DEFAULT_CAPACITY,
  MEMORY_PER_RECORD,
  OTHER_WORDS,
  RESERVED_KINDS,
  type TimelineEvent,
  type Timeline,
  createTimeline,
} from "./timeline.ts";
export type { VoteFacts } from "./vote-facts.ts";
export { EDGE_LIMIT, type Edges, NO_EDGE, type TrafficCounts } from "./traffic.ts";
