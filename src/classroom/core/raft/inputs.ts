/** The inputs of a node, and the output of one step. */

import type { DiskWrite } from "./log/disk.ts";
import type { RaftMessage } from "./messages.ts";
import type { RaftNode } from "./node.ts";
import type {
  LogEntry,
  LogIndex,
  MembershipChange,
  NodeId,
  ReadAnswer,
  Snapshot,
} from "./log/types.ts";

export type StepInput =
  | { readonly type: "message"; readonly message: RaftMessage }
  /** Time passes: between 1 and `ticksUntilDue(node)` ticks at once. */
  | { readonly type: "tick"; readonly count: number }
  /** The election timeout runs out now. */
  | { readonly type: "campaign" }
  | { readonly type: "propose"; readonly value: string }
  | { readonly type: "change-members"; readonly change: MembershipChange }
  | { readonly type: "transfer-leadership"; readonly transferee: NodeId }
  /** `context` identifies the read in its answer. It must not be empty and should be unique. */
  | { readonly type: "read"; readonly context: string }
  /** `data` is the state machine after entry `index`; the log up to there can be dropped. */
  | { readonly type: "compact"; readonly index: LogIndex; readonly data: string }
  /** The last message to that node could not be delivered. */
  | { readonly type: "report-unreachable"; readonly node: NodeId }
  /** Whether a snapshot reached that node. */
  | { readonly type: "report-snapshot"; readonly node: NodeId; readonly succeeded: boolean }
  /** Makes the election timeout run out after this many ticks (at least 1). */
  | { readonly type: "set-election-timer"; readonly ticksLeft: number };

/** The result of a step, in the order in which it must be processed. */
export interface StepOutput {
  /** The node after the input. The node before stays unchanged. */
  readonly node: RaftNode;
  /** Must be on disk before any message is sent; undefined when nothing changed. */
  readonly write: DiskWrite | undefined;
  readonly messages: readonly RaftMessage[];
  /** A snapshot from the leader: the state machine restarts from it, before `committed`. */
  readonly restore: Snapshot | undefined;
  /**
   * Newly committed entries, in order, for the state machine. Membership changes among them are
   * already in force.
   */
  readonly committed: readonly LogEntry[];
  /** The nodes that the changes in `committed` have removed from the cluster. */
  readonly removed: readonly NodeId[];
  readonly reads: readonly ReadAnswer[];
  /** Why the input was rejected, as a sentence. */
  readonly refusal?: string;
}
