/** The history in a cluster's logs: who led when, and how each leader was elected. */
import { firstIndexWhere, mapSome } from "#viewer/core/base/index.ts";
import type { Basis, ProblemKind, When } from "#workbench/core/problems/index.ts";
import type { Coverage } from "../place/coverage.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import type { LogMember, TimedFact } from "../place/members/members.ts";
import type { LogRole } from "../read/log-fact.ts";
import type { LeaderSource } from "../read/leader-source.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import type { TimedSign } from "../read/records/sign-record.ts";
import type { TermLine } from "../read/term-lines.ts";
import type { LastSign, LinkFault, Problem } from "#viewer/core/protocol/index.ts";
import type { AllGroups } from "./all-groups.ts";
import type { Handover } from "./handovers.ts";

export type { TimedFact, TimedSign };

/** How certain a reason is. `proven`: the logs state it. `probable`: it is the only known fit. */
type Confidence = "proven" | "probable" | "unknown";

/** Why a leader was lost or an election began. "The member" below is the reason's `culprit`. */
export type CauseKind =
  /** The cluster started, or all of it started again. */
  | "cluster-started"
  /** The member's process ended without notice: a crash, a kill or a power cut. */
  | "stopped"
  /** The member was told to stop. */
  | "shutdown"
  /** The member was frozen and then resumed, as on a paused or CPU-starved machine. */
  | "paused"
  /** The member lost contact with a leader that kept leading. */
  | "lost-contact"
  /** The others lost contact with the member, and no line says why. */
  | "unreachable"
  /** The leader lost contact with the majority and stepped down. */
  | "lost-majority"
  | "slow-disk"
  | "late-heartbeats"
  | "transfer"
  /** The leader stepped down voluntarily, without naming a successor. */
  | "resigned"
  | "removed"
  /** The leader saw a newer term and stepped down. No line says how that term came about. */
  | "newer-term"
  /** The member rejoined with a higher term, which forces a leader to step down. */
  | "returned";

export interface Reason {
  readonly reason: string;
  /** The cause alone, for the timeline: “m1 stopped”. */
  readonly brief?: string;
  readonly confidence: Confidence;
  /** The time of the first line of `evidence`, if that line states the cause itself. */
  readonly loggedAt?: number | undefined;
  /** The lines that support the reason. They may be records with getters, so don't spread them. */
  readonly evidence: readonly LinePlace[];
  /** The cause in machine-readable form. Absent if it is unknown. */
  readonly cause?: CauseKind;
  /** The name of the member that the cause happened to. */
  readonly culprit?: string;
}

/** What happened to a member apart from elections. */
export interface MemberEvent {
  readonly type: "started" | "restarted" | "lost-contact" | "added" | "removed";
  readonly member: LogMember;
  readonly at: number;
  /** When the member was back. For a restart, this is when its log resumes. */
  readonly until?: number;
  /** For a restart: when the member had been told to stop. */
  readonly shutDownAt?: number;
  readonly evidence: readonly LinePlace[];
}

export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** A period that a member's own log does not cover exactly. */
export interface MemberGap {
  readonly member: LogMember;
  /** The kind of gap. `seconds`: timestamps are whole seconds, so events may be up to 1 s later. */
  readonly why: "no log" | "begins late" | "ends early" | "seconds";
  readonly parts: readonly TimeSpan[];
  /** The members whose logs cover that period. */
  readonly others: readonly LogMember[];
}

export interface LogLeadership {
  readonly leader: LogMember;
  readonly term?: number;
  readonly from: number;
  /**
   * The time up to which the member is known to have led (`end.earliest`). Absent while it leads.
   */
  readonly until?: number;
  /**
   * The range in which the leadership ended. `latest` is Infinity if it may still last, and
   * `isInGap` means that no log covers the end.
   */
  readonly end?: When & { readonly isInGap?: true };
  /** True if the end is dated by its news, such as a follower's timeout, and may be earlier. */
  readonly isEndNoticed?: boolean;
  /** True if neither the winner's line nor a vote dates the win: it may be long before `from`. */
  readonly isHearsay?: boolean;
  /** True if the member led only its own cluster of one, before it joined the others. */
  readonly isAlone?: true;
  /** True if the followers had lost this leader, and returned to it without an election. */
  readonly isResumed?: true;
}

/**
 * Whether a leadership may have continued after `until`: nothing confirms it, or proves its end.
 */
export function mayHaveLedOn({ end }: LogLeadership): boolean {
  return end?.latest === Infinity;
}

/** The time by which a leadership had certainly ended, if that is later than `until`. */
export function latestEnd({ end }: LogLeadership): number | undefined {
  return end && end.earliest < end.latest && end.latest < Infinity ? end.latest : undefined;
}

/**
 * Why a member is down. `stopped`: its log went silent, and its connections or pings ended. `down`:
 * a peer that is still connected to its process says so.
 */
export type HowDown = "shutdown" | "sealed" | "stopped" | "down";

/** What the logs say of a member at some time. */
export interface MemberStatus {
  /** The member's role, if known. */
  readonly role?: LogRole | undefined;
  /**
   * Whether the member runs. `up` needs a recent sign of life; `absent` means not in the cluster.
   */
  readonly life: "up" | "down" | "unknown" | "absent";
  /**
   * Why the member is down, or why its state is unknown. `booting` follows a `HowDown`: the process
   * is connected again, so only its Raft counts as down, and users aren't told that it is.
   */
  readonly why?:
    | HowDown
    | "booting"
    | "silent"
    | "no log"
    | "unfetched"
    | "lost"
    | "abandoned"
    | undefined;
  readonly isLearner?: true | undefined;
  /** True if the member is up, and the cluster is known to have no leader. */
  readonly isLeaderless?: true | undefined;
}

export interface StatusKind {
  readonly member: LogMember;
  readonly status: MemberStatus;
}

/**
 * All changes of status, oldest first. They are stored in columns because each election adds many.
 */
export interface StatusChanges {
  readonly times: readonly number[];
  readonly kinds: readonly StatusKind[];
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
  /** The winner was only heard of at `at`, and may have won long before. */
  readonly firstSeen?: true;
  /** What became of the last known leader, if that need not be the cause of this election. */
  readonly earlierLoss?: Reason;
}

export interface Period {
  readonly from: number;
  /** The end of the period, or Infinity if it still lasts. */
  readonly until: number;
}

/** A period in which the member `by` could not reach `peer`. */
export interface FailedLink extends Period {
  readonly by: string;
  readonly peer: string;
  readonly began: When;
  /** The range in which the failure ended. `latest` is Infinity if no line shows a later contact. */
  readonly ended: When;
  /** True if the system repeats the complaint, so that only the times of its lines are known. */
  readonly isRepeated: boolean;
  /** The link's last error. "closed" says little, so any other error is preferred. */
  readonly fault: LinkFault | undefined;
  readonly signs: readonly TimedSign[];
}

/** A sign with the `member` that has the problem, and the `other` member involved. */
export interface BlamedSign extends TimedSign {
  readonly member: string | undefined;
  readonly other: string | undefined;
  /** True if the blame was reversed, so that `member` is the one that rejects `other`. */
  readonly isTurned?: boolean;
}

export interface Condition extends Period {
  readonly kind: ProblemKind;
  /** The affected member. Undefined if the whole cluster is affected, or no line says who is. */
  readonly member: string | undefined;
  readonly began: When;
  /** The time of the last line that reports the condition. */
  readonly lastAt: number;
  /**
   * If followed logs don't repeat the condition by this time, it counts as having ended at
   * `lastAt`.
   */
  readonly fadesAt: number;
  /** The strength of the best evidence for the condition. */
  readonly basis: Basis;
  readonly lines: readonly [BlamedSign, ...BlamedSign[]];
}

/** The voters from `at` on. */
export interface Voters {
  readonly at: number;
  readonly names: readonly string[];
  readonly count: number;
  /**
   * True if the list is known to be complete. If not, conclusions from `count` are only inferred.
   */
  readonly isWhole: boolean;
}

export interface LeaderlessView {
  readonly member: LogMember;
  readonly from: number;
  /** True if the log shows a leader up to `from`. If not, the member may have lost it earlier. */
  isSeen: boolean;
  /** When the member last reported having no leader. */
  lastAt: number;
  /** The end of the period, or Infinity if the member still has no leader. */
  until: number;
  /** True if no line shows the end, so that `until` is only the last report before a gap. */
  endsInGap: boolean;
  /** When the member's previous period ended because it had a leader again, or may have had one. */
  readonly ledAt: number;
  /** The leader whose heartbeats the member stopped receiving. */
  lostLeader: LogMember | undefined;
  /** True if the member was the leader, and stepped down because too few members answered. */
  readonly hasSteppedDown: boolean;
}

export interface Attempt {
  readonly at: number;
  readonly candidate: string;
  term: number | undefined;
  /**
   * How far the attempt got in the candidate's log. `hearsay`: only votes or timeouts reveal it.
   */
  stage: "pre-vote" | "vote" | "hearsay";
  /** The result. `lost` means that a rival won the same election, and `failed` that nobody did. */
  outcome: "won" | "lost" | "failed" | "open";
  /** The line that begins the attempt. It may be a record with getters, so don't spread it. */
  readonly place: LinePlace;
}

export interface NamedLeader extends LinePlace {
  /**
   * How the line reveals the leader. `announced`: by gossip. `works`: only a leader logs such a
   * line.
   */
  readonly how: "announced" | "followed" | "works" | "stepped down";
  /** The leader's name as it appears in the line. Treat it as untrusted text. */
  readonly name: string;
  readonly by: string;
  readonly at: number;
  /** The time after which the line no longer shows who leads. */
  readonly until: number;
}

/** A line in which a member states its term. It may lack its text. */
export interface StatedTerm extends LinePlace, Partial<Pick<TermLine, "text" | "said">> {
  readonly term: number;
  readonly at: number;
}

export interface TermDrop {
  readonly member: string;
  readonly group: string | undefined;
  readonly startedAt: number;
  readonly before: StatedTerm;
  readonly after: StatedTerm;
  /** When the member had reached its old term again, or Infinity. */
  readonly until: number;
}

export interface LogDiagnosis {
  /** The problems in the order in which an answer lists them. Members are identified by name. */
  readonly problems: readonly Problem[];
  /** The last sign of life of every member that has given one. */
  readonly lastSigns: readonly LastSign[];
}

/** The fields that a history passes on unchanged from the stages `place` and `read`. */
type AsPlaced = "habits" | "clocks" | "clockJumps" | "stepsBack" | "settings" | "group" | "groups";
type AsRead = "objectFiles" | "newestFirst" | "turned" | "missing" | "warnings" | "isYearAssumed";

export interface LogHistory extends Pick<LogEvidence, AsPlaced>, Pick<ReadLogs, AsRead> {
  /** Empty until `analyse` has run the later stages. */
  readonly diagnosis: LogDiagnosis;
  readonly members: readonly LogMember[];
  /** The facts about Raft, oldest first. */
  readonly facts: readonly TimedFact[];
  /** The signs of problems, oldest first. */
  readonly signs: readonly TimedSign[];
  readonly leaders: readonly LogLeadership[];
  readonly elections: readonly LogElection[];
  /** The members' changes of status. The last ones may be scheduled for after the logs end. */
  readonly statuses: StatusChanges;
  readonly attempts: readonly Attempt[];
  /** Each change of the voters, oldest first. Use `votersAt` to look one up. */
  readonly voters: readonly Voters[];
  /** The periods in which members reported having no leader, oldest first. See `viewsAt`. */
  readonly views: readonly LeaderlessView[];
  /** True if the logs list all members. Otherwise the cluster may have more than `members`. */
  readonly areAllMembersKnown: boolean;
  /** Files that mix lines of several members without saying who wrote them. */
  readonly mixedFiles: readonly string[];
  /** For each of them, a note on what was seen and what was left out. */
  readonly mixedNotes: readonly string[];
  /** The periods that each member's own log covers, keyed by the member's name. */
  readonly coverage: ReadonlyMap<string, Coverage>;
  /** When each member's own logs begin, at the latest. */
  readonly begins: ReadonlyMap<LogMember, number>;
  /** The periods that no log covers, because some logs are silent and the others haven't begun. */
  readonly uncovered: readonly TimeSpan[];
  /** When each member's own logs end. After that, only other members' logs mention it. */
  readonly ends: ReadonlyMap<LogMember, number>;
  /** The members whose logs continue past `ends` with unreadable timestamps. */
  readonly endUndated: ReadonlySet<LogMember>;
  /** Who was restarted, cut off, added or removed. */
  readonly events: readonly MemberEvent[];
  readonly conditions: readonly Condition[];
  /** Which links failed, in the order of time. */
  readonly links: readonly FailedLink[];
  /** The starts in a lower term than the member had stored, in any of the groups. */
  readonly termDrops: readonly TermDrop[];
  readonly gaps: readonly MemberGap[];
  /** The Raft groups that this history doesn't cover, those with the most elections first. */
  readonly otherGroups: readonly string[];
  /**
   * Present if the history covers all groups of a cluster. `otherGroups` then lists other
   * clusters'.
   */
  readonly allGroups?: AllGroups;
  /** True if the logs can't show the cluster's state. `caveat` says why. */
  readonly isInconclusive: boolean;
  readonly leadersFrom: LeaderSource;
  /** Why the last leader is in doubt: lines are unread or may be swapped, or the logs end soon. */
  readonly caveat?: string | undefined;
  /** The files that don't belong to any member of any group. */
  readonly unusedFiles: readonly string[];
  /** Hosts in the used files that are named like members, but logged nothing of use. */
  readonly unusedHosts: readonly string[];
  readonly namedLeaders: readonly NamedLeader[];
  /** The last handover, if no line shows a leader after it. */
  readonly handover: Handover | undefined;
}

/** The time at which the last log ends. Its last Raft line may be much older. */
export function historyEnd({ facts, ends }: Pick<LogHistory, "facts" | "ends">): number {
  return Math.max(facts.at(-1)?.at ?? 0, ...[...ends.values()].filter(Number.isFinite));
}

/** The changes of status for which `isWanted` is true, with their times but without terms. */
export function changesWhere(
  { times, kinds }: StatusChanges,
  isWanted: (kind: StatusKind) => boolean,
): readonly (StatusKind & { readonly at: number })[] {
  return mapSome(kinds, (kind, at) =>
    isWanted(kind) ? { at: times[at] ?? 0, ...kind } : undefined,
  );
}

/** The index of the first change after that time. */
export function firstChangeAfter({ times }: StatusChanges, at: number): number {
  return firstIndexWhere(0, times.length, (index) => (times[index] ?? 0) > at);
}
