/** Finds the leader that each election replaced, even if its own election is not in the logs. */
import type { LogMember, LogMembers } from "../place/members/members.ts";
import type { Habits } from "../read/log-fact.ts";
import { AT_ONCE_MS, CLOCK_ERROR_MS, RETRY_MS, STARTING_MS } from "../read/times.ts";
import type { PlainElection } from "./elections.ts";
import { type FactIndex, between, justAfter } from "./fact-index.ts";
import { votersAt } from "./majority.ts";
import { type LogHistory, type LogLeadership, type TimedFact, latestEnd } from "./log-history.ts";

interface LeaderSources extends Pick<LogHistory, "facts" | "leaders" | "habits" | "voters"> {
  readonly index: FactIndex;
  readonly members: LogMembers;
}

const LEADERS_ONLY = new Set(["late-heartbeat", "resigned"]);

/** The previous leader for each election. Undefined if there was none, or one may be unlogged. */
export function leadersBefore(
  elections: readonly PlainElection[],
  sources: LeaderSources,
): readonly (LogLeadership | undefined)[] {
  const { index, members } = sources;
  const leaderships = [
    ...earlierLeadership(sources),
    ...sources.leaders.filter(({ isAlone }) => !isAlone),
  ];

  const haveNoVoterInCommon = (then: number, now: number): boolean => {
    const old = votersAt(sources, then).names;
    const { names } = votersAt(sources, now);
    return old !== names && old.length > 0 && !old.some((name) => names.includes(name));
  };

  let next = 0;
  let seen: LogLeadership | undefined;
  let before: LogLeadership | undefined;

  return elections.map(({ at, term = 0, candidates: [candidate] }, place) => {
    // By another member's clock, the leadership that this election began may seem to precede it.
    const isEarlier = (leadership: LogLeadership | undefined): boolean =>
      leadership !== undefined &&
      leadership.from < at &&
      !(
        leadership.term === term &&
        leadership.leader === candidate &&
        at - leadership.from < RETRY_MS
      );
    while (isEarlier(leaderships[next])) next += 1;
    const latest = leaderships[next - 1];
    const failed = latest === seen ? elections[place - 1] : undefined;
    if (latest !== seen) {
      seen = latest;
      before = latest;
    }

    const { until = Infinity } = before ?? { until: -Infinity };
    const isSkipped = term > ((failed ?? before)?.term ?? Infinity) + 1;
    const isLate =
      at - Math.max((before && latestEnd(before)) ?? until, failed?.at ?? 0) > RETRY_MS;
    const since = Math.max(at - AT_ONCE_MS, justAfter(latest?.from ?? -Infinity));
    const name = candidate && index.find(candidate, since, at + AT_ONCE_MS, isLoss)?.fact.lost;
    const lost = name === undefined ? undefined : members.named(name);
    const isOver = until < at && (failed === undefined ? isSkipped && isLate : isSkipped || isLate);

    // Believe the candidate only if no known leader still leads: it may have been cut off for long.
    if (lost !== undefined && (isOver || (lost !== before?.leader && until < at))) {
      before = { leader: lost, from: failed?.at ?? until, until: at };
    } else if (isOver || (before && haveNoVoterInCommon(Math.min(until, at - RETRY_MS), at))) {
      before = undefined;
    }

    return before;
  });
}

/** Whether a leader steps down for lack of a majority. In NATS, followers log the same line. */
export function isStepDown({ fact }: TimedFact, { groups }: Habits): boolean {
  if (fact.type !== "trouble" || fact.trouble !== "lost-majority") return false;
  return groups === undefined || groups.logsStepDown === true;
}

/** Finds the line in which a leader saw the newer term that ended its leadership (rule 3). */
export function newerTermOf(
  { leader, from, until }: LogLeadership,
  { facts, members }: Pick<LogHistory, "facts" | "members">,
): { readonly line: TimedFact; readonly clause: string } | undefined {
  if (until === undefined) return undefined;
  const line = between(facts, Math.max(from, until - CLOCK_ERROR_MS), justAfter(until)).find(
    ({ fact, owner }) => fact.type === "outdated" && owner === leader,
  );
  const other = members.find(({ names }) => names.includes(line?.fact.other ?? ""));
  if (line === undefined || other === undefined) return undefined;
  return { line, clause: `${leader.name} stepped down because ${other.name} had a newer term` };
}

function isLoss({ fact }: TimedFact): boolean {
  return fact.leader === undefined && fact.lost !== undefined;
}

/** The member that a line shows to have been the leader up to that moment, if any. */
export function formerLeaderIn(
  timed: TimedFact,
  { members, habits }: Pick<LeaderSources, "members" | "habits">,
): LogMember | undefined {
  const { fact, owner } = timed;
  const leads =
    fact.type === "transfer" ||
    fact.type === "transferred" ||
    isStepDown(timed, habits) ||
    (fact.type === "trouble" && LEADERS_ONLY.has(fact.trouble));
  const lost =
    fact.type === "follows" ? fact.lost : fact.type === "was-handed" ? fact.other : undefined;
  return leads ? owner : lost === undefined ? undefined : members.named(lost);
}

/**
 * The leadership that was already in force when the logs began. It shows when a member loses it.
 */
function earlierLeadership(sources: LeaderSources): readonly LogLeadership[] {
  const [first] = sources.leaders;
  for (const timed of sources.facts) {
    const { at } = timed;
    if (first !== undefined && at > first.from + STARTING_MS) break;
    const leader = isDeposal(timed, sources) ? timed.owner : formerLeaderIn(timed, sources);
    if (leader === undefined || (leader === first?.leader && at >= first.from)) continue;
    // If the first known leader's election wasn't seen, there may have been others in between.
    const endsHere = first === undefined || first.isHearsay || isStepDown(timed, sources.habits);
    const until = endsHere ? at : first.from;
    const deposal = sources.index.find(leader, at, until, (own) => isDeposal(own, sources));
    return [{ leader, from: -Infinity, until: deposal?.at ?? until }];
  }

  return [];
}

/** Whether a leader meets a newer term, and steps down at once. */
function isDeposal({ fact, owner, at }: TimedFact, { habits, index }: LeaderSources): boolean {
  if (fact.type !== "outdated" || !habits.onlyLeadersLogNewerTerm) return false;
  return index.own(owner, at, at + CLOCK_ERROR_MS).some((own) => own.fact.role === "follower");
}
