/** The state of a node that two implementations of Raft can be compared by. */

import {
  type LogEntry,
  type LogIndex,
  type Membership,
  type NodeId,
  type RaftNode,
  type RaftRole,
  type Term,
  firstIndex,
} from "#classroom/core/raft/index.ts";

export interface NodeSummary {
  readonly id: NodeId;
  readonly role: RaftRole;
  readonly term: Term;
  readonly vote: NodeId;
  readonly leader: NodeId;
  readonly commitIndex: LogIndex;
  readonly applied: LogIndex;
  readonly membership: Membership;
  /** Index of the first entry after the snapshot, whether that entry exists or not. */
  readonly firstIndex: LogIndex;
  readonly log: readonly LogEntry[];
}

export function summaryOf(node: RaftNode): NodeSummary {
  const { id, role, term, vote, leader, commitIndex, applied, membership, log } = node;
  return {
    id,
    role,
    term,
    vote,
    leader,
    commitIndex,
    applied,
    membership,
    firstIndex: firstIndex(log),
    log: log.entries,
  };
}
