/** Finds what happened to a leader before an election: a function for each kind of cause. */
import { displayText, during } from "#viewer/core/base/index.ts";
import type { Basis } from "#workbench/core/problems/index.ts";
import { type FactIndex, justAfter, between } from "../../history/fact-index.ts";
import type { CauseKind, LogHistory, TimedFact, Period } from "../../history/log-history.ts";
import { isSilent } from "../../history/links.ts";
import { isStillLeaving } from "../../history/leaving.ts";
import { heardIn } from "../../history/lives.ts";
import type { LinePlace } from "../../read/log-reader.ts";
import {
  CLOCK_ERROR_MS,
  LATE_HEARTBEAT_MS,
  NOTICE_MS,
  QUIET_MS,
  RETRY_MS,
  NOTICED_MS,
  SETTLE_MS,
  STARTING_MS,
  EXIT_MS,
} from "../../read/times.ts";
import { timeOfDay } from "../../read/log-time.ts";
import type { LogMember } from "../../place/members/members.ts";

export interface ElectionCause {
  readonly cause: CauseKind;
  readonly culprit?: LogMember | undefined;
  /** The event before the election: "etcd-a was shut down". */
  readonly what: string;
  /**
   * How certain the cause is. `inferred`: the event itself is uncertain, and `what` says so.
   * `hinted`: the event happened, but may not have caused the election.
   */
  readonly basis: Basis;
  readonly evidence: readonly (LinePlace & { readonly at?: number })[];
  /** The observation that supports `what`. It is shown after it, in brackets. */
  readonly detail?: string | undefined;
  /** One member's timeout, which nobody confirms, only restates why it stood. It is not told. */
  readonly isOnlyTimeout?: boolean;
}

/** An election at `at`, and the previous leader. Events before `from` are ignored. */
export interface LossContext {
  readonly leader: LogMember;
  readonly from: number;
  readonly at: number;
  readonly candidates: readonly LogMember[];
  readonly index: FactIndex;
  readonly history: LogHistory;
  /** The members' starts. Each period is the silence in the member's log before that start. */
  readonly starts: readonly (Period & { member: LogMember; evidence: readonly LinePlace[] })[];
}

/** Builds a cause that says what happened to `culprit`. Undefined if there is no evidence. */
export function causeBy(
  culprit: LogMember,
  cause: CauseKind,
  basis: Basis,
  what: string,
  evidence: readonly (LinePlace & Partial<TimedFact>)[],
  detail = evidence.find(({ fact }) => fact?.why)?.fact?.why,
): ElectionCause | undefined {
  if (evidence.length === 0) return undefined;
  const whole = `${culprit.name} ${basis === "inferred" ? "probably " : ""}${what}`;

  return {
    cause,
    culprit,
    basis,
    what: whole,
    evidence,
    detail: detail && displayText(detail, 100),
  };
}

/**
 * The time `ms` after the election, or the old leader's next win if that comes first. Its lines
 * after that win are about its new leadership.
 */
function soonAfter({ leader, at, index }: LossContext, ms: number): number {
  const isWin = ({ fact }: TimedFact): boolean => fact.role === "leader";
  return index.find(leader, justAfter(at), at + ms, isWin)?.at ?? at + ms;
}

/**
 * Finds what the logs say happened to the leader. If it stayed leader (`ledOn`), only a cause that
 * a line states outright is accepted.
 */
export function leaderFate(loss: LossContext, ledOn: boolean): ElectionCause | undefined {
  const { leader, from, at, index } = loss;
  const next = index.next(leader, at)?.at ?? at;
  if (!index.hasEvents(Math.min(from, at), next + QUIET_MS)) return undefined;
  return [transferred, left, stopped, stalled, steppedDown]
    .map((find) => find(loss))
    .find((cause) => cause !== undefined && (cause.basis === "stated" || !ledOn));
}

function stopText({ leader, at, index }: LossContext): string {
  return isStillLeaving(leader, at, index) ? "began to leave" : "was shut down";
}

function transferred(loss: LossContext): ElectionCause | undefined {
  const { leader, at, index } = loss;
  // A transfer to the leader itself began its leadership, and did not end it.
  const candidates = loss.candidates.filter((one) => one !== leader);
  if (candidates.length === 0) return undefined;

  const from = Math.max(loss.from, at - NOTICE_MS / 2);
  // Only a transfer to one of the candidates can have caused this election.
  const isTaken = (to?: string): boolean => !to || candidates.some((one) => one.names.includes(to));

  const lines = index
    .events(leader, "transfer", from, soonAfter(loss, CLOCK_ERROR_MS))
    .filter((line) => line.fact.type !== "transfer" || (isTaken(line.fact.to) && line.at <= at + 1))
    .concat(...candidates.map((one) => index.events(one, "was-handed", from, at + 1)));
  if (lines.length === 0) return undefined;

  const stops = index.events(leader, "shutdown", from - NOTICE_MS / 2, at);
  const basis = lines.every(({ fact }) => fact.isLikely) ? "inferred" : "stated";
  const to = candidates.map(({ name }) => name).join(" or ");
  const handed = `${basis === "stated" ? "" : "probably "}handed the lead to ${to}`;
  const cause = stops.length > 0 ? "shutdown" : "transfer";
  const what = `${leader.name} ${stops.length > 0 ? `${stopText(loss)} and ` : ""}${handed}`;

  return { cause, culprit: leader, what, basis, evidence: [...stops, ...lines] };
}

/** Finds the member's removal from the cluster, unless it was added again before the election. */
function removed(
  member: LogMember,
  what: string,
  from: number,
  loss: LossContext,
): ElectionCause | undefined {
  const changes = loss.index.events(member, "membership", from, loss.at);
  const lines = changes.slice(changes.findLastIndex(({ fact }) => fact.type === "added") + 1);
  return causeBy(member, "removed", "stated", `${what} removed from the cluster`, lines);
}

function left(loss: LossContext): ElectionCause | undefined {
  const { leader, from, at, index } = loss;
  const said = (topic: "shutdown" | "sealed", what: string): ElectionCause | undefined =>
    causeBy(leader, "shutdown", "stated", what, index.events(leader, topic, from, at));
  const isBack = index.events(leader, "started", justAfter(from), at).length > 0;
  // A leader that starts the election itself, without a restart, has not finished shutting down.
  if (loss.candidates[0] === leader && !isBack && steppedDown(loss)) return undefined;
  const gone = removed(leader, "was", from, loss) ?? said("shutdown", stopText(loss));
  return gone ?? (isBack ? undefined : said("sealed", "was sealed"));
}

/**
 * Detects that the leader stopped: its log is silent until a restart, or its connections closed.
 */
function stopped({
  leader,
  from,
  at,
  index,
  starts,
  history,
}: LossContext): ElectionCause | undefined {
  const closed = index.events(leader, "closed", from, at + STARTING_MS);
  const start = during(starts, from, at).find(
    (each) => each.member === leader && (each.from > -Infinity || each.until >= at),
  );
  const next = index.next(leader, Math.min(at, start?.until ?? at));
  if (next === undefined) {
    // Rule 10: the leader didn't stop if its own log continues, or had already named a successor.
    const ranOn = (history.ends.get(leader) ?? -Infinity) > at + NOTICED_MS;
    const successor = index.last(leader, at)?.fact.leader;
    if (ranOn || (successor !== undefined && !leader.names.includes(successor))) return undefined;
    const detail = "it closed or refused connections";
    return causeBy(leader, "stopped", "inferred", "stopped", closed, detail);
  }

  // If the leader's log continues without a start, its process was still running.
  if (start === undefined || next.at < start.until - STARTING_MS) return undefined;
  // A stop explains nothing if it was over long before, or if the old process was heard afterwards.
  const later = index.about(leader, at + SETTLE_MS, start.until - NOTICED_MS);
  if (start.until < at - RETRY_MS || later.some(({ fact }) => heardIn(fact))) return undefined;

  const last = index.last(leader, next.at);
  const time = timeOfDay(next.at, next.time);
  const evidence = [...closed.slice(0, 2), next];
  if (last === undefined) {
    const what = `${leader.name} was probably being restarted`;
    const told = { what, detail: `its connections closed, and it started at ${time}`, evidence };
    return closed[0] && { cause: "stopped", culprit: leader, basis: "inferred", ...told };
  }

  // If the election is known only from the restarted leader's log, it may have been much earlier.
  const isLate = next.at <= at && index.own(leader, at, at + 1).some(({ fact }) => fact.leader);
  const detail = `it started again at ${time}`;
  const basis = closed.length > 0 || (next.at <= at && !isLate) ? "stated" : "inferred";
  return causeBy(leader, "stopped", basis, "stopped", [last, ...evidence], detail);
}

/** The ways in which a leader can stall. Each can cause the later ones, so the first match wins. */
const STALLS = [
  { trouble: "stood-still", cause: "paused", what: "was frozen" },
  { trouble: "slow-disk", cause: "slow-disk", what: "was blocked on its disk" },
  { trouble: "late-heartbeat", cause: "late-heartbeats", what: "sent no heartbeats" },
] as const;

/** Detects that the leader stalled. A stall is logged only when it is over, with its duration. */
function stalled({ leader, from, at, index }: LossContext): ElectionCause | undefined {
  const msOf = ({ fact }: TimedFact): number => fact.forMs ?? 0;
  const lines = index
    .events(leader, "stall", from, at + QUIET_MS)
    .filter(
      (line) => line.at - msOf(line) <= at && (msOf(line) === 0 || msOf(line) >= LATE_HEARTBEAT_MS),
    );

  const kind = STALLS.find(({ trouble }) => lines.some(({ fact }) => fact.trouble === trouble));
  if (kind === undefined) return undefined;

  const ms = Math.max(...lines.filter(({ fact }) => fact.trouble === kind.trouble).map(msOf));
  const how = lines.some(({ fact }) => fact.isBusy) ? "was too busy to answer" : kind.what;
  const what = ms > 0 ? `${how} for ${(ms / 1_000).toFixed(1)} s` : how;

  // If the stall outlasted the start of the election, the leader can't have sent heartbeats.
  const outlasts = lines.some((line) => line.at >= at && msOf(line) >= CLOCK_ERROR_MS);
  return causeBy(leader, kind.cause, outlasts ? "stated" : "hinted", what, lines);
}

/**
 * Detects that the leader stepped down. A leader that is cut off does so at about the time its
 * followers time out, so its line may come just after the election began.
 */
function steppedDown(loss: LossContext): ElectionCause | undefined {
  const { leader, from, at, index } = loss;
  const alone = index.events(leader, "lost-majority", from, soonAfter(loss, 2 * CLOCK_ERROR_MS));
  const what = "lost contact with the majority and stepped down";
  if (alone.length > 0) return causeBy(leader, "lost-majority", "stated", what, alone);
  const lines = index.events(leader, "resigned", from, at);
  return causeBy(leader, "resigned", "stated", "gave up the lead", lines);
}

/** Explains an election that nobody won while the leader stayed. The fault is the candidate's. */
export function candidateCutOff(
  candidate: LogMember,
  loss: LossContext,
): ElectionCause | undefined {
  const { leader, at, index, history } = loss;
  const near = [at - NOTICED_MS, at + NOTICED_MS] as const;
  const links = during(history.links, ...near).filter(isSilent);

  // A single missed heartbeat is not recorded as a failing link, so search the lines too.
  const missed = { by: index.own(candidate, ...near), peer: index.about(candidate, ...near) };
  const ends = (["by", "peer"] as const).map((end): readonly LinePlace[] => {
    const said = missed[end].filter(({ fact }) => fact.loss === "silent");
    const own = links.filter((link) => link[end] === candidate.name);
    return (said[0] ? said : own.flatMap(({ signs }) => between(signs, ...near))).slice(0, 2);
  });

  // The lost contact is certain only if both ends logged it.
  const basis = ends.every(({ length }) => length > 0) ? "stated" : "inferred";
  const what = `had no contact with ${leader.name}, which stayed leader`;

  // A running leader would have logged the lost contact by now. A silent one may have been frozen.
  const mayBeFrozen =
    history.habits.complainsEveryMs !== undefined &&
    history.ends.has(leader) &&
    index.own(leader, at - NOTICED_MS, at + SETTLE_MS).length === 0;

  const cut = mayBeFrozen
    ? undefined
    : causeBy(candidate, "lost-contact", basis, what, ends.flat());
  const unaware = removed(candidate, "did not know that it had been", 0, loss);

  // A candidate that had just stepped down was not cut off from this leader, but replaced by it.
  const gaveUp = index.events(candidate, "lost-majority", at - NOTICED_MS, at);
  const deposed = "had lost contact with the majority and stepped down";
  return (
    unaware ??
    (cut?.basis === "inferred"
      ? causeBy(candidate, "lost-majority", "hinted", deposed, gaveUp)
      : undefined) ??
    cut
  );
}

/**
 * Detects that members lost contact with the leader. One member's report shows only that a link
 * failed, so the leader is blamed only if a second member agrees or its loss `isConfirmed`.
 */
export function unreachable(loss: LossContext, isConfirmed: boolean): ElectionCause | undefined {
  const { leader, from, at, index, history } = loss;
  // Timeouts are logged late, but a connection that closed after the election didn't cause it.
  const evidence = index
    .about(leader, from, at + NOTICE_MS)
    .filter(({ fact, owner }) => owner !== leader && fact.type === "trouble")
    .filter((line) => line.at <= at || line.fact.loss !== "closed")
    // Rule 11: ignore reports from a member that is shutting down, as it loses all connections.
    .filter((line) => !index.events(line.owner, "shutdown", line.at - EXIT_MS, line.at)[0]);

  const [informant, second] = new Set(evidence.map(({ owner }) => owner.name));
  if (informant === undefined) return undefined;

  const { size } = new Set(
    evidence.flatMap((one) => (one.fact.loss === "silent" ? one.owner : [])),
  );
  const basis = size > 1 && 2 * size >= history.ends.size ? "stated" : "inferred";
  const culprit = isConfirmed || second !== undefined ? leader : undefined;
  const isOnlyTimeout = !culprit && evidence.every(({ fact }) => fact.loss === "silent");
  const who = `${second === undefined ? informant : "The others"}${basis === "stated" ? "" : " probably"}`;
  const what = `${who} lost contact with ${leader.name}`;

  return { cause: "unreachable", culprit, what, basis, evidence, isOnlyTimeout };
}

/**
 * The last resort when no line explains the election: the leader's log ends while it still leads.
 */
export function fellSilent({ leader, at, index, history }: LossContext): ElectionCause | undefined {
  // A log that we can't fetch, or can't date, may well continue.
  if (history.endUndated.has(leader)) return undefined;
  if (history.coverage.get(leader.name)?.lacks === "unfetched") return undefined;
  const end = history.ends.get(leader) ?? Infinity;
  const last = index.last(leader, at);
  if (end >= at || last === undefined || hadGivenUp(leader, at, index)) return undefined;
  const detail = `its log ends at ${timeOfDay(end, last.time)}`;
  return causeBy(leader, "unreachable", "inferred", "stopped or was cut off", [last], detail);
}

/**
 * Rule 2: whether the leader's last line about its role says that it no longer leads. Its silence
 * then means nothing, because a follower has nothing to log.
 */
function hadGivenUp(leader: LogMember, at: number, index: FactIndex): boolean {
  const word = index
    .own(leader, -Infinity, at)
    .findLast(({ fact }) => fact.type === "role" || fact.type === "follows")?.fact;
  return word !== undefined && word.role !== "leader" && !leader.names.includes(word.leader ?? "");
}
