export { type Explanation, readExplanation } from "./explanation.ts";
export {
  EFFECTS,
  type Effect,
  type Evidence,
  type FailingLink,
  type LastSign,
  type LinkFault,
  type NextStep,
  type Problem,
  type ReportedProblem,
  type Sides,
  lastsAt,
  readProblem,
  repeats,
  shiftProblem,
} from "./problem.ts";
export { type Frame, FrameDecoder, RecentTexts } from "./frame-decoder.ts";
export type {
  DeliveryOutcome,
  EventMessage,
  Message,
  NodeChangeAction,
  NodeChangeMessage,
  NodeReport,
  StateMessage,
} from "./message.ts";
export { NODE_FIELDS, type NodeField, type NodeFields } from "./node-fields.ts";
export { FRAME_LIMIT, decode } from "./decode.ts";
export { type DecodeResult, LEFT_OUT_TYPE } from "./decode-message.ts";
export { type DecodeError, type RefusalReason, EXCERPT_LENGTH } from "./refusal.ts";
export {
  LABEL_LIMIT,
  detailsLabel,
  findLostMeaning,
  readDetails,
  withMemberNames,
} from "./details.ts";
export { familyOf, isPlainName, isReplyTo, splitReply, unquoted } from "./details-kind.ts";
export { frameParts } from "./frame-parts.ts";
export { base64FrameText, binaryFrameText, notTextSentence } from "./binary-frame.ts";
export { type Dialect, encode, encodeSafely } from "./encode.ts";
export { LOW_NUMBER, RAFT_NUMBERS, type RaftFacts, raftFacts } from "./raft-facts.ts";
export { ownField, optionalText } from "./read-field.ts";
export { type NodeFlag, type NodeState, parseNodeState, roleText } from "./node-state.ts";
export {
  type NodeRole,
  followsLeader,
  hasElectionTimer,
  isCampaigning,
  lacksVote,
} from "./roles.ts";
export {
  KNOWN_KINDS,
  type KnownKind,
  UNREAD,
  isHeartbeat,
  isLeaderKind,
  isReply,
  knownKindOf,
  requestKindOf,
  withoutUnread,
} from "./kinds.ts";
export { ODD_TIME, isPlausibleTime } from "./odd-time.ts";
export {
  type Origin,
  type Reach,
  type ReportedCut,
  type Maker,
  carriedOverOrigin,
  originTraits,
  listsLate,
  readOrigin,
} from "./origin.ts";
export { electionKindOf, preVoteKindOf, isVoteGranted, mentionsVote } from "./votes.ts";
export { ownLine } from "./own-line.ts";
export { SECRETS, redactFrame } from "./redaction.ts";
export { type ClusterState, STATES, type ReportedHealth, readStatus } from "./source-status.ts";
export {
  type LogPosition,
  type MessageShifts,
  ElectionFields,
  type Shift,
  isRaftField,
  numberOf,
  positionOf,
} from "./raft-fields.ts";
export { RaftFields } from "./log-fields.ts";
export { isBehind } from "./raft-fields.ts";
export type {
  DemoAction,
  DemoChoices,
  DemoCommand,
  MemberAction,
  RetryAction,
  StoryAction,
} from "./demo-actions.ts";
export {
  type ClientRequest,
  type RequestObstacle,
  type RequestOutcome,
  REQUESTS_LIMIT,
  VALUE_LIMIT,
} from "./client-request.ts";
export { ORIGIN_FRAME, PRINTED_ORIGIN } from "./printed-origin.ts";
export {
  type ExporterHabits,
  committedIn,
  habitsOf,
  type TimeoutRange,
  timeoutRangeOf,
} from "./habits.ts";
export { ENTRIES_LIMIT, type EntryName, type NamedEntry, entryName } from "./entry-name.ts";
export {
  CANDIDATE_INTERVAL_MS,
  EXACT_MS,
  IN_FLIGHT_MS,
  JITTER_MS,
  LATE_REPORT_MS,
  FIRST_CALLS_MS,
  REACTION_MS,
  REVISION_MS,
  SHORTEST_GAP_MS,
  SKEW_MS,
  STAGGER_MS,
  STEADY_MS,
} from "./times.ts";
export { RAFT_WORDS, TOO_LONG, namesFailure } from "./details-proof.ts";
export { CommandHasher, isHashed, keysOfCommand } from "./command-hash.ts";
export { findSharedUuid } from "./shared-uuid.ts";
export { isLeaderReply, readsAsReply, usualKindOf } from "./usual-kind.ts";
