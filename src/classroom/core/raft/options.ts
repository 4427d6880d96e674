/** A node's configuration, and its defaults. */

import type { FaultId } from "./faults.ts";
import type { NodeId } from "./log/types.ts";

/**
 * `paper`: the Raft paper and the dissertation. `etcd`: etcd 3.4, where it differs from them.
 * `hybrid`: the paper's timers, disk and membership with etcd's RPCs, for links of version 2.
 */
export const RAFT_RULES = ["paper", "hybrid", "etcd"] as const;

export type RaftVariant = (typeof RAFT_RULES)[number];

export interface RaftOptions {
  readonly id: NodeId;
  readonly rules: RaftVariant;
  /** Election timeouts are random, from `electionTicks` to `2 * electionTicks - 1`. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** The election timer never runs out by itself, as if its timeout were endless. */
  readonly holdsTimer?: boolean;
  /** Check that an election could be won before starting it (dissertation, section 9.6). */
  readonly preVote: boolean;
  /** A leader steps down when it has heard from no quorum for an election timeout (section 6.2). */
  readonly checkQuorum: boolean;
  /**
   * How a leader confirms its leadership before a read: by a round of heartbeats, by etcd's lease,
   * or by the dissertation's, which is timed from the heartbeats that a majority has answered.
   */
  readonly readOnly: "safe" | "lease" | "timed-lease";
  /** Maximum number of append-entries messages in flight to one follower. */
  readonly maxInflight: number;
  readonly maxEntriesPerMessage: number;
  /** Followers reject writes instead of forwarding them to the leader. */
  readonly disableProposalForwarding: boolean;
  /** Seed of the random election timeouts; a 32-bit integer. */
  readonly seed: number;
  /** The rules of Raft that are switched off; none in real Raft. */
  readonly broken: readonly FaultId[];
}

/** Defaults: election timeouts of 10 to 19 ticks, and a heartbeat with every tick. */
export function optionsFor(
  id: NodeId,
  changes: Partial<Omit<RaftOptions, "id">> = {},
): RaftOptions {
  return {
    id,
    rules: "paper",
    electionTicks: 10,
    heartbeatTicks: 1,
    preVote: false,
    checkQuorum: false,
    readOnly: "safe",
    maxInflight: 256,
    maxEntriesPerMessage: 64,
    disableProposalForwarding: false,
    seed: id,
    broken: [],
    ...changes,
  };
}
