/**
 * Finds the elections in logs: by term, or by the leader that each one produced.
 *
 * For example, b logs that it is a candidate in term 5, c that it voted for b in term 5, and b that
 * it leads. The term joins those lines into one election. If the lines have no term, b's candidacy
 * is paired with the leadership that follows it. If only the win is logged, that alone counts as an
 * election. Numbered rules are those of docs/reference/diagnosis-rules.md.
 */
import { entryOf, groupBy, only } from "#viewer/core/base/index.ts";
import type { LogMember, LogMembers } from "../place/members/members.ts";
import { besideElections, isBallot } from "../read/records/fact-kinds.ts";
import { AT_ONCE_MS, CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS, SETTLE_MS } from "../read/times.ts";
import { firstFrom, justAfter, between, leadershipFrom } from "./fact-index.ts";
import type { LogElection, LogVote, Reason, LogLeadership, TimedFact } from "./log-history.ts";
import type { LeadershipSources } from "./open-leadership.ts";

export type PlainElection = Omit<LogElection, keyof Reason>;

const SHARED_LISTS = 100;

type Named = LogMembers["named"];

export function findElections(
  all: readonly LogLeadership[],
  sources: LeadershipSources,
): readonly PlainElection[] {
  const leaders = all.filter(({ isResumed }) => isResumed !== true);
  // The first two passes note here whose elections they have found.
  const explained = new Set<LogLeadership | undefined>();
  const withTerms = electionsWithTerms(leaders, sources, explained);
  const withoutTerms = electionsWithoutTerms(leaders, sources, withTerms, explained);
  // If no candidacy was logged, each new leader counts as an election.
  const others = leaders.filter((leadership) => !explained.has(leadership)).map(wonBy);
  return [...withTerms, ...withoutTerms, ...others].toSorted((a, b) => a.at - b.at);
}

/** Groups the candidacies and votes by their terms. Returns the elections, the oldest first. */
function electionsWithTerms(
  leaders: readonly LogLeadership[],
  sources: LeadershipSources,
  explained: Set<LogLeadership | undefined>,
): readonly PlainElection[] {
  const { named } = sources.members;
  const { resets } = sources.roster;

  // Terms start again when a cluster is reset, so the key also counts the resets so far.
  const keyOf = (term: number | undefined, at: number): unknown =>
    resets.length === 0 ? term : `${firstFrom(resets, justAfter(at))} ${term}`;
  const leaderships = groupBy(leaders, ({ term, from }) => keyOf(term, from));

  // Share equal lists to save memory: a small cluster has few combinations of votes or candidates.
  const shared = sharing<LogVote>((a, b) => isSameVote(a, b) && a.granted === b.granted);
  const sharedMembers = sharing<LogMember>((a, b) => a === b);
  const inTerms: PlainElection[] = [];

  const add = (
    term: number,
    attempt: readonly TimedFact[],
    won: LogLeadership | undefined,
  ): void => {
    const counted = only(attempt, (timed) => !isLateVote(timed, won));
    const candidates = sharedMembers(candidatesIn(counted, named));

    // Skip an election that was already won when the logs began, though losers' requests still
    // arrive.
    const isOver = (counted[0]?.at ?? 0) > (won?.from ?? Infinity) + AT_ONCE_MS;
    if (candidates.length === 0 || (isOver && !candidates.some((one) => one === won?.leader))) {
      return;
    }

    const at = counted[0]?.at ?? 0;
    const votes = shared(votesIn(counted, won, named));
    if (won === undefined) {
      inTerms.push({ at, term, candidates, votes });
    } else if (!won.isHearsay || counted.some((timed) => datesWin(timed, won, sources))) {
      inTerms.push({ at, term, candidates, votes, winner: won.leader });
    } else {
      // A rival's candidacy long before the news is an event of its own.
      const rivals = candidates.filter((one) => one !== won.leader);
      if (rivals.length > 0 && won.from - at > SETTLE_MS) {
        inTerms.push({ at, candidates: rivals, votes: [] });
      }
      inTerms.push({ ...wonBy(won), term, candidates, votes });
    }

    explained.add(won);
  };

  const terms = byTerm(sources, keyOf);
  /** A term without a winner ends when the next term begins, or when somebody wins. */
  const endOfTerm = (term: number, own: readonly TimedFact[]): number => {
    const at = own[0]?.at ?? 0;
    const next = terms.get(keyOf(term + 1, at))?.own[0]?.at ?? Infinity;
    return Math.min(next, leadershipFrom(leaders, at)?.from ?? Infinity);
  };

  terms.forEach(({ term, own }, key) => {
    const winners = leaderships.get(key) ?? [leadershipWithoutTerm(own, leaders, named)];
    // A term has several winners if a cluster was forced apart.
    const wonAfter = ({ at }: TimedFact): LogLeadership | undefined =>
      winners.find((leadership) => at <= (leadership?.from ?? 0) + CLOCK_ERROR_MS) ??
      winners.at(-1);
    const parts = winners.length === 1 ? [[winners[0], own] as const] : groupBy(own, wonAfter);
    for (const [leadership, part] of parts) {
      const rounds = roundsIn(part, leadership, leaders, named);
      // A candidacy in a term that the cluster has already left doesn't count as an election.
      const overAt = rounds.length > 1 ? (leadership?.from ?? endOfTerm(term, part)) : Infinity;
      const inTime = only(rounds, (round) => round === rounds[0] || (round[0]?.at ?? 0) <= overAt);
      for (const round of inTime) {
        add(term, round, round === inTime.at(-1) ? leadership : undefined);
      }
    }
  });

  return inTerms.toSorted((a, b) => a.at - b.at);
}

/** Pairs the candidacies that log no term with the next leader, if that follows soon enough. */
function electionsWithoutTerms(
  leaders: readonly LogLeadership[],
  { facts, members: { named } }: LeadershipSources,
  withTerms: readonly PlainElection[],
  explained: Set<LogLeadership | undefined>,
): readonly PlainElection[] {
  const answers = besideElections(facts).filter(({ fact }) => fact.type === "pre-voted");
  /** Finds who asked for pre-votes but has no log file here, from the others' replies. */
  const askers = (from: number, to: number): readonly LogMember[] =>
    between(answers, from - NOTICE_MS, to + NOTICE_MS).flatMap(({ fact, at }) => {
      const asker = named(fact.other ?? "");
      const isSameCampaign = leadershipFrom(leaders, at) === leadershipFrom(leaders, from);
      return asker.files.length === 0 && isSameCampaign ? asker : [];
    });

  return campaignsIn(facts, leaders).flatMap(({ at, lastAt, next, ...campaign }) => {
    const candidates = [...campaign.candidates];
    const inTerm = withTerms[firstFrom(withTerms, at)];

    // If an election with a term follows closely, this campaign was only its pre-vote.
    if (inTerm !== undefined && inTerm.at - at <= NOTICE_MS) return [];
    const isApart = next?.isHearsay === true && next.from - at > SETTLE_MS;
    if (next === undefined || isApart || explained.has(next) || next.from - lastAt > RETRY_MS) {
      return campaign.isBrief
        ? []
        : { at, candidates: [...new Set([...candidates, ...askers(at, lastAt)])], votes: [] };
    }

    explained.add(next);
    const won = { ...wonBy(next), candidates: [...new Set([...candidates, next.leader])] };
    return next.isHearsay ? won : { ...won, at };
  });
}

/** Returns a function that replaces a list with an equal one that it has seen before, if any. */
function sharing<Item>(
  isSame: (a: Item, b: Item) => boolean,
): (list: readonly Item[]) => readonly Item[] {
  const lists: (readonly Item[])[] = [];
  return (list) => {
    const isEqual = (known: readonly Item[]): boolean =>
      known.length === list.length && known.every((each, at) => isSame(each, list[at] as Item));
    const known = lists.find(isEqual);
    if (known === undefined && lists.length < SHARED_LISTS) lists.push(list);
    return known ?? list;
  };
}

/** Consecutive candidacies with no win in between. */
interface Campaign {
  readonly at: number;
  lastAt: number;
  readonly candidates: Set<LogMember>;
  /** The first leadership that begins after the campaign's start. */
  readonly next: LogLeadership | undefined;
  /** There were only pre-votes, and the candidate soon had a leader again. */
  isBrief: boolean;
}

/** Groups pre-votes and candidacies that log no term. Each shows that a member has no leader. */
function campaignsIn(
  facts: readonly TimedFact[],
  leaders: readonly LogLeadership[],
): readonly Campaign[] {
  const campaigns: Campaign[] = [];
  let open: Campaign | undefined;
  let place = 0;

  facts.forEach(({ fact, term, owner, at }) => {
    if (fact.type === "follows" && fact.leader !== undefined && open?.candidates.has(owner)) {
      open.isBrief = at - open.at < NOTICE_MS && open.next?.from !== at;
      open = undefined;
    }

    if (fact.type !== "role") return;
    const isPreVote = fact.role === "pre-candidate";
    if (!isPreVote && (fact.role !== "candidate" || term !== undefined)) return;

    while ((leaders[place]?.from ?? Infinity) < at) place += 1;
    const next = leaders[place];
    if (open === undefined || open.next !== next || at - open.lastAt > RETRY_MS) {
      open = { at, lastAt: at, candidates: new Set(), next, isBrief: false };
      campaigns.push(open);
    }

    open.lastAt = at;
    open.candidates.add(owner);
  });

  return campaigns;
}

function wonBy({ leader, from, term, isHearsay }: LogLeadership): PlainElection {
  const inTerm = term === undefined ? {} : { term };
  const won = { at: from, ...inTerm, candidates: [leader], votes: [], winner: leader };
  return isHearsay ? { ...won, firstSeen: true } : won;
}

/**
 * Rule 3: whether a line is the winner's own, or grants it a vote. A request alone dates nothing,
 * since it may have waited for the network to heal. Nor does the vote of a member that had already
 * learned of the term, unless a candidacy shows that the term is new.
 */
export function datesWin(
  timed: TimedFact,
  { leader, from, term: won }: LogLeadership,
  { members, index, facts }: LeadershipSources,
): boolean {
  const { fact, owner, at, term = won } = timed;
  if (at > from || term !== (won ?? term) || candidateIn(timed, members.named) !== leader) {
    return false;
  }

  if (owner === leader) return fact.role === "candidate" || isBallot(fact);
  if (fact.granted !== true) return false;

  const entersTerm = (own: TimedFact): boolean =>
    own.fact.type === "role" && term !== undefined && own.term === term;
  const before = at - Math.max(AT_ONCE_MS, timed.time.precisionMs);
  if (!index.find(owner, at - NOTICE_MS, before, entersTerm)) return true;

  return between(facts, at - NOTICE_MS, at).some(
    (own) => own.fact.role === "candidate" && entersTerm(own),
  );
}

/** The candidacies and ballots of each election whose term is known. */
function byTerm(
  { facts, members }: LeadershipSources,
  keyOf: (term: number, at: number) => unknown,
) {
  const candidacies = new Map<LogMember, TimedFact>();
  const terms = new Map<unknown, { readonly term: number; readonly own: TimedFact[] }>();

  facts.forEach((timed) => {
    const { fact, owner, at } = timed;
    if (fact.role === "candidate") {
      candidacies.set(owner, timed);
    } else if (!isBallot(fact)) {
      return;
    }

    // A vote without a term answers the request that the candidate has just sent.
    const isAnswer = timed.term === undefined && fact.granted !== undefined;
    const asked = isAnswer ? candidacies.get(candidateIn(timed, members.named)) : timed;
    if (asked?.term === undefined || at - asked.at > CLOCK_ERROR_MS) return;

    const { term } = asked;
    entryOf(terms, keyOf(term, at), () => ({ term, own: [] })).own.push(timed);
  });

  return terms;
}

/** Whether a granted vote came after the win, and so didn't contribute to it. */
function isLateVote({ fact, at, time }: TimedFact, won: LogLeadership | undefined): boolean {
  if (won === undefined || (fact.type !== "voted" && fact.type !== "received-vote")) return false;
  const errorMs = fact.type === "voted" ? Math.max(AT_ONCE_MS, time.precisionMs) : 0;
  return fact.granted && at > won.from + errorMs;
}

/**
 * The leadership that these ballots produced, if it was logged without a term. Followers may log
 * the term of a vote request, but not that of the resulting leader.
 */
function leadershipWithoutTerm(
  facts: readonly TimedFact[],
  leaders: readonly LogLeadership[],
  named: LogMembers["named"],
): LogLeadership | undefined {
  const at = facts[0]?.at ?? 0;
  const next = leadershipFrom(leaders, at);
  const isAtOnce =
    next !== undefined && next.term === undefined && next.from - at <= CLOCK_ERROR_MS;
  return isAtOnce && candidatesIn(facts, named).includes(next.leader) ? next : undefined;
}

/**
 * Splits one term's facts into separate elections (rules 3 and 7). A member that was away may
 * campaign in the same term days later, or after somebody has won, and that is a separate event.
 */
function roundsIn(
  facts: readonly TimedFact[],
  won: LogLeadership | undefined,
  leaders: readonly LogLeadership[],
  named: Named,
): readonly (readonly TimedFact[])[] {
  if ((facts.at(-1)?.at ?? 0) - (facts[0]?.at ?? 0) <= CLOCK_ERROR_MS) return [facts];
  const rounds: TimedFact[][] = [];
  const candidates = new Set<LogMember>();

  const beginsRound = (timed: TimedFact, round: readonly TimedFact[]): boolean => {
    const { at } = timed;
    const candidate = candidateIn(timed, named);
    if (candidates.has(candidate)) return false;

    if (won !== undefined) {
      if (at > won.from + CLOCK_ERROR_MS) return candidate !== won.leader;
      // The winner's election lasts until its win.
      if (at > won.from || candidates.has(won.leader)) return false;
    }

    const nextWin = leadershipFrom(leaders, round[0]?.at ?? at)?.from ?? Infinity;
    return at - (round.at(-1)?.at ?? at) > NOTICE_MS || at > nextWin + CLOCK_ERROR_MS;
  };
  for (const timed of facts) {
    const round = rounds.at(-1);
    if (round === undefined || beginsRound(timed, round)) {
      rounds.push([timed]);
      candidates.clear();
    } else {
      round.push(timed);
    }
    candidates.add(candidateIn(timed, named));
  }

  return rounds;
}

/** The candidate that a change of role, a vote request or a vote is about. */
export function candidateIn({ fact, owner }: TimedFact, named: Named): LogMember {
  return fact.type === "voted" || fact.type === "was-requested" ? named(fact.other) : owner;
}

function candidatesIn(facts: readonly TimedFact[], named: Named): readonly LogMember[] {
  return [...new Set(facts.map((timed) => candidateIn(timed, named)))];
}

/** Lists each vote once, even if both ends logged it. */
function votesIn(
  facts: readonly TimedFact[],
  won: LogLeadership | undefined,
  named: Named,
): readonly LogVote[] {
  const votes: LogVote[] = [];
  // If the winner logs the votes that it receives, trust its list of which ones arrived in time.
  const isCounted = facts.some(
    ({ fact, owner }) =>
      fact.type === "received-vote" && owner === won?.leader && named(fact.other) !== owner,
  );
  for (const { fact, owner } of facts) {
    if (fact.type !== "voted" && fact.type !== "received-vote") continue;
    const other = named(fact.other);
    const from = fact.type === "voted" ? owner : other;
    const to = fact.type === "voted" ? other : owner;
    if (isCounted && fact.type === "voted" && fact.granted && to === won?.leader) continue;
    const vote = { from, for: to, granted: fact.granted };
    if (!votes.some((known) => isSameVote(known, vote))) votes.push(vote);
  }

  return votes;
}

function isSameVote(a: LogVote, b: LogVote): boolean {
  return a.from.name === b.from.name && a.for.name === b.for.name;
}

/** Keeps only the first and last of many consecutive rounds with the same cause. */
export function withoutRepeats(elections: readonly LogElection[]): readonly LogElection[] {
  const repeats = (before: LogElection | undefined, next: LogElection | undefined): boolean =>
    before !== undefined &&
    next !== undefined &&
    before.winner === undefined &&
    before.cause === next.cause &&
    before.culprit === next.culprit &&
    next.at - before.at <= NOTICE_MS;

  return elections.filter(
    (election, index) =>
      !repeats(elections[index - 1], election) || !repeats(election, elections[index + 1]),
  );
}
