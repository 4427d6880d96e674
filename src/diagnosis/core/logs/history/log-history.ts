/** The history in a cluster's logs: who led when, and how each leader was elected. */
import { firstIndexWhere, mapSome } from "../../../../core/base/index.ts";
import type { Basis, ProblemKind, When } from "../../../../core/problems/index.ts";
import type { Coverage } from "../place/coverage.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import type { LogMember, TimedFact } from "../place/members/members.ts";
import type { LogRole } from "../read/log-fact.ts";
import type { LinePlace, ReadLogs } from "../read/log-reader.ts";
import type { TimedSign } from "../read/records/sign-record.ts";
import type { LastSign, LinkFault, Problem } from "../../../../core/stream/protocol/index.ts";
import type { AllGroups } from "./all-groups.ts";

export type { TimedFact, TimedSign };

/** `proven`: the lines say it. `probable`: they fit it, and nothing else that is known does. */
type Confidence = "proven" | "probable" | "unknown";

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
  /** It met a member with a newer term and stepped down. No line says how that term came about. */
  | "newer-term"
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
  /** `seconds`: its times have no fractions, so that each change may be later by nearly 1 s. */
  readonly why: "no log" | "begins late" | "ends early" | "seconds";
  readonly parts: readonly TimeSpan[];
  /** The members whose logs cover that period. */
  readonly others: readonly LogMember[];
}

export interface LogLeadership {
  readonly leader: LogMember;
  readonly term?: number;
  readonly from: number;
  /** It is known to have led until then: the earliest time of `end`. Absent while it leads. */
  readonly until?: number;
  /** Its latest time is infinite if it may still lead. `isInGap`: no log covers that time. */
  readonly end?: When & { readonly isInGap?: true };
  /** It shows only in a log that had just begun, or after a start: it may be much older. */
  readonly isHearsay?: boolean;
  /** It led its own one-member cluster before it joined the others. */
  readonly isAlone?: true;
  /** Its followers had lost it, and returned to it without an election. */
  readonly isResumed?: true;
}

/** Nobody confirms it after `until`, but too few members lost it to be sure that it ended. */
export function mayHaveLedOn({ end }: LogLeadership): boolean {
  return end?.latest === Infinity;
}

/** When it had certainly ended, if that is later than `until`. */
export function latestEnd({ end }: LogLeadership): number | undefined {
  return end && end.earliest < end.latest && end.latest < Infinity ? end.latest : undefined;
}

/** `stopped`: its connections were closed or its pings ended, and its own log went silent. */
export type HowDown = "shutdown" | "sealed" | "stopped";

/** What the logs say of a member at some time. */
export interface MemberStatus {
  /** Absent if it is not known. */
  readonly role?: LogRole | undefined;
  /** `up`: there is a recent sign of life. `absent`: it is not a member of the cluster. */
  readonly life: "up" | "down" | "unknown" | "absent";
  /** Why it is down, or why that is not known. */
  readonly why?: HowDown | "silent" | "no log" | "unfetched" | "lost" | "abandoned" | undefined;
  readonly isLearner?: true | undefined;
  /** It runs, and it is known that nobody leads. */
  readonly isLeaderless?: true | undefined;
}

export interface StatusKind {
  readonly member: LogMember;
  readonly status: MemberStatus;
}

/** Sorted by time. An election has seven or more changes, so they are kept in columns. */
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
}

export interface Period {
  readonly from: number;
  /** Infinite while it lasts. */
  readonly until: number;
}

/** A time in which `by` could not reach `peer`. */
export interface Link extends Period {
  readonly by: string;
  readonly peer: string;
  readonly began: When;
  /** Where no line shows the end. */
  readonly ended: When | undefined;
  /** The last error that says more than that a connection was closed. */
  readonly fault: LinkFault | undefined;
  readonly signs: readonly TimedSign[];
}

/** A sign, with whom it happened to and who else is involved. */
export interface BlamedSign extends TimedSign {
  readonly member: string | undefined;
  readonly other: string | undefined;
  /** The member is the one that rejects the other. */
  readonly isTurned?: boolean;
}

export interface Condition extends Period {
  readonly kind: ProblemKind;
  /** Absent if it is the whole cluster's, or no line says whose. */
  readonly member: string | undefined;
  readonly began: When;
  /** The time of its last line. */
  readonly lastAt: number;
  /** If followed logs say no more until then, it has ended with its last line. */
  readonly fadesAt: number;
  /** The basis of its strongest line. */
  readonly basis: Basis;
  readonly lines: readonly [BlamedSign, ...BlamedSign[]];
}

/** The voters from `at` on. */
export interface Voters {
  readonly at: number;
  readonly names: readonly string[];
  readonly count: number;
  /** Otherwise there may be more, and whatever follows from their number is only inferred. */
  readonly isWhole: boolean;
}

export interface LeaderlessView {
  readonly member: LogMember;
  readonly from: number;
  /** Its log shows that it had a leader until `from`. Otherwise this may have begun earlier. */
  isSeen: boolean;
  /** When it last said so. */
  lastAt: number;
  /** Infinite while it lasts. */
  until: number;
  /** No line shows its end: `until` is only its last line before a gap. */
  endsInGap: boolean;
  /** The leader whose heartbeats it stopped getting. */
  lostLeader: LogMember | undefined;
  /** It led, and gave up because too few answered. */
  readonly hasSteppedDown: boolean;
}

export interface Attempt {
  readonly at: number;
  readonly candidate: string;
  term: number | undefined;
  /** How far its candidate's own lines show that it got. `hearsay`: only ballots show it. */
  stage: "pre-vote" | "vote" | "hearsay";
  /** `lost`: it failed, but its election did not, because a rival won it. */
  outcome: "won" | "lost" | "failed" | "open";
  /** Its fields may be getters. */
  readonly place: LinePlace;
}

export interface NamedLeader extends LinePlace {
  /** `announced`: by gossip, without a term. `works`: only a leader writes such a line. */
  readonly how: "announced" | "followed" | "works" | "stepped down";
  /** As the line has it, so it may be hostile. */
  readonly name: string;
  readonly by: string;
  readonly at: number;
  /** From then on, the line says nothing of who leads. */
  readonly until: number;
}

export interface LogDiagnosis {
  /** In the order of an answer. Members go by their names. */
  readonly problems: readonly Problem[];
  /** The last sign of life of every member that has given one. */
  readonly lastSigns: readonly LastSign[];
}

/** What the earlier stages have found, and a history hands on. */
type AsPlaced = "habits" | "clocks" | "clockJumps" | "stepsBack" | "settings" | "group" | "groups";
type AsRead = "objectFiles" | "newestFirst" | "turned" | "missing" | "warnings" | "isYearAssumed";

export interface LogHistory extends Pick<LogEvidence, AsPlaced>, Pick<ReadLogs, AsRead> {
  /** Empty until `analyse` has run the later stages. */
  readonly diagnosis: LogDiagnosis;
  readonly members: readonly LogMember[];
  /** In the order of time. */
  readonly facts: readonly TimedFact[];
  /** In the order of time. */
  readonly signs: readonly TimedSign[];
  readonly leaders: readonly LogLeadership[];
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
  /** The members whose logs go on after that, with times that can't be read. */
  readonly endUndated: ReadonlySet<LogMember>;
  /** Who was restarted, cut off, added or removed. */
  readonly events: readonly MemberEvent[];
  readonly conditions: readonly Condition[];
  /** Which links failed, in the order of time. */
  readonly links: readonly Link[];
  readonly gaps: readonly MemberGap[];
  /** The Raft groups that this is not about, those with most elections first. */
  readonly otherGroups: readonly string[];
  /** Present if this is about all groups of a cluster. `otherGroups` are of other clusters then. */
  readonly allGroups?: AllGroups;
  /** The lines can't show the state, and the `caveat` says why. */
  readonly isInconclusive: boolean;
  /** Why the last leader is in doubt: lines are unread or may be swapped, or the logs end soon. */
  readonly caveat?: string | undefined;
  /** They are no member's, in any group. */
  readonly unusedFiles: readonly string[];
  /** The same for hosts within the other files, if their names are like those of members. */
  readonly unusedHosts: readonly string[];
  readonly namedLeaders: readonly NamedLeader[];
}

/** The last log's end: its last line about Raft may be much older. */
export function historyEnd({ facts, ends }: Pick<LogHistory, "facts" | "ends">): number {
  return Math.max(facts.at(-1)?.at ?? 0, ...[...ends.values()].filter(Number.isFinite));
}

/** The changes whose member and status are wanted, without their terms. */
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
