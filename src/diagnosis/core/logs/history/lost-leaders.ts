/** Finds the leader that each election replaced, even if its own election is not in the logs. */
import type { LogMember, LogMembers } from "../place/members/members.ts";
import type { Habits } from "../read/log-fact.ts";
import { AT_ONCE_MS, CLOCK_ERROR_MS, RETRY_MS, STARTING_MS } from "../read/times.ts";
import type { PlainElection } from "./elections.ts";
import { type FactIndex, between, justAfter } from "./fact-index.ts";
import { votersAt } from "./majority.ts";
import { type LogHistory, type LogLeadership, type TimedFact, latestEnd } from "./log-history.ts";

interface LeaderSources extends Pick<
  LogHistory,
  "facts" | "leaders" | "habits" | "voters" | "namedLeaders"
> {
  readonly index: FactIndex;
  readonly members: LogMembers;
}

const LEADERS_ONLY = new Set(["late-heartbeat", "resigned"]);

/**
 * The previous leader for each election. Undefined if there was none, or one may be unlogged.
 *
 * For example, a leads term 2 until 10:00, and b campaigns for term 5 at 10:20. Somebody else may
 * have led in between, so a doesn't count. If b logs that it has just lost its leader c, c counts.
 */
export function findLeadersBefore(
  elections: readonly PlainElection[],
  sources: LeaderSources,
): readonly (LogLeadership | undefined)[] {
  const leaderships = [
    ...findInitialLeadership(sources),
    ...sources.leaders.filter(({ isAlone }) => !isAlone),
  ];

  let next = 0;
  /** The last known leadership before the election. */
  let latest: LogLeadership | undefined;
  /** The result for the election. It carries over to the next one until somebody wins. */
  let before: LogLeadership | undefined;

  return elections.map((election, place) => {
    while (beganBefore(leaderships[next], election)) next += 1;

    const hasNewLeader = leaderships[next - 1] !== latest;
    if (hasNewLeader) {
      latest = leaderships[next - 1];
      before = latest;
    }

    const failed = hasNewLeader ? undefined : elections[place - 1];
    const lost = findLostLeader(election, latest, sources);
    before = reviseLeader(before, election, failed, lost, sources);
    return before;
  });
}

function beganBefore(
  leadership: LogLeadership | undefined,
  { at, term = 0, candidates }: PlainElection,
): boolean {
  if (leadership === undefined || leadership.from >= at) return false;

  // By another member's clock, the leadership that this election began may seem to precede it.
  const isItsResult = leadership.term === term && leadership.leader === candidates[0];
  return !(isItsResult && at - leadership.from < RETRY_MS);
}

/** The leader whose loss the first candidate logs as it campaigns, and after `latest` began. */
function findLostLeader(
  { at, candidates: [candidate] }: PlainElection,
  latest: LogLeadership | undefined,
  { index, members }: LeaderSources,
): LogMember | undefined {
  const since = Math.max(at - AT_ONCE_MS, justAfter(latest?.from ?? -Infinity));
  const name = candidate && index.find(candidate, since, at + AT_ONCE_MS, isLoss)?.fact.lost;
  return name === undefined ? undefined : members.named(name);
}

/**
 * Decides whether `before` is still the leader that the election replaces. `failed` is the previous
 * election if nobody has led since, and `lost` is the leader that the candidate says it has lost.
 */
function reviseLeader(
  before: LogLeadership | undefined,
  election: PlainElection,
  failed: PlainElection | undefined,
  lost: LogMember | undefined,
  sources: LeaderSources,
): LogLeadership | undefined {
  const { at } = election;
  const until = before === undefined ? -Infinity : (before.until ?? Infinity);
  const hasEnded = until < at;
  // An announced leader ends all earlier causes, although no line shows its election.
  const isReplaced = (): boolean =>
    between(sources.namedLeaders, justAfter(until), at).some(({ how }) => how === "announced");
  const isOutdated =
    hasEnded && (mayHaveMissedLeader(election, failed, before, until) || isReplaced());

  // Believe the candidate only if no known leader still leads: it may have been cut off for long.
  if (lost !== undefined && hasEnded && (isOutdated || lost !== before?.leader)) {
    return { leader: lost, from: failed?.at ?? until, until: at };
  }

  if (isOutdated || before === undefined) return undefined;
  return haveNoVoterInCommon(Math.min(until, at - RETRY_MS), at, sources) ? undefined : before;
}

/**
 * Whether somebody may have led unlogged since `before` ended at `until`. The signs are a skipped
 * term and a long pause. After a failed election either is enough, and otherwise it takes both.
 */
function mayHaveMissedLeader(
  { at, term = 0 }: PlainElection,
  failed: PlainElection | undefined,
  before: LogLeadership | undefined,
  until: number,
): boolean {
  const skipsTerm = term > ((failed ?? before)?.term ?? Infinity) + 1;
  const lastKnownAt = Math.max((before && latestEnd(before)) ?? until, failed?.at ?? 0);
  const isLate = at - lastKnownAt > RETRY_MS;
  return failed === undefined ? skipsTerm && isLate : skipsTerm || isLate;
}

/** Whether all voters were replaced between two times, which makes it another cluster. */
function haveNoVoterInCommon(then: number, now: number, sources: LeaderSources): boolean {
  const old = votersAt(sources, then).names;
  const { names } = votersAt(sources, now);
  return old !== names && old.length > 0 && !old.some((name) => names.includes(name));
}

/** Whether a leader steps down for lack of a majority. In NATS, followers log the same line. */
export function isStepDown({ fact }: TimedFact, { groups }: Habits): boolean {
  if (fact.type !== "trouble" || fact.trouble !== "lost-majority") return false;
  return groups === undefined || groups.logsStepDown === true;
}

/** Finds the line in which a leader saw the newer term that ended its leadership (rule 3). */
export function findNewerTerm(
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
function findInitialLeadership(sources: LeaderSources): readonly LogLeadership[] {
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
