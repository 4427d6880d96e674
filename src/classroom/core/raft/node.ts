/** One node as plain data: everything that it knows. */

import type { Log } from "./log/log.ts";
import type { RaftOptions } from "./options.ts";
import type { LogIndex, Membership, NodeId, RaftRole, Term } from "./log/types.ts";

/** A leader's view of one member's log. */
export interface MemberProgress {
  readonly node: NodeId;
  /** The highest entry that is known to be on the member's disk. */
  readonly matchIndex: LogIndex;
  /** The next entry to send. By the paper only a reply moves it; etcd moves it as it sends. */
  readonly nextIndex: LogIndex;
  /**
   * `probe`: one message at a time, to find where the logs agree. `replicate`: a stream of messages
   * without waiting for replies. `snapshot`: nothing, until the snapshot has arrived.
   */
  readonly state: "probe" | "replicate" | "snapshot";
  /** Index of the snapshot in flight; 0 for none. */
  readonly pendingSnapshot: LogIndex;
  /** The member has answered since the last quorum check. */
  readonly recentActive: boolean;
  /**
   * Sent entries await a reply, and must not be repeated yet. etcd sets this only while probing.
   */
  readonly probeSent: boolean;
  /** While replicating: the last index of each message in flight, oldest first. */
  readonly inflight: readonly LogIndex[];
}

/** Immutable: `step` returns a new node, which shares whatever did not change. */
export interface RaftNode {
  readonly id: NodeId;
  readonly options: RaftOptions;
  readonly role: RaftRole;
  readonly term: Term;
  /** The candidate that this node voted for in this term. */
  readonly vote: NodeId;
  readonly leader: NodeId;
  readonly log: Log;
  readonly commitIndex: LogIndex;
  /** Index of the last entry that the state machine has applied. */
  readonly applied: LogIndex;
  /**
   * The membership in force: the latest in the log, committed or not (paper, section 6). In etcd it
   * is the applied one.
   */
  readonly membership: Membership;
  /** The membership after the entry `applied`. */
  readonly appliedMembership: Membership;
  /** A leader's view of each member, itself included, sorted by node. Empty for other roles. */
  readonly progress: readonly MemberProgress[];
  /** The answer of each node to this node's candidacy. */
  readonly votes: readonly { readonly node: NodeId; readonly granted: boolean }[];
  /** The node that leadership is being transferred to; NOBODY when there is no transfer. */
  readonly transferee: NodeId;
  /** No membership change may be proposed before this entry is applied. */
  readonly pendingChangeIndex: LogIndex;
  /** Ticks since the election timer started. For a leader: since its last quorum check. */
  readonly electionElapsed: number;
  /** Ticks since the last round of heartbeats. Only leaders count them. */
  readonly heartbeatElapsed: number;
  /** The current election timeout in ticks, drawn at random. */
  readonly electionTimeout: number;
  /** State of the random generator for election timeouts. */
  readonly random: number;
  /** Reads that wait until the leader has committed an entry of its own term. */
  readonly earlyReads: readonly ReadRequest[];
  /** Reads that wait for a round of heartbeats, oldest first. */
  readonly pendingReads: readonly PendingRead[];
  /** The leader's lease. Present only if the option `readOnly` is "timed-lease". */
  readonly lease?: Lease | undefined;
  /** Index of the last entry on disk. It is the end of the log, unless a rule is switched off. */
  readonly writtenTo: LogIndex;
}

/** A leader's timed lease. Its times are ticks since the node became the leader. */
interface Lease {
  readonly now: number;
  /** For each member, the sending time of the latest heartbeat that it has answered. */
  readonly answered: Readonly<Record<NodeId, number>>;
}

export interface ReadRequest {
  /** The node that gets the answer; NOBODY for a client of this node. */
  readonly from: NodeId;
  readonly context: string;
}

interface PendingRead extends ReadRequest {
  /** The commit index when the read arrived. */
  readonly index: LogIndex;
  /** The nodes that have confirmed the leadership since the read arrived. */
  readonly acknowledged: readonly NodeId[];
}
