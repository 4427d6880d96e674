/** What is asked of a member at its client port. The entry point passes in the bridge's client. */
import type { Result } from "../../src/core/base/index.ts";
import type { NodeRole } from "../../src/core/stream/protocol/index.ts";

/** The member's own Raft state, read at one instant. */
export interface MemberStatus {
  readonly id: string;
  readonly role: NodeRole;
  readonly term: number;
  /** Empty if it gave no vote in its term. */
  readonly votedFor: string;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** By the id of every member. Empty except on the leader. */
  readonly progress: ReadonlyMap<string, { readonly match?: number | undefined }>;
}

/** What a member has applied about the whole cluster. */
export interface ClusterSurvey {
  /** A name is empty until that member has run. */
  readonly members: readonly {
    readonly id: string;
    readonly name: string;
    readonly learner: boolean;
  }[];
  /** The kinds of problem that etcd's alarms stand for. Undefined if the member doesn't tell. */
  readonly alarms: readonly string[] | undefined;
}

export interface CallFailure {
  readonly text: string;
  /** After all but `refused`, the request may still take effect. An `error` is etcd's own. */
  readonly kind: "refused" | "timeout" | "error" | "unknown";
}

export interface Pair {
  readonly key: string;
  readonly value: string;
}

/** Its value is shortened and masked, ready to be shown. */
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

/** One transaction. It puts pairs, depending on the key `guard`, and then reads `prefix`. */
export interface GuardedWrite {
  readonly guard: string;
  readonly ifAbsent: readonly Pair[];
  readonly ifPresent: readonly Pair[];
  readonly prefix: string;
}

export interface MemberClient {
  /** Undefined without an answer. A member that starts gives none until it has found a leader. */
  readonly status: () => Promise<MemberStatus | undefined>;
  /** Undefined without an answer. It adds no entry to the log. `id` is the member's own. */
  readonly survey: (id: string) => Promise<ClusterSurvey | undefined>;
  /** Looks into the member's own store, for the picture. Undefined without an answer. */
  readonly peek: (range: KeyRange) => Promise<StoredRange | undefined>;
  readonly read: (key: string, isLocal: boolean) => Promise<Result<StoredRange, CallFailure>>;
  readonly write: (write: GuardedWrite) => Promise<Result<StoredRange, CallFailure>>;
  /** Asks this leader to hand over to the member with that id. */
  readonly moveLeader: (id: string) => Promise<Result<unknown, CallFailure>>;
  readonly close: () => void;
}
