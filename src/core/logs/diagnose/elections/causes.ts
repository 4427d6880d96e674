/** Finds what happened to a leader before an election: a function for each kind of cause. */
import { displayText, extended } from "../../../base/index.ts";
import { type FactIndex, justAfter } from "../../history/fact-index.ts";
import type { Trouble } from "../../read/log-fact.ts";
import type { CauseKind, TimedFact } from "../../history/log-history.ts";
import type { LinePlace } from "../../read/log-reader.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS, STARTING_MS } from "../../read/times.ts";
import { timeOfDay } from "../../read/log-time.ts";
import type { LogMember } from "../../place/members/members.ts";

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
}

/** A shorter heartbeat delay does not cause an election. */
const LATE_MS = 300;

export const INFERRED = { isProven: false, isInferred: true } as const;

const troubles = (facts: readonly TimedFact[], ...kinds: readonly Trouble[]): TimedFact[] =>
  facts.filter(({ fact }) => fact.type === "trouble" && kinds.includes(fact.trouble));

const isWin = ({ fact }: TimedFact): boolean => fact.role === "leader";

/** So long after the election, unless it leads again before: its lines are then about that. */
function soonAfter({ leader, electionAt, index }: LostLeader, ms: number): number {
  return index.find(leader, justAfter(electionAt), electionAt + ms, isWin)?.at ?? electionAt + ms;
}

/** The most certain come first. */
const FATES = [transferred, left, stopped, stalled, steppedDown];

/** What lines say became of the leader. Minor problems of one that `ledOn` are not the cause. */
export function fateOf(lost: LostLeader, ledOn: boolean): Cause | undefined {
  const { leader, from, electionAt, index } = lost;
  const next = index.next(leader, electionAt)?.at ?? electionAt;
  if (!index.hasEvents(Math.min(from, electionAt), next + QUIET_MS)) return undefined;
  for (const find of FATES) {
    const cause = find(lost);
    if (cause !== undefined && (cause.isProven || !ledOn)) return cause;
  }
  return undefined;
}

/** A cause that these lines state, if there are any. */
export function stated(
  cause: CauseKind,
  culprit: LogMember,
  what: string,
  evidence: readonly TimedFact[],
): Cause | undefined {
  if (evidence.length === 0) return undefined;
  const [why] = evidence.flatMap(({ fact }) => fact.why ?? []);
  const detail = why !== undefined && { detail: displayText(why, 100) };
  return { cause, culprit, what: `${culprit.name} ${what}`, ...detail, isProven: true, evidence };
}

function transferred(lost: LostLeader): Cause | undefined {
  const { leader, electionAt, candidates, index } = lost;
  const from = Math.max(lost.from, electionAt - NOTICE_MS / 2);
  const given = index
    .events(leader, "transfer", from, soonAfter(lost, CLOCK_ERROR_MS))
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
  const stops = index.events(leader, "shutdown", from - NOTICE_MS / 2, electionAt);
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

function left({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const said = (topic: Trouble | "membership"): readonly TimedFact[] =>
    index.events(leader, topic, from, electionAt);
  const isUnsealed = index.events(leader, "started", justAfter(from), electionAt).length > 0;
  return (
    stated("removed", leader, "was removed from the cluster", removalsIn(said("membership"))) ??
    stated("shutdown", leader, "was shut down", said("shutdown")) ??
    stated("shutdown", leader, "was sealed", isUnsealed ? [] : said("sealed"))
  );
}

/** The leader's log goes silent and then shows a restart, or its port refused connections. */
function stopped({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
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
  if (closed.length === 0) return undefined;
  const next = index.next(leader, electionAt);
  if (next !== undefined) {
    // If its log continues without a start, the process was still running.
    const [start] = index.events(leader, "started", next.at, next.at + STARTING_MS);
    const what = `${leader.name} was probably being restarted`;
    const detail = `its connections closed, and it started at ${timeOfDay(next.at, next.time)}`;
    const evidence = [...closed.slice(0, 2), next];
    return start && { ...common, ...INFERRED, what, detail, isWhole: true, evidence };
  }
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

/** A slow disk, late heartbeats or a frozen process. It is logged afterwards, with its duration. */
function stalled({ leader, from, electionAt, index }: LostLeader): Cause | undefined {
  const stalls = index
    .events(leader, "stall", from, electionAt + QUIET_MS)
    .filter(({ fact, at }) => {
      const forMs = fact.type === "trouble" ? (fact.forMs ?? 0) : 0;
      return forMs === 0 ? at <= electionAt : forMs >= LATE_MS && at - forMs <= electionAt;
    });
  if (stalls.length === 0) return undefined;
  const longest = (...kinds: readonly Trouble[]): number =>
    Math.max(0, ...troubles(stalls, ...kinds).map(({ fact }) => fact.forMs ?? 0));
  const silentMs = longest("late-heartbeat", "stood-still");
  // If the stall outlasted the start of the election, the leader can't have sent heartbeats.
  const isProven = stalls.some(
    ({ fact, at }) => at >= electionAt && (fact.forMs ?? 0) >= CLOCK_ERROR_MS,
  );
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

/** A leader that is cut off steps down at about the time its followers time out. */
function steppedDown(lost: LostLeader): Cause | undefined {
  const { leader, from, electionAt, index } = lost;
  const alone = index.events(leader, "lost-majority", from, soonAfter(lost, 2 * CLOCK_ERROR_MS));
  return (
    stated("lost-majority", leader, "lost contact with the majority and stepped down", alone) ??
    stated(
      "resigned",
      leader,
      "gave up the lead",
      index.events(leader, "resigned", from, electionAt),
    )
  );
}

/** `writers`: how many members wrote logs. */
export function unreachable(
  lost: LostLeader,
  writers: number,
  isConfirmed: boolean,
): Cause | undefined {
  const { leader, from, electionAt, index } = lost;
  const all = index
    .about(leader, from, electionAt + NOTICE_MS)
    .filter(({ fact, owner }) => owner !== leader && fact.type === "trouble");
  // Only a timeout is logged late. A connection that closes afterwards has worked until then.
  const evidence = all.filter(({ fact, at }) => at <= electionAt || fact.loss !== "closed");
  const witness = evidence[0]?.owner;
  if (witness === undefined) return undefined;
  if (!isConfirmed && evidence.every(({ owner }) => owner === witness)) {
    const what = `${witness.name} probably lost contact with ${leader.name}`;
    return { ...INFERRED, cause: "unreachable", what, evidence };
  }
  const silent = evidence.filter(({ fact }) => fact.loss === "silent");
  const by = new Set(silent.map(({ owner }) => owner));
  const isProven = by.size > 1 && 2 * by.size >= writers;
  const what = `The others ${isProven ? "" : "probably "}lost contact with ${leader.name}`;
  return { cause: "unreachable", culprit: leader, what, isProven, isInferred: !isProven, evidence };
}

/** The leader was running and received the vote request, so only its heartbeats were lost. */
export function unheard({ leader, electionAt, index }: LostLeader): Cause | undefined {
  const evidence = index
    .own(leader, electionAt, electionAt + CLOCK_ERROR_MS)
    .filter(({ fact }) => ["was-requested", "outdated", "voted"].includes(fact.type));
  if (evidence.length === 0) return undefined;
  const what = `Heartbeats from ${leader.name} probably did not arrive`;
  const detail = "it was running and received the vote request";
  return extended(INFERRED, { cause: "unreachable", culprit: leader, what, detail, evidence });
}
