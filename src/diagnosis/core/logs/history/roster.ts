/** Tracks who is a member of the cluster, and who has a vote. */
import { groupBy, only } from "../../../../core/base/index.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import { type LogMember, type Members, othersIn } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { besideElections, isBallot } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, QUIET_MS } from "../read/times.ts";
import type { LogHistory, TimedFact, TimedSign } from "./log-history.ts";
import { majorityAmong } from "./majority.ts";

export class Roster {
  /** Some line names all members, each once. Otherwise there may be more, or fewer. */
  readonly isWhole: boolean;
  readonly present: Set<LogMember>;
  readonly learners = new Set<LogMember>();
  readonly #named: Members["named"];
  readonly #ends: LogHistory["ends"];
  /** The full member lists that were not replaced immediately. */
  readonly #lists: ReadonlyMap<TimedFact, ReadonlySet<LogMember>>;
  readonly #configurations = new Map<LogMember, ReadonlySet<LogMember>>();
  /** For each member that a leader has removed, that leader, for as long as it keeps its role. */
  readonly #removers = new Map<LogMember, LogMember>();
  /** Only a leader logs a removal, so the lists of other members may be older. */
  readonly #leaderRemoves: boolean;
  /** Each member's last term, and when that last went back: its data was restored or wiped. */
  readonly terms = new PerMember((): { term?: number; resetAt: number } => ({
    resetAt: -Infinity,
  }));
  /** After each of these, the same number means a different term. */
  readonly resets: TimedFact[] = [];

  constructor(facts: readonly TimedFact[], evidence: LogEvidence, ends: LogHistory["ends"]) {
    const { members, signs, habits } = evidence;
    const { all, named } = members;
    this.#named = named;
    this.#ends = ends;
    this.#leaderRemoves = habits.leadersOnly?.includes("removed") === true;
    this.#lists = settledLists(besideElections(facts), named);
    // Rule 6: a sole voter's list doesn't count the voters whose logs go on without it.
    const isOutlived = ({ owner, at }: TimedFact): boolean =>
      [...ends].some(([member, end]) => member !== owner && end > at);
    const namesAll =
      [...this.#lists].some(
        ([list, { size }]) =>
          (size > 1 || !isOutlived(list)) &&
          (habits.listsMembers !== "one by one" || isFinal(list, facts)),
      ) || hasWholeRound(facts);
    const isSingle =
      all.length === 1 && facts.some(({ fact }) => fact.type === "mentions" && fact.isSole);
    this.isWhole =
      isSingle || (namesAll && !mayCountTwice(facts, members)) || wereAllAsked(all, signs);
    const [first, ...later] = this.#lists.values();
    const [firstLine] = this.#lists.keys();
    // The first list doesn't show what a member was before its removal.
    const dropped = new Set<LogMember>();
    for (const { fact, at } of besideElections(facts))
      if (fact.type === "removed" && at <= (firstLine?.at ?? 0)) dropped.add(named(fact.other));
    const joins = (member: LogMember): boolean =>
      first?.has(member) === false &&
      !dropped.has(member) &&
      later.some((list) => list.has(member));
    this.present = new Set(all.filter((member) => !joins(member)));
    // A voter is hardly ever demoted, so the first list's learners had no vote before it either.
    for (const name of firstLine?.fact.learners ?? [])
      if (!dropped.has(named(name))) this.learners.add(named(name));
    // A node that no list names may have another list, and ask these members for votes.
    if (first === undefined || habits.listsMembers !== "always") return;
    const known = new Set(
      facts.flatMap(({ fact }) => (isBallot(fact) ? [] : othersIn(fact).map(named))),
    );
    for (const member of all)
      if (member.files.length === 0 && !known.has(member)) this.present.delete(member);
  }

  /** Takes facts in the order of time. */
  add(timed: TimedFact): void {
    const { fact, term, owner } = timed;
    if (fact.type === "role") {
      const last = this.terms.of(owner);
      for (const [member, by] of this.#removers) if (by === owner) this.#removers.delete(member);
      // If terms were reset, the cluster was set up again.
      if (term !== undefined && term < (last.term ?? 0)) {
        this.learners.clear();
        this.resets.push(timed);
        last.resetAt = timed.at;
      }
      if (term !== undefined) last.term = term;
      // Not every system logs that a learner has got its vote.
      if (fact.role !== "follower") this.learners.delete(owner);
      if (fact.role === "leader") this.present.add(owner);
    } else if (!isBallot(fact) && fact.type !== "follows") this.#addChange(timed);
  }

  #addChange(timed: TimedFact): void {
    const { fact, owner } = timed;
    const list = this.#lists.get(timed);
    // That holds at once, even if another list follows.
    if (fact.type === "members" && fact.isObserver)
      for (const name of fact.learners ?? []) this.learners.add(this.#named(name));
    // Its next list replaces the whole cluster, also if its log has shown none before.
    if (fact.type === "forced") this.#configurations.set(owner, new Set(this.present));
    else if (list !== undefined && fact.type === "members") {
      for (const member of this.#configurations.get(owner) ?? [])
        if (!list.has(member)) this.present.delete(member);
      // Logs that ended long ago, and share no member with this list, are of an earlier cluster.
      const isPast = (one: LogMember): boolean =>
        !list.has(one) && (this.#ends.get(one) ?? -Infinity) < timed.at - QUIET_MS;
      if (!this.#configurations.has(owner) && [...this.present].every(isPast)) this.present.clear();
      this.#configurations.set(owner, list);
      for (const member of list) {
        if (this.#staysRemoved(member, timed)) continue;
        this.present.add(member);
        this.learners.delete(member);
      }
      for (const name of fact.learners ?? []) this.learners.add(this.#named(name));
    } else if (fact.type === "members" && fact.areVoters === true) {
      for (const name of fact.names) this.learners.delete(this.#named(name));
    } else if (fact.type === "removed" && this.#leaderRemoves) {
      this.present.delete(this.#named(fact.other));
      this.#removers.set(this.#named(fact.other), owner);
    } else if (fact.type === "removed" && this.#lists.size > 0) {
      // The list without it may be the first that this log has.
      const member = this.#named(fact.other);
      if (this.#configurations.get(owner)?.has(member) === false) {
        this.present.delete(member);
        this.#removers.set(member, owner);
      }
    } else if (this.#lists.size > 0) return;
    else if (fact.type === "removed") this.present.delete(this.#named(fact.other));
    else if (fact.type === "added") this.present.add(this.#named(fact.other));
  }

  /** Rule 6: the list that a member finds on its disk doesn't undo what its leader has done since. */
  #staysRemoved(member: LogMember, { owner, at }: TimedFact): boolean {
    const by = this.#removers.get(member);
    if (by === owner) this.#removers.delete(member);
    return by !== undefined && by !== owner && (this.#ends.get(by) ?? -Infinity) > at - QUIET_MS;
  }

  isLearner(member: LogMember): boolean {
    return this.learners.size > 0 && this.learners.has(member);
  }

  /** It needs no vote but its own. */
  isSoleVoter(member: LogMember): boolean {
    const list = this.#configurations.get(member);
    return list?.size === 1 && list.has(member);
  }

  /**
   * Whether the voters for which `isOut` holds leave too few for a majority, as `by` sees it.
   * `isWhole`: whether to take the known voters for all.
   */
  leavesNoMajority(
    isOut: (member: LogMember) => boolean,
    by?: LogMember,
    isWhole = this.isWhole,
  ): boolean {
    const all = [...((by && this.#configurations.get(by)) ?? this.present)];
    const lacks = (some: readonly LogMember[]): boolean =>
      majorityAmong({ count: some.length, isWhole }, { out: some.filter(isOut).length }) === "no";
    // The log that shows a learner's promotion may be missing.
    return lacks(all) && lacks(only(all, (member) => !this.isLearner(member)));
  }
}

/** Lines may end while a list is still being built up. */
function isFinal(list: TimedFact, facts: readonly TimedFact[]): boolean {
  if ((facts.at(-1)?.at ?? 0) - list.at >= CLOCK_ERROR_MS) return true;
  const later = facts.slice(facts.lastIndexOf(list));
  return later.some(
    ({ fact: { type, role } }) => type === "follows" || (role && role !== "follower"),
  );
}

/** A candidate asks every voter, but pasted lines may begin or end among its requests. */
function hasWholeRound(facts: readonly TimedFact[]): boolean {
  const begin = facts.findIndex(({ fact }) => fact.role || fact.type === "received-vote");
  const asked = facts.findIndex(({ fact }, index) => index > begin && fact.type === "requested");
  const last = facts.findLastIndex(
    ({ fact }) => fact.type !== "requested" && fact.type !== "mentions",
  );
  return begin >= 0 && asked >= 0 && last > asked;
}

/** The same for pre-votes. Picked lines may cut one round short, but hardly three. */
function wereAllAsked(all: readonly LogMember[], signs: readonly TimedSign[]): boolean {
  const requests = signs.filter(({ sign }) => sign.kind === "no-majority" && sign.isMember);
  const asked = groupBy(requests, ({ peer }) => peer);
  const wasAsked = ({ name }: LogMember): boolean =>
    name === requests[0]?.by || (asked.get(name)?.length ?? 0) > 2;
  return all.length > 2 && all.every(wasAsked);
}

/** A log that begins late may never give its writer's id, which the other logs use for it. */
function mayCountTwice(facts: readonly TimedFact[], { all, named }: Members): boolean {
  if (all.every(({ files }) => files.length > 0)) return false;
  const unnamed = new Set(all.filter(({ files }) => files.length > 0));
  for (const { fact, owner } of facts) {
    if (unnamed.size === 0) break;
    if (fact.type === "requested") unnamed.delete(owner);
    for (const name of othersIn(fact)) unnamed.delete(named(name));
  }
  return unnamed.size > 0;
}

/** A member that starts logs all its old lists at once. */
function settledLists(
  facts: readonly TimedFact[],
  named: Members["named"],
): ReadonlyMap<TimedFact, ReadonlySet<LogMember>> {
  const lists = new Map<TimedFact, ReadonlySet<LogMember>>();
  const latest = new Map<LogMember, TimedFact>();
  for (const timed of facts) {
    const { fact, owner, at } = timed;
    if (fact.type !== "members" || fact.learners === undefined || fact.names.length === 0) continue;
    const before = latest.get(owner);
    if (before !== undefined && at - before.at < CLOCK_ERROR_MS) lists.delete(before);
    latest.set(owner, timed);
    lists.set(timed, new Set(fact.names.map(named)));
  }
  return lists;
}
