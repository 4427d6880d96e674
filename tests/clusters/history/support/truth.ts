/** What truly happened to a cluster: what the script did, and what the members answered. */
import type { CauseKind } from "#diagnosis/core/logs/history/log-history.ts";
import type { VoteOnDisk } from "./test-cluster.ts";

/** Elections from `at` on are caused by one of these, until the next mark. */
export interface CauseMark {
  readonly at: number;
  /** Several where the logs can't tell one from the other. None: there must be no election. */
  readonly causes: readonly CauseKind[];
  readonly member?: string;
}

/** Something that the history must say beside the elections. */
export interface ExpectedEvent {
  readonly type: string;
  readonly member: string;
}

export interface FaultTruth {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly marks: readonly CauseMark[];
  readonly events: readonly ExpectedEvent[];
}

/** A member said that it leads, from the first to the last such answer. */
export interface LeaderTruth {
  readonly name: string;
  readonly term: number;
  readonly from: number;
  to: number;
}

export interface Truth {
  readonly system: string;
  readonly faults: readonly FaultTruth[];
  readonly leaders: readonly LeaderTruth[];
  readonly votes?: readonly VoteOnDisk[];
}
