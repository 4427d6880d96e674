/** Gathers the elections that logs tell of: by their terms, or by the leaders that came of them. */
import { firstIndexWhere } from "../../base/index.ts";
import type { LogElection, LogVote, Reason, Reign, TimedFact } from "../log-history.ts";
import type { LogMember, Members } from "../members/members.ts";

export type PlainElection = Omit<LogElection, keyof Reason>;

/** Longer than election timeouts are. */
const PAUSE_MS = 10_000;
const ANSWER_MS = 1_000;

export function findElections(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
  named: Members["named"],
): readonly PlainElection[] {
  const byTerm = new Map<number, TimedFact[]>();
  const candidacies = new Map<LogMember, TimedFact>();
  for (const timedFact of facts) {
    const { fact, owner, at } = timedFact;
    if (fact.type === "role" && fact.role === "candidate") candidacies.set(owner, timedFact);
    // A vote without a term answers the request that the candidate has just sent.
    const candidate =
      fact.type === "voted" ? named(fact.other) : fact.type === "received-vote" ? owner : undefined;
    const asked = candidate && candidacies.get(candidate);
    const isAnswer = asked !== undefined && at - asked.at <= ANSWER_MS;
    const term = electionTermOf(fact) ?? (isAnswer ? electionTermOf(asked.fact) : undefined);
    if (term === undefined) continue;
    const own = byTerm.get(term);
    if (own === undefined) byTerm.set(term, [timedFact]);
    else own.push(timedFact);
  }
  const reigns = new Map(leaders.map((reign) => [reign.term, reign]));
  const explained = new Set<Reign | undefined>();
  const withTerms = [...byTerm].flatMap(([term, all]) => {
    const reign = reigns.get(term) ?? reignWithoutTerm(all, leaders, named);
    explained.add(reign);
    return attemptsIn(all, reign).flatMap((own, index, attempts) => {
      const candidates = candidatesIn(own, named);
      const at = own[0]?.at ?? 0;
      if (candidates.length === 0) return [];
      const winner = index === attempts.length - 1 ? reign?.leader : undefined;
      return [{ at, term, candidates, votes: votesIn(own, named), ...(winner && { winner }) }];
    });
  });
  // Where no term is logged, each new leader is an election.
  const others = leaders.flatMap(({ leader, from, term }, index) => {
    if (explained.has(leaders[index])) return [];
    const before = leaders[index - 1];
    const lostAt = before?.untilLatest === undefined ? (before?.noticedAt ?? before?.until) : from;
    const at = lostAt === undefined ? from : Math.min(lostAt, from);
    const inTerm = term === undefined ? {} : { term };
    return { at, ...inTerm, candidates: [leader], votes: [], winner: leader };
  });
  return [...withTerms, ...others].toSorted((a, b) => a.at - b.at);
}

/** Followers may log the term of a request, and not that of the leader that comes of it. */
function reignWithoutTerm(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
  named: Members["named"],
): Reign | undefined {
  const at = facts[0]?.at ?? 0;
  const next =
    leaders[firstIndexWhere(0, leaders.length, (index) => (leaders[index]?.from ?? at) >= at)];
  const isAtOnce = next !== undefined && next.term === undefined && next.from - at <= ANSWER_MS;
  return isAtOnce && candidatesIn(facts, named).includes(next.leader) ? next : undefined;
}

/** A member may ask in vain for a term that another one wins days later, for another reason. */
function attemptsIn(
  facts: readonly TimedFact[],
  won: Reign | undefined,
): readonly (readonly TimedFact[])[] {
  const begin = facts.findLastIndex(
    ({ fact, at }, index) =>
      fact.type === "role" &&
      at <= (won?.from ?? 0) &&
      at - (facts[index - 1]?.at ?? at) > PAUSE_MS,
  );
  return begin < 0 ? [facts] : [facts.slice(0, begin), facts.slice(begin)];
}

function electionTermOf(fact: TimedFact["fact"]): number | undefined {
  if (fact.type === "role") return fact.role === "candidate" ? fact.term : undefined;
  const isVote = fact.type === "voted" || fact.type === "received-vote";
  const isRequest = fact.type === "requested" || fact.type === "was-requested";
  return isVote || isRequest ? fact.term : undefined;
}

function candidatesIn(facts: readonly TimedFact[], named: Members["named"]): readonly LogMember[] {
  return [
    ...new Set(
      facts.flatMap(({ fact, owner }) => {
        if (fact.type === "voted" || fact.type === "was-requested") return [named(fact.other)];
        return fact.type === "follows" ? [] : [owner];
      }),
    ),
  ];
}

/** Each vote once, though both ends may have logged it. */
function votesIn(facts: readonly TimedFact[], named: Members["named"]): readonly LogVote[] {
  const votes = new Map<string, LogVote>();
  for (const { fact, owner } of facts) {
    if (fact.type !== "voted" && fact.type !== "received-vote") continue;
    const other = named(fact.other);
    const [from, to] = fact.type === "voted" ? [owner, other] : [other, owner];
    const key = `${from.name}\n${to.name}`;
    if (!votes.has(key)) votes.set(key, { from, for: to, granted: fact.granted });
  }
  return [...votes.values()];
}

/** Of many rounds in a row that have one cause, the first and the last say it all. */
export function withoutRepeats(elections: readonly LogElection[]): readonly LogElection[] {
  const repeats = (before: LogElection | undefined, next: LogElection | undefined): boolean =>
    before !== undefined &&
    next !== undefined &&
    before.winner === undefined &&
    before.cause === next.cause &&
    before.culprit === next.culprit &&
    next.at - before.at <= PAUSE_MS;
  return elections.filter(
    (election, index) =>
      !repeats(elections[index - 1], election) || !repeats(election, elections[index + 1]),
  );
}
