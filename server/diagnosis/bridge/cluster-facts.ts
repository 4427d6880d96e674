/** The facts of a cluster at one time: only what its members reported. */
import { compareNames } from "#viewer/core/base/index.ts";
import type { ProblemFinding, MemberSettings, Program } from "#workbench/core/problems/index.ts";
import type { LinkFault } from "#viewer/core/protocol/index.ts";

/** The leader's view of one member. */
export interface LogProgress {
  /** The last index at which that member's log is known to match the leader's. */
  readonly match: number;
}

/** A leader's counters, which only rise, by the uuid of the other member. */
export interface TrafficCounters {
  /** When the counters were read, as Unix time in milliseconds. */
  readonly at: number;
  readonly sentBytes: ReadonlyMap<string, number>;
  readonly receivedBytes?: ReadonlyMap<string, number>;
  /** How many snapshots were sent successfully. */
  readonly snapshotsSent?: ReadonlyMap<string, number>;
  /** The counters cover all traffic between the two members, not only Raft's. */
  readonly includesOtherTraffic?: boolean;
  /**
   * The members' progress at that time, which shows whether the bytes held entries or heartbeats.
   */
  readonly progress?: ReadonlyMap<string, LogProgress>;
}

/** When a leader last heard from one member. Each new time means that a message was answered. */
export interface Contact {
  /** Unix time in milliseconds by the leader's clock; compare only times of the same leader. */
  readonly at: number;
  /** A counter that rises with every write. When it rose, the message held entries. */
  readonly writes?: number;
}

/** A member's own counts of what has slowed it down since its process started. */
export interface SlownessCounters {
  /** Heartbeats that the member sent too late while it was leader. */
  readonly lateHeartbeats?: number;
  readonly slowApplies?: number;
  readonly slowDiskWrites?: number;
  /** Leader changes that the member has seen. */
  readonly leaderChanges?: number;
}

export type MemberRole = "leader" | "candidate" | "pre-candidate" | "follower";

/** `isolated`: running, but cut off from the others. `unclear`: running, and possibly cut off. */
export type MemberCondition = "running" | "down" | "isolated" | "unclear";

/** One member. What is absent is unknown; nothing is guessed. */
export interface MemberFacts {
  /** Identifies the member in this cluster and is never reused: the `uuid` of the Export API. */
  readonly id: string;
  readonly name: string;
  /** The member's address for clients, shown unchanged. */
  readonly addr: string;
  /** The member receives the log and has no vote. */
  readonly learner: boolean;
  /**
   * Why the member does not answer us, in a few words without `|`. Absent while it answers. A
   * silent member need not be down. Its other facts keep their last values, for comparison with the
   * next ones.
   */
  readonly silent?: string;
  /** How our connections to a silent member fail. */
  readonly fault?: LinkFault;
  /** The member was added to the cluster, and has never taken part. */
  readonly hasNotJoined?: true;
  /**
   * Set if the member answers but has no working leader. It quotes the API's fields that say so.
   */
  readonly leaderless?: string;
  /** The leaderless members whose messages reach this member. */
  readonly hears?: readonly string[];
  /** The members that this member can't reach, while it has no leader. */
  readonly lost?: readonly string[];
  /** Addresses to fill into the commands that a problem suggests. */
  readonly settings?: MemberSettings;
  /** What others report about a silent member, or what an answering one reports about itself. */
  readonly condition?: MemberCondition;
  /** The member is silent, and others report that it leads. */
  readonly isNamedLeader?: boolean;
  /** The member is silent, and no longer replies to the leader of a majority either. */
  readonly isLostToLeader?: true;
  /** The member is the leader, but we can't see which members reply to it. */
  readonly isUnasked?: true;
  readonly role?: MemberRole;
  /**
   * Anything else worth knowing, in a few words without `|`, such as who says that this member
   * leads. If the member has no role, this always says why.
   */
  readonly remark?: string;
  readonly term?: number;
  /** The uuid that the member voted for in its term; empty if it is known not to have voted. */
  readonly votedFor?: string;
  readonly commitIndex?: number;
  readonly lastApplied?: number;
  readonly lastLogIndex?: number;
  /** For a leader: how far each member's log matches its own. */
  readonly progress?: ReadonlyMap<string, LogProgress>;
  /** The last index at which this member's log matches the leader's, according to the leader. */
  readonly matchIndex?: number;
  /** How many entries the member lacks, for systems whose leader reports no indexes. */
  readonly lag?: number;
  /** For a leader that reports no indexes: a counter that rises with every write. */
  readonly writes?: number;
  readonly slowness?: SlownessCounters;
  readonly traffic?: TrafficCounters;
  /** For a leader: when it last heard from each other member, by uuid. */
  readonly contact?: ReadonlyMap<string, Contact>;
}

/** A problem as one poll shows it. The tracker decides when it begins and ends. */
export interface Symptom extends Omit<ProblemFinding, "from" | "until" | "count"> {
  /** Tells apart problems of one kind and the same members. */
  readonly topic?: string;
  /** Identifies a problem whose members may change. */
  readonly key?: string;
  /** How long the symptom must last before it becomes a problem. */
  readonly holdMs?: number;
  /** When the symptom began and was last seen, if that differs from the times of the polls. */
  readonly from?: number;
  readonly lastAt?: number;
  readonly count?: number;
}

export interface ClusterFacts {
  /** Unix time of the newest fact, in milliseconds. */
  readonly at: number;
  /** All members, always in the same order. */
  readonly members: readonly MemberFacts[];
  readonly program?: Program;
  /** Replaces the name in the origin: a cluster that is restored gets a new id. */
  readonly name?: string;
  /** A sentence that says what the bridge checks only rarely, or not at all, in this cluster. */
  readonly warning?: string;
  /** A clause that says why it is too early to call the cluster healthy. */
  readonly unchecked?: string;
  /**
   * A clause that says which evidence of health is missing. Unlike `unchecked`, it is also sent to
   * live viewers.
   */
  readonly doubt?: string;
  /** Symptoms specific to this kind of cluster. The general ones are derived from `members`. */
  readonly symptoms?: readonly Symptom[];
  /** The names of servers that symptoms mention but that are not members, by id. */
  readonly otherNames?: ReadonlyMap<string, string>;
}

/** Whether the member says that it leads or, if it is silent, the others say so. */
export function isLeader({ role, silent, isNamedLeader }: MemberFacts): boolean {
  return silent === undefined ? role === "leader" : isNamedLeader === true;
}

/** Sorts members by name, n2 before n10, and by id where the names are equal. */
export function byMemberName(a: MemberFacts, b: MemberFacts): number {
  return compareNames(a.name, b.name) || (a.id < b.id ? -1 : 1);
}

type Authority = Pick<MemberFacts, "role" | "term" | "commitIndex">;

/**
 * Sorts leaders first, newest term first, then by commit index. Only a leader's term counts: an
 * isolated member's term keeps rising.
 */
export function byAuthority(a: Authority = {}, b: Authority = {}): number {
  const rank = ({ role, term = 0 }: Authority): number => (role === "leader" ? term : -1);
  return rank(b) - rank(a) || (b.commitIndex ?? 0) - (a.commitIndex ?? 0);
}
