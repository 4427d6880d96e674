/** The facts of a cluster at one time: only what its members reported. */
import { compareNames } from "../../src/core/base/index.ts";

/** The leader's view of one member. */
export interface LogProgress {
  /** The last index at which that member's log is known to match the leader's. */
  readonly match: number;
}

/** A leader's counters, which only rise, by the uuid of the other member. */
export interface TrafficCounters {
  /** When they were read, Unix time in milliseconds. */
  readonly at: number;
  readonly sentBytes: ReadonlyMap<string, number>;
  readonly receivedBytes?: ReadonlyMap<string, number>;
  /** Snapshots that arrived. */
  readonly snapshotsSent?: ReadonlyMap<string, number>;
  /** The counters cover all traffic between the two, not Raft's alone. */
  readonly includesOtherTraffic?: boolean;
  /** The progress at that time. It shows whether the bytes held entries or only heartbeats. */
  readonly progress?: ReadonlyMap<string, LogProgress>;
}

/** When a leader last heard from one member. Each new time means that a message was answered. */
export interface Contact {
  /** Unix time in milliseconds by the leader's clock; compare only times of the same leader. */
  readonly at: number;
  /** A counter that rises with every write. When it rose, the message held entries. */
  readonly writes?: number;
}

/** What slowed a member down since its process started, as it counts itself. */
export interface SlownessCounters {
  /** Heartbeats that it sent too late as leader. */
  readonly lateHeartbeats?: number;
  readonly slowApplies?: number;
  readonly slowDiskWrites?: number;
  /** Changes of the leader that it has seen. */
  readonly leaderChanges?: number;
}

export type MemberRole = "leader" | "candidate" | "pre-candidate" | "follower";

/** `isolated`: running, but cut off from the others. `unclear`: running, and possibly cut off. */
export type MemberCondition = "running" | "down" | "isolated" | "unclear";

/** One member. What is absent is unknown; nothing is guessed. */
export interface MemberFacts {
  /** Identifies it in this cluster and is never reused: the `uuid` of the Export API. */
  readonly id: string;
  readonly name: string;
  /** Its address for clients, shown as it is. */
  readonly addr: string;
  /** It receives the log and has no vote. */
  readonly learner: boolean;
  /**
   * Why it does not answer us, in a few words without `|`; absent while it does. The other facts
   * keep their last values, to be compared with the next ones. Alone it does not mean that the
   * member is down.
   */
  readonly silent?: string;
  /** What others report about a silent member, or what an answering one reports about itself. */
  readonly condition?: MemberCondition;
  /** The member is silent, and others report that it leads. */
  readonly isNamedLeader?: boolean;
  /** It is the leader, but we can't see which members reply to it. */
  readonly isUnasked?: true;
  readonly role?: MemberRole;
  /**
   * Anything else worth knowing, in a few words without `|`, such as which member says that this
   * one leads. Always present without a role, to say why.
   */
  readonly remark?: string;
  readonly term?: number;
  /** The uuid that it voted for in its term; empty if it is known to have given no vote. */
  readonly votedFor?: string;
  readonly commitIndex?: number;
  readonly lastApplied?: number;
  readonly lastLogIndex?: number;
  /** Only a leader has it, for every member. */
  readonly progress?: ReadonlyMap<string, LogProgress>;
  /** The last index at which its log is known to match the leader's, as the leader says. */
  readonly matchIndex?: number;
  readonly slowness?: SlownessCounters;
  readonly traffic?: TrafficCounters;
  /** Only a leader has it, by the uuid of the other member. */
  readonly contact?: ReadonlyMap<string, Contact>;
}

export interface ClusterFacts {
  /** Unix time of the newest fact, in milliseconds. */
  readonly at: number;
  /** All members, always in the same order. */
  readonly members: readonly MemberFacts[];
}

/** Sorts members by name, n2 before n10, and by id where the names are equal. */
export function byName(a: MemberFacts, b: MemberFacts): number {
  return compareNames(a.name, b.name) || (a.id < b.id ? -1 : 1);
}
