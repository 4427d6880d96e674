/**
 * The requests that the demo sends to a member's client port. The command passes in an
 * implementation that uses the etcd bridge's client.
 */
import type { Result } from "#viewer/core/base/index.ts";
import type { NodeRole } from "#viewer/core/protocol/index.ts";

/** The member's own Raft state, read at one instant. */
export interface PolledStatus {
  readonly id: string;
  readonly role: NodeRole;
  readonly term: number;
  /** The id of the member that it voted for in this term; empty if it has not voted. */
  readonly votedFor: string;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader's match index for each member, by id. Empty if this member doesn't lead. */
  readonly progress: ReadonlyMap<string, { readonly match?: number | undefined }>;
}

/** The cluster's member list and alarms, as one member knows them. */
export interface ClusterSurvey {
  /** The members. A member's name is empty until it has started for the first time. */
  readonly members: readonly {
    readonly id: string;
    readonly name: string;
    readonly learner: boolean;
  }[];
  /**
   * The active alarms, such as `quota` or `corrupt`. Undefined if the member didn't report them.
   */
  readonly alarms: readonly string[] | undefined;
}

export interface RpcFailure {
  /** etcd's own error, without the names of its packages. A timeout has none, as it says no cause. */
  readonly reason?: string;
  /**
   * `refused` means that the request had no effect, except that etcd applies the write which
   * exceeds its quota. `error` is any other error that etcd sent.
   */
  readonly kind: "refused" | "timeout" | "error" | "unknown";
}

export interface Pair {
  readonly key: string;
  readonly value: string;
}

/** A key and its value in the store. The value is shortened and its secrets masked, for display. */
export interface StoredPair extends Pair {
  /** The store's revision when the key was last written. */
  readonly revision: number;
}

export interface KeyRange {
  readonly key: string;
  readonly isPrefix?: boolean;
}

export interface StoredRange {
  readonly revision: number;
  readonly pairs: readonly StoredPair[];
}

/**
 * A transaction that puts `ifAbsent` or `ifPresent`, depending on whether the key `guard` exists,
 * and then reads all keys with `prefix`.
 */
export interface GuardedWrite {
  readonly guard: string;
  readonly ifAbsent: readonly Pair[];
  readonly ifPresent: readonly Pair[];
  readonly prefix: string;
}

export interface MemberClient {
  /**
   * Fetches the member's Raft state, or undefined if it doesn't answer. A starting member doesn't
   * answer until it has found a leader.
   */
  readonly status: () => Promise<PolledStatus | undefined>;
  /**
   * Fetches the member list and the alarms without adding an entry to the log, or undefined if the
   * member doesn't answer. `id` is that member's id.
   */
  readonly survey: (id: string) => Promise<ClusterSurvey | undefined>;
  /** Reads keys from the member's local store, for display. Undefined if it doesn't answer. */
  readonly peek: (range: KeyRange) => Promise<StoredRange | undefined>;
  readonly read: (key: string, isLocal: boolean) => Promise<Result<StoredRange, RpcFailure>>;
  readonly write: (write: GuardedWrite) => Promise<Result<StoredRange, RpcFailure>>;
  /** Asks this leader to hand over to the member with that id. */
  readonly moveLeader: (id: string) => Promise<Result<unknown, RpcFailure>>;
  readonly close: () => void;
}
