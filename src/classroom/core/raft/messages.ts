/** The messages between nodes: the RPCs of the paper, split into requests and replies. */

import type { LogEntry, EntryData, LogIndex, NodeId, Snapshot, Term } from "./log/types.ts";

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's term; 0 for forwarded client requests, which belong to no term. */
  readonly term: Term;
}

/**
 * RequestVote (paper, section 5.2). A pre-vote has the same fields, but asks about the next term.
 */
export interface VoteRequest extends Envelope {
  readonly type: "request-vote" | "pre-vote";
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** The leader asked for this election, so leases do not block it (section 3.10). */
  readonly transfer: boolean;
}

export interface VoteReply extends Envelope {
  readonly type: "request-vote-reply" | "pre-vote-reply";
  readonly granted: boolean;
}

/** The request with which a leader replicates its log (paper, section 5.3). */
export interface AppendEntries extends Envelope {
  readonly type: "append-entries";
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: LogIndex;
}

/** Reply to append-entries and install-snapshot. */
interface AppendEntriesReply extends Envelope {
  readonly type: "append-entries-reply";
  readonly success: boolean;
  /**
   * On success, the index up to which the logs agree. Otherwise the rejected `prevLogIndex`, or 0
   * if the request was rejected for its old term.
   */
  readonly index: LogIndex;
  /** After a rejection: where the follower's log ends, so that the leader can skip. Otherwise 0. */
  readonly lastLogIndex: LogIndex;
}

export type AppendArguments = Omit<AppendEntries, "type">;
export type AppendResult = Omit<AppendEntriesReply, "type" | keyof Envelope>;

interface EtcdHeartbeat extends Envelope {
  readonly type: "heartbeat";
  readonly leaderCommit: LogIndex;
  /** The newest read that waits for a quorum, if there is one. etcd sends "" for none. */
  readonly context?: string;
  /** The leader's clock, if it times a lease. The reply repeats it. */
  readonly sentAt?: number;
}

interface EtcdHeartbeatReply extends Envelope {
  readonly type: "heartbeat-reply";
  readonly sentAt?: number;
  readonly context?: string;
}

/** The paper's heartbeat is an AppendEntries without entries. etcd's says nothing about the log. */
export type Heartbeat = EtcdHeartbeat | (EtcdHeartbeat & AppendArguments);
export type HeartbeatReply = EtcdHeartbeatReply | (EtcdHeartbeatReply & AppendResult);

/** Carries the leader's snapshot to a follower that needs compacted entries (paper, section 7). */
export interface InstallSnapshot extends Envelope {
  readonly type: "install-snapshot";
  readonly snapshot: Snapshot;
}

export type LeaderMessage = AppendEntries | Heartbeat | InstallSnapshot;

/** The requests that a follower forwards to the leader. */
export type LeaderRequest = Envelope &
  (
    | { readonly type: "write-request"; readonly data: EntryData }
    /** A client's read (dissertation, section 6.4). */
    | { readonly type: "read-index"; readonly context: string }
    /** The sender asks to become the leader. */
    | { readonly type: "transfer-leadership" }
  );

interface ReadIndexReply extends Envelope {
  readonly type: "read-index-reply";
  readonly context: string;
  readonly index: LogIndex;
}

export type RaftMessage =
  | VoteRequest
  | VoteReply
  | LeaderMessage
  | AppendEntriesReply
  | HeartbeatReply
  /** The leader asks the receiver to start an election at once (dissertation, section 3.10). */
  | (Envelope & { readonly type: "timeout-now" })
  | LeaderRequest
  | ReadIndexReply;

/** The messages that each role handles in its own way: all except vote requests. */
export type RoleMessage = Exclude<RaftMessage, VoteRequest>;

export function isFromLeader(message: RaftMessage): message is LeaderMessage {
  const { type } = message;
  return type === "append-entries" || type === "heartbeat" || type === "install-snapshot";
}

export function isForLeader(message: RaftMessage): message is LeaderRequest {
  const { type } = message;
  return type === "write-request" || type === "read-index" || type === "transfer-leadership";
}
