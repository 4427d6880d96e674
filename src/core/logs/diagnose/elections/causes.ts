/** Finds what happened to a leader before an election: a function for each kind of cause. */
import { displayText, extended } from "../../../base/index.ts";
import { type FactIndex, justAfter } from "../../history/fact-index.ts";
import type { Trouble } from "../../read/log-fact.ts";
import type { CauseKind, TimedFact } from "../../history/log-history.ts";
import type { LinePlace } from "../../read/log-reader.ts";
import { timeOfDay } from "../../read/log-time.ts";
import type { LogMember, Members } from "../../place/members/members.ts";
import { STARTING_MS } from "../../history/lives.ts";

export interface Cause {
  readonly cause: CauseKind;
  readonly culprit?: LogMember;
  /** The first half of the reason: "etcd-a was shut down". */
  readonly what: string;
  /** `what` already names the member that started the election. */
  readonly isWhole?: true;
  /** The candidate was cut off, and the leader stayed. */
  readonly isAlone?: true;
  /** The term of an election before this one that nobody won. */
  readonly failedTerm?: number | undefined;
  /** What supports `what`; shown after it in brackets. */
  readonly detail?: string;
  readonly isProven: boolean;
  /** The event itself is uncertain, not only its link to the election. `what` says so. */
  readonly isInferred?: boolean;
  /** Why it is not proven, though its lines would prove it. */
  readonly doubt?: string;
  readonly evidence: readonly LinePlace[];
}

/** A leader that was lost, and the election that followed. */
export interface LostLeader {
  readonly leader: LogMember;
  /** What happened to the leader before this time is ignored. */
  readonly from: number;
  readonly electionAt: number;
  readonly candidates: readonly LogMember[];
  readonly index: FactIndex;
  /** How many members wrote logs. */
  readonly writers: number;
}

/** Events up to this long before an election may have caused it. */
export const BEFORE_MS = 15_000;
/** A leadership transfer finishes within this time. */
const TRANSFER_MS = 5_000;
/** A stall is only logged once it is over, which may be this long after the election. */
const STALL_MS = 120_000;
/** A connection that stops responding is dropped within this time. */
const NOTICED_MS = 10_000;
/** A leader that is cut off steps down at about the time its followers time out. */
const STEP_DOWN_MS = 2_000;
const ANSWER_MS = 500;
/** A shorter heartbeat delay does not cause an election. */
const LATE_MS = 300;
/** A leader that was silent for this long has certainly lost its followers. */
const LONG_MS = 1_000;

export const INFERRED = { isProven: false, isInferred: true } as const;

export const troubles = (facts: readonly TimedFact[], ...kinds: readonly Trouble[]): TimedFact[] =>
  facts.filter(({ fact }) => fact.type === "trouble" && kinds.includes(fact.trouble));

const isWin = ({ fact }: TimedFact): boolean => fact.role === "leader";

/** So long after the election, unless it leads again before: its lines are then about that. */
function soonAfter({ leader, electionAt, index }: LostLeader, ms: number): number {
  return index.find(leader, justAfter(electionAt), electionAt + ms, isWin)?.at ?? electionAt + ms;
}

/** Whether any line but those of elections may tell what became of the leader. */
export function hasEventsNear({ leader, from, electionAt, index }: LostLeader): boolean {
  const next = index.next(leader, electionAt)?.at ?? electionAt;
  return index.hasEvents(Math.min(from, electionAt), Math.max(electionAt, next) + STALL_MS);
}

export function transferred(lost: LostLeader): Cause | undefined {
  const { leader, electionAt, candidates, index } = lost;
  const from = Math.max(lost.from, electionAt - TRANSFER_MS);
  const given = index
    .events(leader, "transfer", from, soonAfter(lost, ANSWER_MS))
    .filter(({ fact, at }) => {
      if (fact.type !== "transfer") return true;
      // A transfer to any other member must have failed.
      const { to } = fact;
      const isTaken = to === undefined || candidates.some(({ names }) => names.includes(to));
      return isTaken && at <= electionAt + 1;
    });
  const taken = candidates.map((one) => index.events(one, "was-handed", from, electionAt + 1));
  const evidence = given.concat(...taken);
  if (evidence.length === 0) return undefined;
  const stops = index.events(leader, "shutdown", from - TRANSFER_MS, electionAt);
  const isProven = evidence.some(({ fact }) => !fact.isLikely);
  const common = { culprit: leader, isWhole: true, isProven, isInferred: !isProven } as const;
  const to = candidates.map(({ name }) => name).join(" and ");
  const handed = isProven ? "handed" : "probably handed";
  if (stops.length === 0) {
    const what = `${leader.name} ${handed} the lead to ${to}`;
    return extended(common, { cause: "transfer", what, evidence });
  }
  const what = `${leader.name} was shut down and ${handed} the lead to ${to}`;
  return { ...common, cause: "shutdown", what, evidence: [...stops, ...evidence] };
}

/** The removals that no later addition undid. */
export function removalsIn(facts: readonly TimedFact[]): readonly TimedFact[] {
  const added = facts.findLastIndex(({ fact }) => fact.type === "added");
  return facts.slice(added + 1).filter(({ fact }) => fact.type === "removed");
}

export function removed({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = removalsIn(index.events(leader, "membership", from, electionAt));
  if (evidence.length === 0) return undefined;
  const what = `${leader.name} was removed from the cluster`;
  return { cause: "removed", culprit: leader, what, isProven: true, evidence };
}

export function shutDown({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = index.events(leader, "shutdown", from, electionAt);
  if (evidence.length === 0) return undefined;
  const what = `${leader.name} was shut down`;
  return { cause: "shutdown", culprit: leader, what, isProven: true, evidence };
}

export function sealed({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = index.events(leader, "sealed", from, electionAt);
  if (evidence.length === 0 || index.events(leader, "started", justAfter(from), electionAt)[0])
    return undefined;
  const what = `${leader.name} was sealed`;
  return { cause: "shutdown", culprit: leader, what, isProven: true, evidence };
}

/** The leader's log goes silent and then shows a restart, or its port refused connections. */
export function stopped({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const closed = index.events(leader, "closed", from, electionAt + STARTING_MS);
  const restart = restartOf(leader, { from, electionAt, index });
  const common = { cause: "stopped", culprit: leader } as const;
  if (restart !== undefined) {
    const { last, next } = restart;
    // If only its own log names the new leader, the election may have been long before.
    const isNamedByIt = index
      .own(leader, electionAt, electionAt + 1)
      .some(({ fact }) => fact.type === "follows" && fact.leader !== undefined);
    const isLate = next.at <= electionAt && isNamedByIt;
    const then = isLate ? ", when it first names the new leader" : "";
    const detail = `its log is silent until ${timeOfDay(next.at, next.time)}${then}`;
    const isProven = closed.length > 0 || (next.at <= electionAt && !isLate);
    const what = `${leader.name} ${isProven ? "" : "probably "}stopped`;
    const evidence = [last, ...closed.slice(0, 2), next];
    return { ...common, what, detail, isProven, isInferred: !isProven, evidence };
  }
  // If its log continues, the process was still running.
  if (closed.length === 0 || index.next(leader, electionAt) !== undefined) return undefined;
  const what = `${leader.name} probably stopped`;
  const detail = "it closed or refused connections";
  return { ...common, ...INFERRED, what, detail, evidence: closed };
}

/** The leader's last line before it restarted, and its first line afterwards. */
function restartOf(
  leader: LogMember,
  { from, electionAt, index }: Pick<LostLeader, "from" | "electionAt" | "index">,
): { readonly last: TimedFact; readonly next: TimedFact } | undefined {
  const before = index
    .events(leader, "started", from, electionAt)
    .find(({ at }) => index.last(leader, at - STARTING_MS));
  const next = before ?? index.next(leader, electionAt);
  if (next === undefined) return undefined;
  const [start] = index.events(leader, "started", next.at, next.at + STARTING_MS);
  const last = start && index.last(leader, next.at);
  return last && { last, next };
}

/** A slow disk, late heartbeats or a frozen process. The log lines give the duration. */
export function stalled({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const stalls = index
    .events(leader, "stall", from, electionAt + STALL_MS)
    .filter(({ fact, at }) => {
      const forMs = fact.type === "trouble" ? (fact.forMs ?? 0) : 0;
      return forMs === 0 ? at <= electionAt : forMs >= LATE_MS && at - forMs <= electionAt;
    });
  if (stalls.length === 0) return undefined;
  const longest = (...kinds: readonly Trouble[]): number =>
    Math.max(0, ...troubles(stalls, ...kinds).map(({ fact }) => fact.forMs ?? 0));
  const silentMs = longest("late-heartbeat", "stood-still");
  // If the stall outlasted the start of the election, the leader can't have sent heartbeats.
  const isProven = stalls.some(({ fact, at }) => at >= electionAt && (fact.forMs ?? 0) >= LONG_MS);
  const common = { culprit: leader, isProven, evidence: stalls };
  const lasting = (ms: number): string => (ms > 0 ? ` for ${(ms / 1_000).toFixed(1)} s` : "");
  if (troubles(stalls, "stood-still").length > 0) {
    const how = stalls.some(({ fact }) => fact.isBusy) ? "too busy to answer" : "frozen";
    const what = `${leader.name} was ${how}${lasting(longest("stood-still"))}`;
    return { ...common, cause: "paused", what };
  }
  if (troubles(stalls, "slow-disk").length > 0) {
    const what = `${leader.name} was blocked on its disk${lasting(longest("slow-disk"))}`;
    return { ...common, cause: "slow-disk", what };
  }
  const what = `${leader.name} sent no heartbeats${lasting(silentMs)}`;
  return { ...common, cause: "late-heartbeats", what };
}

export function lostMajority(lost: LostLeader): Cause | undefined {
  const { leader, from, index } = lost;
  const evidence = index.events(leader, "lost-majority", from, soonAfter(lost, STEP_DOWN_MS));
  if (evidence.length === 0) return undefined;
  const what = `${leader.name} lost contact with the majority and stepped down`;
  return { cause: "lost-majority", culprit: leader, what, isProven: true, evidence };
}

export function resigned({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = index.events(leader, "resigned", from, electionAt);
  if (evidence.length === 0) return undefined;
  const [why] = evidence.flatMap(({ fact }) => fact.why ?? []);
  const detail = why !== undefined && { detail: displayText(why, 100) };
  const what = `${leader.name} gave up the lead`;
  return { cause: "resigned", culprit: leader, what, ...detail, isProven: true, evidence };
}

export function unreachable({
  leader,
  from,
  electionAt,
  index,
  writers,
}: LostLeader): Cause | undefined {
  const evidence = index
    .about(leader, from, electionAt + NOTICED_MS)
    .filter(({ fact, owner }) => owner !== leader && fact.type === "trouble");
  if (evidence.length === 0) return undefined;
  const silent = evidence.filter(({ fact }) => fact.loss === "silent");
  const by = new Set(silent.map(({ owner }) => owner));
  const isProven = by.size > 1 && 2 * by.size >= writers;
  const what = `The others ${isProven ? "" : "probably "}lost contact with ${leader.name}`;
  return { cause: "unreachable", culprit: leader, what, isProven, isInferred: !isProven, evidence };
}

/** The leader was running and received the vote request, so only its heartbeats were lost. */
export function unheard({ leader, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = index
    .own(leader, electionAt, electionAt + ANSWER_MS)
    .filter(({ fact }) => ["was-requested", "outdated", "voted"].includes(fact.type));
  if (evidence.length === 0) return undefined;
  const what = `Heartbeats from ${leader.name} probably did not arrive`;
  const detail = "it was running and received the vote request";
  return extended(INFERRED, { cause: "unreachable", culprit: leader, what, detail, evidence });
}

/** The leader refused a member its vote, and then heard of that member's higher term. */
export function disturbed(
  { leader, from, electionAt, index }: LostLeader,
  named: Members["named"],
): Cause | undefined {
  const refusals = new Map<LogMember, TimedFact>();
  for (const timed of index.own(leader, from, electionAt)) {
    const { fact, at } = timed;
    if (fact.type === "voted" && !fact.granted) refusals.set(named(fact.other), timed);
    if (fact.type !== "outdated" || at === electionAt) continue;
    const culprit = named(fact.other);
    const refusal = refusals.get(culprit);
    if (refusal === undefined) continue;
    const back = `${culprit.name} probably rejoined with a higher term`;
    const what = `${back}, forcing ${leader.name} to step down`;
    return { ...INFERRED, cause: "returned", culprit, what, evidence: [refusal, timed] };
  }
  return undefined;
}
