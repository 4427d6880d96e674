/** The history in a cluster's logs: who led when, and how each leader was elected. */
import type { MemberSettings, When } from "../../diagnosis/index.ts";
import type { Clocks } from "../place/clocks/clocks.ts";
import type { StepBack } from "../place/clocks/steps-back.ts";
import type { AllGroups } from "./all-groups.ts";
import type { LogRole } from "../read/log-fact.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import type { TimedSign } from "../read/records/sign-record.ts";
import type { LogMember, TimedFact } from "../place/members/members.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import type { Coverage } from "../place/coverage.ts";
import type { LastSign, Problem } from "../../stream/protocol/index.ts";
import type { Link, Condition, Voters, LeaderlessView, Attempt, NamedLeader } from "./spans.ts";

export type { TimedFact, TimedSign };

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
  /** It was frozen and then resumed: a paused machine, a process starved of CPU. */
  | "paused"
  /** It had no contact with a leader that stayed leader. */
  | "lost-contact"
  /** The others lost contact with it, and no line says why. */
  | "unreachable"
  /** It lost contact with the majority and stepped down. */
  | "lost-majority"
  | "slow-disk"
  | "late-heartbeats"
  /** It took long to apply entries. */
  | "slow-apply"
  /** Its clock jumped. */
  | "clock-jump"
  | "transfer"
  /** It gave up the lead by itself, to nobody in particular. */
  | "resigned"
  | "added"
  | "removed"
  /** It rejoined with a higher term, which forces a leader to step down. */
  | "returned";

export interface Reason {
  readonly reason: string;
  /** The cause alone, for the timeline: “m1 stopped”. */
  readonly brief?: string;
  readonly confidence: Confidence;
  /** These may be facts, whose fields are getters. */
  readonly evidence: readonly LinePlace[];
  /** What the sentence says, for programs. Absent if it is not known. */
  readonly cause?: CauseKind;
  /** The name of the member that it happened to. */
  readonly culprit?: string;
}

/** What happened to a member apart from elections. */
export interface MemberEvent {
  readonly type: "started" | "restarted" | "lost-contact" | "added" | "removed";
  readonly member: LogMember;
  readonly at: number;
  /** When it was back; for a restart, when its log resumes. */
  readonly until?: number;
  readonly evidence: readonly LinePlace[];
}

export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** A period that a member's own log does not cover exactly. */
export interface MemberGap {
  readonly member: LogMember;
  /** `seconds`: its times have no fractions, so that each change may be later by nearly 1 s. */
  readonly why: "no log" | "begins late" | "ends early" | "seconds";
  readonly parts: readonly TimeSpan[];
  /** The members whose logs cover that period. */
  readonly others: readonly LogMember[];
}

export interface Reign {
  readonly leader: LogMember;
  readonly term?: number;
  readonly from: number;
  /** It is known to have led until then: the earliest time of `end`. Absent while it leads. */
  readonly until?: number;
  /** Its latest time is infinite if it may still lead. `isInGap`: no log covers that time. */
  readonly end?: When & { readonly isInGap?: true };
  /** A member that had just started, or whose log had, heard of it: it may be much older. */
  readonly isHearsay?: boolean;
  /** It led its own one-member cluster before it joined the others. */
  readonly isAlone?: true;
  /** Its followers had lost it, and returned to it without an election. */
  readonly isResumed?: true;
}

/** Nobody confirms it after `until`, but too few members lost it to be sure that it ended. */
export function mayHaveLedOn({ end }: Reign): boolean {
  return end?.latest === Infinity;
}

/** When it had certainly ended, if that is later than `until`. */
export function latestEnd({ end }: Reign): number | undefined {
  return end && end.earliest < end.latest && end.latest < Infinity ? end.latest : undefined;
}

/** `stopped`: its connections were closed or its pings ended, and its own log went silent. */
export type HowDown = "shutdown" | "sealed" | "stopped";

/** What the logs say of a member at some time. */
export interface MemberStatus {
  /** Absent if it is not known. */
  readonly role?: LogRole;
  /** `up`: there is a recent sign of life. `absent`: it is not a member of the cluster. */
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

/** Sorted by time. The three lists have an item for each change. */
export interface StatusChanges {
  readonly times: readonly number[];
  readonly kinds: readonly Omit<StatusChange, "at">[];
  /** The member's term from then on; NaN if it is not known. */
  readonly terms: readonly number[];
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

export interface LogDiagnosis {
  /** In the order of an answer. Members go by their names. */
  readonly problems: readonly Problem[];
  /** Of every member that has given one. */
  readonly lastSigns: readonly LastSign[];
}

export interface LogHistory {
  /** Empty until `analyse` has run the later stages. */
  readonly diagnosis: LogDiagnosis;
  readonly habits: LogEvidence["habits"];
  readonly members: readonly LogMember[];
  readonly clocks: Clocks;
  readonly clockJumps: LogEvidence["clockJumps"];
  /** Where a log's time goes back, and was not corrected. */
  readonly stepsBack: readonly StepBack[];
  /** In the order of time. */
  readonly facts: readonly TimedFact[];
  /** In the order of time. */
  readonly signs: readonly TimedSign[];
  /** Paths and addresses, by the names of the members. */
  readonly settings: ReadonlyMap<string, MemberSettings>;
  readonly leaders: readonly Reign[];
  readonly elections: readonly LogElection[];
  /** The last ones may lie after the end of the logs, and take effect then. */
  readonly statuses: StatusChanges;
  readonly attempts: readonly Attempt[];
  /** Sorted by time; read them with `votersAt`. */
  readonly voters: readonly Voters[];
  /** When members had no leader, by their own word, sorted by time; see `viewsAt`. */
  readonly views: readonly LeaderlessView[];
  /** Some line names all members. Otherwise there may be others. */
  readonly areAllMembersKnown: boolean;
  /** Files that mix lines of several members without saying who wrote them. */
  readonly mixedFiles: readonly string[];
  /** By the names of the members that have a log. */
  readonly coverage: ReadonlyMap<string, Coverage>;
  /** When each member's own logs begin, at the latest. */
  readonly begins: ReadonlyMap<LogMember, number>;
  /** Times in which some logs are silent, and the others have not begun. */
  readonly uncovered: readonly TimeSpan[];
  /** When each member's own logs end. After that, only other members' logs mention it. */
  readonly ends: ReadonlyMap<LogMember, number>;
  /** Who was restarted, cut off, added or removed. */
  readonly events: readonly MemberEvent[];
  readonly conditions: readonly Condition[];
  /** Which links failed, in the order of time. */
  readonly links: readonly Link[];
  readonly gaps: readonly MemberGap[];
  /** The Raft group that this is about, and the others, those with most elections first. */
  readonly group?: string;
  readonly otherGroups: readonly string[];
  /** All groups, those with most elections first. */
  readonly groups: LogEvidence["groups"];
  /** Present if this is about all groups of a cluster. `otherGroups` are of other clusters then. */
  readonly allGroups?: AllGroups;
  /** Files in which JSON objects follow each other without line ends, and count as lines. */
  readonly objectFiles: ReadLogs["objectFiles"];
  readonly newestFirst: ReadLogs["newestFirst"];
  readonly turned: ReadLogs["turned"];
  /** The lines can't show the state, and the `caveat` says why. */
  readonly isInconclusive: boolean;
  readonly missing: ReadLogs["missing"];
  /** Why the last leader is in doubt: lines are unread or may be swapped, or the logs end soon. */
  readonly caveat?: string | undefined;
  readonly warnings: ReadLogs["warnings"];
  /** They are no member's, in any group. */
  readonly unusedFiles: readonly string[];
  /** The same for hosts within the other files, if their names are like those of members. */
  readonly unusedHosts: readonly string[];
  readonly namedLeaders: readonly NamedLeader[];
}

/** Logs that were collected together do not end together. */
const TOLERANCE = { ms: 1_000, part: 0.01 };

/** Whether `at` is so far before `other` that a log is incomplete. `span`: the history's length. */
export function isEarlier(at: number, other: number, span: number): boolean {
  return at < other - Math.max(TOLERANCE.ms, TOLERANCE.part * span);
}

/** The last log's end: its last line about Raft may be much older. */
export function historyEnd({ facts, ends }: Pick<LogHistory, "facts" | "ends">): number {
  return Math.max(facts.at(-1)?.at ?? 0, ...[...ends.values()].filter(Number.isFinite));
}
