export { type Disk, type DiskWrite, emptyDisk, applyWrite } from "./log/disk.ts";
export { type Fault, type FaultId, type RaftProperty, FAULTS } from "./faults.ts";
export { mayStand } from "./election.ts";
export type { Mutable } from "./draft.ts";
export type { StepInput, StepOutput } from "./inputs.ts";
export {
  type Log,
  entriesBetween,
  entryAt,
  firstIndex,
  lastIndex,
  lastTerm,
  termAt,
} from "./log/log.ts";
export type { RaftMessage } from "./messages.ts";
export type { RaftNode } from "./node.ts";
export { type RaftOptions, type RaftVariant, RAFT_RULES, optionsFor } from "./options.ts";
export {
  type LogEntry,
  type LogIndex,
  type Membership,
  type MembershipChange,
  NOBODY,
  type NodeChange,
  type NodeId,
  type ReadAnswer,
  type RaftRole,
  type Snapshot,
  type Term,
  membershipOf,
} from "./log/types.ts";
export { isJoint, hasLearner, isMember, isVoter, votersOf } from "./membership.ts";
export { jointVoteResult, jointCommittedIndex, quorumSize } from "./quorum.ts";
export { restartNode } from "./start.ts";
export { step } from "./step.ts";
export { ticksUntilDue } from "./timers.ts";
