/** The facts of a cluster at one time: only what its members reported. */
import { compareNames } from "../../../src/core/base/index.ts";
import type { ProblemFinding, MemberSettings, Program } from "../../../src/core/problems/index.ts";
import type { LinkFault } from "../../../src/core/stream/protocol/index.ts";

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
  /** The member receives the log and has no vote. */
  readonly learner: boolean;
  /**
   * Why it does not answer us, in a few words without `|`; absent while it does. The other facts
   * keep their last values, to be compared with the next ones. Alone it does not mean that the
   * member is down.
   */
  readonly silent?: string;
  /** How our connections to a silent member fail. */
  readonly fault?: LinkFault;
  /** The member was added to the cluster, and has never taken part. */
  readonly hasNotJoined?: true;
  /**
   * The member answers, and has no working leader. The text quotes the API's fields that say so.
   */
  readonly leaderless?: string;
  /** Members without a leader whose messages reach it. */
  readonly hears?: readonly string[];
  /** The member has no leader, and no contact with these members. */
  readonly lost?: readonly string[];
  /** For the commands that a problem suggests. */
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
  /** The entries that it lacks, from a leader that reports no indexes. */
  readonly lag?: number;
  /** Such a leader's counter that rises with every write. */
  readonly writes?: number;
  readonly slowness?: SlownessCounters;
  readonly traffic?: TrafficCounters;
  /** Only a leader has it, by the uuid of the other member. */
  readonly contact?: ReadonlyMap<string, Contact>;
}

/** A problem as one poll shows it. The tracker decides when it begins and ends. */
export interface Symptom extends Omit<ProblemFinding, "from" | "until" | "count"> {
  /** Tells apart problems of one kind and the same members. */
  readonly topic?: string;
  /** Identifies a problem whose members may change. */
  readonly key?: string;
  /** The symptom is a problem only once it has lasted so long. */
  readonly holdMs?: number;
  /** When it began and was last seen, if that is not when polls show it. */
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
  /** A clause that says what evidence of health the cluster doesn't give. Live viewers get it too. */
  readonly doubt?: string;
  /** What only this kind of cluster can show. The rest follows from `members`. */
  readonly symptoms?: readonly Symptom[];
  /** The names of servers that symptoms mention and that are no members, by id. */
  readonly otherNames?: ReadonlyMap<string, string>;
}

/** The member leads by its own word, or by that of the others. */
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
