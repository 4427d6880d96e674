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

export interface CallFailure {
  readonly text: string;
  /** After all but `refused`, the request may still take effect. */
  readonly kind: "refused" | "timeout" | "unknown";
}

export interface MemberClient {
  /** Undefined without an answer. A member that starts gives none until it has found a leader. */
  readonly status: () => Promise<MemberStatus | undefined>;
  readonly put: (key: string, value: string) => Promise<Result<unknown, CallFailure>>;
  /** Asks this leader to hand over to the member with that id. */
  readonly moveLeader: (id: string) => Promise<Result<unknown, CallFailure>>;
  readonly close: () => void;
}
