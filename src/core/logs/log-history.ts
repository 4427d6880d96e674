/** The history in a cluster's logs: who led when, and how each leader was elected. */
import type { Clocks } from "./clocks/clocks.ts";
import type { LogRole } from "./log-fact.ts";
import type { LinePlace } from "./log-reader.ts";
import type { LogMember, MemberFact } from "./members/members.ts";

/** `proven`: the lines say it. `probable`: they fit it, and nothing else that is known does. */
export type Confidence = "proven" | "probable" | "unknown";

/** What made a leader go, or an election begin. */
export type CauseKind =
  /** The cluster started, or all of it started again. */
  | "cluster-started"
  /** Its process ended without notice: a crash, a kill, a power cut. */
  | "stopped"
  /** It was told to stop. */
  | "shutdown"
  /** It stood still and went on: a paused machine, a process without processor time. */
  | "paused"
  /** It had no contact with a leader that led on. */
  | "lost-contact"
  /** The others lost contact with it, and no line says why. */
  | "unreachable"
  /** It lost contact with the majority and stepped down. */
  | "lost-majority"
  | "slow-disk"
  | "late-heartbeats"
  /** It took long to apply entries. */
  | "slow-apply"
  /** Somebody set its clock. */
  | "clock-jump"
  | "transfer"
  | "added"
  | "removed"
  /** It came back with a higher term, before which a leader steps down. */
  | "returned";

export interface Reason {
  readonly reason: string;
  readonly confidence: Confidence;
  readonly evidence: readonly LinePlace[];
  /** What the sentence says, for programs. Absent if it is not known. */
  readonly cause?: CauseKind;
  /** The name of the member that it happened to. */
  readonly culprit?: string;
}

/** What happened to a member beside elections. */
export interface MemberEvent {
  readonly type: "started" | "restarted" | "lost-contact" | "added" | "removed";
  readonly member: LogMember;
  readonly at: number;
  /** When it was back; for a restart, when its log goes on. */
  readonly until?: number;
  readonly evidence: readonly LinePlace[];
}

export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** A time in which a member's own log says nothing exact. */
export interface MemberGap {
  readonly member: LogMember;
  /** `seconds`: its times have no fractions, so that each change may be later by nearly 1 s. */
  readonly why: "no log" | "begins late" | "ends early" | "seconds";
  readonly parts: readonly TimeSpan[];
  /** The members whose logs tell of it meanwhile. */
  readonly others: readonly LogMember[];
}

/** A fact at the time of the first member's clock. */
export interface TimedFact extends MemberFact {
  readonly at: number;
}

export interface Reign {
  readonly leader: LogMember;
  readonly term?: number;
  readonly from: number;
  /** Absent while it leads. */
  readonly until?: number;
  /** Its log breaks off at `until`, and nobody else says more: it may have led up to here. */
  readonly untilLatest?: number;
  /** No witness vouches for it after `until`, but too few have lost it to be sure of its end. */
  readonly mayHaveLedOn?: true;
  /** It led a cluster of its own before it joined the others. */
  readonly isAlone?: true;
  /** Its followers had given it up, and came back to it without an election. */
  readonly isResumed?: true;
}

/** `stopped`: its connections were closed or its pings ended, and its own log breaks off. */
export type HowDown = "shutdown" | "sealed" | "stopped";

/** What the logs say of a member at some time. */
export interface MemberStatus {
  /** Absent if it is not known. */
  readonly role?: LogRole;
  readonly term?: number;
  /** `up`: there is a recent sign of its life. `absent`: it is no member of the cluster. */
  readonly life: "up" | "down" | "unknown" | "absent";
  /** Why it is down, or why that is not known. */
  readonly why?: HowDown | "silent" | "no log" | "unfetched" | "lost" | "abandoned";
  readonly isLearner?: true;
  /** It runs, and it is known that nobody leads. */
  readonly isLeaderless?: true;
}

export interface StatusChange {
  readonly at: number;
  readonly member: LogMember;
  readonly status: MemberStatus;
}

export interface LogVote {
  readonly from: LogMember;
  readonly for: LogMember;
  readonly granted: boolean;
}

export interface LogElection extends Reason {
  readonly at: number;
  readonly term?: number;
  readonly candidates: readonly LogMember[];
  readonly votes: readonly LogVote[];
  readonly winner?: LogMember;
}

/** A Raft group that logs tell of: a cluster, a stream, a queue, a region. */
export interface LogGroup {
  readonly name: string;
  readonly elections: number;
}

export interface LogHistory {
  readonly members: readonly LogMember[];
  readonly clocks: Clocks;
  /** Where somebody set a member's clock: back by `byMs`, or ahead if that is negative. */
  readonly clockJumps: readonly {
    readonly member: LogMember;
    readonly at: number;
    readonly byMs: number;
    readonly place: LinePlace;
  }[];
  /** In the order of time. */
  readonly facts: readonly TimedFact[];
  readonly leaders: readonly Reign[];
  readonly elections: readonly LogElection[];
  /** In the order of time. The last ones may lie after the end of the logs: they are due then. */
  readonly statuses: readonly StatusChange[];
  /** Some line names all members. Otherwise there may be others. */
  readonly areAllMembersKnown: boolean;
  /** Files in which lines of several members are mixed that don't say whose they are. */
  readonly mixedFiles: readonly string[];
  /** When each member's own logs end: after that, only others tell of it. */
  readonly ends: ReadonlyMap<LogMember, number>;
  /** Who was started again, cut off, added or removed. */
  readonly events: readonly MemberEvent[];
  readonly gaps: readonly MemberGap[];
  /** The Raft group that this is about, and the others, those with most elections first. */
  readonly group?: string;
  readonly otherGroups: readonly string[];
  /** All of them, in that order. */
  readonly groups: readonly LogGroup[];
  /** Files in which JSON objects follow each other without line ends, and count as lines. */
  readonly objectFiles: ReadonlySet<string>;
}
