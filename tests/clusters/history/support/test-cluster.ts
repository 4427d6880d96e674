/** What a fault needs of a real cluster, whichever system it is. Members go by short names. */
import type { ServerProcess } from "../../support/servers.ts";

/** A member that is cut off receives nothing, sends nothing, or both. */
export type Cut = "both" | "receives-nothing" | "sends-nothing";

/** The member's own answer to the question who leads. */
export interface MemberStatus {
  readonly isLeader: boolean;
  readonly term: number;
}

/** By what a member keeps on its disk. */
export interface VoteOnDisk {
  readonly term: number;
  readonly from: string;
  readonly for: string;
}

export interface TestCluster {
  readonly version: string;
  /** Those that belong to it now. */
  readonly names: readonly string[];
  /** Every log, also of members that were removed. */
  readonly logFiles: ReadonlyMap<string, string>;
  readonly process: (name: string) => ServerProcess;
  /** Undefined if it does not answer. */
  readonly status: (name: string) => Promise<MemberStatus | undefined>;
  readonly restart: (name: string) => Promise<void>;
  readonly transfer: (from: string, to: string) => Promise<void>;
  readonly cut: (name: string, cut: Cut) => Promise<void>;
  readonly heal: () => Promise<void>;
  /** Each write to its disk takes so much longer from now on; 0 ends it. */
  readonly slowDisk: (name: string, delayMs: number) => Promise<void>;
  /** Resolves with the name of the new member. */
  readonly add: () => Promise<string>;
  readonly remove: (name: string) => Promise<void>;
  /** So that there is something to write to a disk. */
  readonly write: () => Promise<void>;
  /** Undefined if the system keeps none that can be read. */
  readonly votes: () => Promise<readonly VoteOnDisk[] | undefined>;
}
