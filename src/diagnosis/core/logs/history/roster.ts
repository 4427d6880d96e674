/** Tracks who is a member of the cluster, and who has a vote. */
import { groupBy, only } from "#viewer/core/base/index.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import { type LogMember, type LogMembers, othersIn } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import type { KeptFact } from "../read/log-fact.ts";
import { besideElections, isBallot } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS } from "../read/times.ts";
import type { LogHistory, TimedFact, TimedSign } from "./log-history.ts";
import { majorityAmong } from "./majority.ts";

/** Full member lists in order of time, each with the fact that states it. */
type MemberLists = ReadonlyMap<TimedFact, ReadonlySet<LogMember>>;

export class Roster {
  /** True if all members are known, and none is counted twice under different names. */
  readonly isWhole: boolean;
  readonly present: Set<LogMember>;
  readonly learners = new Set<LogMember>();
  readonly #named: LogMembers["named"];
  readonly #ends: LogHistory["ends"];
  /** The full member lists that were not replaced immediately. */
  readonly #lists: MemberLists;
  /** Each member's latest full list. */
  readonly #configurations = new Map<LogMember, ReadonlySet<LogMember>>();
  /**
   * Maps each removed member to the member that logged its removal, until that one's role changes.
   */
  readonly #removers = new Map<LogMember, LogMember>();
  /**
   * True if only the leader logs a removal in this system, so other members' lists may be stale.
   */
  readonly #leaderRemoves: boolean;
  readonly #addsSilently: boolean;
  /** When each member was removed, in a system that logs no additions. */
  readonly #forgotten = new Map<LogMember, number>();
  /** Each member's latest term, and when its term last went back because of a restore or a wipe. */
  readonly terms = new PerMember((): { term?: number; resetAt: number } => ({
    resetAt: -Infinity,
  }));
  /** The facts at which a member's term went back. Term numbers are reused after each of them. */
  readonly resets: TimedFact[] = [];

  constructor(facts: readonly TimedFact[], evidence: LogEvidence, ends: LogHistory["ends"]) {
    const { members, habits } = evidence;
    const { named } = members;
    this.#named = named;
    this.#ends = ends;
    this.#leaderRemoves = habits.leadersOnly?.includes("removed") === true;
    this.#addsSilently = habits.connectsNodes === true;
    this.#lists = findSettledLists(besideElections(facts), named);
    this.isWhole = areAllMembersKnown(facts, this.#lists, evidence, ends);

    const [first, ...later] = this.#lists.values();
    const [firstLine] = this.#lists.keys();

    // A member that was removed before the first list was present at first, though that list lacks
    // it.
    const dropped = new Set<LogMember>();
    for (const { fact, at } of besideElections(facts)) {
      if (fact.type === "removed" && at <= (firstLine?.at ?? 0)) dropped.add(named(fact.other));
    }

    const joinsLater = (member: LogMember): boolean =>
      first?.has(member) === false &&
      !dropped.has(member) &&
      later.some((list) => list.has(member));
    this.present = new Set(members.all.filter((member) => !joinsLater(member)));

    // A voter is hardly ever demoted, so the first list's learners had no vote before it either.
    for (const name of firstLine?.fact.learners ?? []) {
      if (!dropped.has(named(name))) this.learners.add(named(name));
    }

    if (first !== undefined && habits.listsMembers === "always") {
      this.#dropOutsiders(facts, members);
    }
  }

  /** Drops the nodes that appear only in votes. They may have a different member list. */
  #dropOutsiders(facts: readonly TimedFact[], { all, named }: LogMembers): void {
    const known = new Set(
      facts.flatMap(({ fact }) => (isBallot(fact) ? [] : othersIn(fact).map(named))),
    );
    for (const member of all) {
      if (member.files.length === 0 && !known.has(member)) this.present.delete(member);
    }
  }

  /** Updates the roster with the next fact. Facts must come in order of time. */
  add(timed: TimedFact): void {
    const { fact, term, owner } = timed;
    if (this.#forgotten.size > 0) this.#readmit(timed);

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
      // A candidate or leader must be a voter. Not every system logs a learner's promotion.
      if (fact.role !== "follower") this.learners.delete(owner);
      if (fact.role === "leader") this.present.add(owner);
    } else if (!isBallot(fact) && fact.type !== "follows") {
      this.#addChange(timed);
    }
  }

  /** No line says that a node is added again. It is back once it is in touch with the cluster. */
  #readmit({ fact, owner, at }: TimedFact): void {
    const peers = fact.isClustered ? [owner, this.#named(fact.other)] : [];
    for (const member of fact.leader === undefined ? peers : [owner]) {
      if (at <= (this.#forgotten.get(member) ?? Infinity) + CLOCK_ERROR_MS) continue;
      this.#forgotten.delete(member);
      this.present.add(member);
    }
  }

  /** Applies a fact that may change who is a member, or who has a vote. */
  #addChange(timed: TimedFact): void {
    const { fact, owner } = timed;
    if (fact.type === "forced") {
      // After a forced start, the writer's next list replaces all present members.
      this.#configurations.set(owner, new Set(this.present));
    } else if (fact.type === "members") {
      this.#addList(fact, timed);
    } else if (fact.type === "removed") {
      this.#addRemoval(this.#named(fact.other), timed);
    } else if (fact.type === "added" && this.#lists.size === 0) {
      // If the logs have full lists, the next one shows the addition.
      this.present.add(this.#named(fact.other));
    }
  }

  /** Applies a line that lists members. Only a settled, full list changes who is present. */
  #addList(fact: Extract<KeptFact, { type: "members" }>, timed: TimedFact): void {
    const list = this.#lists.get(timed);
    // An observer counts as a learner at once, even if this list is immediately replaced.
    if (fact.isObserver) this.#addLearners(fact.learners);

    if (list !== undefined) {
      this.#adoptList(list, timed);
      this.#addLearners(fact.learners);
    } else if (fact.areVoters) {
      for (const name of fact.names) this.learners.delete(this.#named(name));
    }
  }

  #addLearners(names: readonly string[] = []): void {
    for (const name of names) this.learners.add(this.#named(name));
  }

  /** Replaces the members of the writer's previous list with those of its new one, as voters. */
  #adoptList(list: ReadonlySet<LogMember>, timed: TimedFact): void {
    const { owner, at } = timed;
    const previous = this.#configurations.get(owner);
    this.#configurations.set(owner, list);

    for (const member of previous ?? []) {
      if (!list.has(member)) this.present.delete(member);
    }

    // Logs that ended long ago, and share no member with this list, are of an earlier cluster.
    const isPast = (member: LogMember): boolean =>
      !list.has(member) && (this.#ends.get(member) ?? -Infinity) < at - QUIET_MS;
    if (previous === undefined && [...this.present].every(isPast)) this.present.clear();

    for (const member of list) {
      if (this.#staysRemoved(member, timed)) continue;
      this.present.add(member);
      this.learners.delete(member);
    }
  }

  #addRemoval(member: LogMember, timed: TimedFact): void {
    if (this.#addsSilently) this.#forgotten.set(member, timed.at);

    if (this.#leaderRemoves || this.#listConfirmsRemoval(member, timed)) {
      this.present.delete(member);
      this.#removers.set(member, timed.owner);
    } else if (this.#lists.size === 0) {
      this.present.delete(member);
    }
  }

  /**
   * Whether the writer's latest list already lacks a member that it removes. That list may be the
   * first in its log, and has then removed nobody.
   */
  #listConfirmsRemoval(member: LogMember, { owner, at }: TimedFact): boolean {
    if (this.#lists.size === 0) return false;

    // A member that forces a cluster of one doesn't speak for those that carry on without it.
    const carriesOn = this.isSoleVoter(owner) && (this.#ends.get(member) ?? 0) > at + NOTICE_MS;
    return !carriesOn && this.#configurations.get(owner)?.has(member) === false;
  }

  /**
   * Whether a removal still holds although this list has the member. A stale list that another
   * member loads from disk doesn't undo the leader's change (rule 6).
   */
  #staysRemoved(member: LogMember, { owner, at }: TimedFact): boolean {
    const by = this.#removers.get(member);
    if (by === owner) this.#removers.delete(member);
    return by !== undefined && by !== owner && (this.#ends.get(by) ?? -Infinity) > at - QUIET_MS;
  }

  isLearner(member: LogMember): boolean {
    return this.learners.size > 0 && this.learners.has(member);
  }

  /** Whether the member's latest list contains only itself. */
  isSoleVoter(member: LogMember): boolean {
    const list = this.#configurations.get(member);
    return list?.size === 1 && list.has(member);
  }

  /**
   * Whether too few voters remain for a majority without those for which `isOut` is true. It uses
   * the member list of `by`, if known. `isWhole` says whether to treat the list as complete.
   */
  leavesNoMajority(
    isOut: (member: LogMember) => boolean,
    by?: LogMember,
    isWhole = this.isWhole,
  ): boolean {
    const all = [...((by && this.#configurations.get(by)) ?? this.present)];
    const lacks = (some: readonly LogMember[]): boolean =>
      majorityAmong({ count: some.length, isWhole }, { out: some.filter(isOut).length }) === "no";
    // Check both with and without learners, because a promotion may be missing from the logs.
    return lacks(all) && lacks(only(all, (member) => !this.isLearner(member)));
  }
}

/** Whether the logs name all members, and none is counted twice under different names. */
function areAllMembersKnown(
  facts: readonly TimedFact[],
  lists: MemberLists,
  { members, signs, habits }: LogEvidence,
  ends: LogHistory["ends"],
): boolean {
  const { all } = members;

  // A list with a single voter isn't complete if other members keep logging after it (rule 6).
  const isOutlived = ({ owner, at }: TimedFact): boolean =>
    [...ends].some(([member, end]) => member !== owner && end > at);
  const hasCompleteList = [...lists].some(
    ([list, { size }]) =>
      (size > 1 || !isOutlived(list)) &&
      (habits.listsMembers !== "one by one" || isFinal(list, facts)),
  );
  const namesAll = hasCompleteList || hasWholeRound(facts);

  const isSingle =
    all.length === 1 && facts.some(({ fact }) => fact.type === "mentions" && fact.isSole);

  return (
    isSingle ||
    (namesAll && !hasSpareLog(members) && !mayCountTwice(facts, members)) ||
    wereAllAsked(all, signs)
  );
}

/** If every known member has a log, a further log that fits none may be another member's. */
function hasSpareLog({ all, unowned }: LogMembers): boolean {
  const fitsNone = (file: string): boolean => all.every(({ files }) => !files.includes(file));
  return (
    all.every(({ files }) => files.length > 0) &&
    unowned.some(({ fact, file }) => fact.type === "role" && fitsNone(file))
  );
}

/**
 * Whether a member list is final. The logs may end while members are still being added one by one.
 */
function isFinal(list: TimedFact, facts: readonly TimedFact[]): boolean {
  if ((facts.at(-1)?.at ?? 0) - list.at >= CLOCK_ERROR_MS) return true;
  const later = facts.slice(facts.lastIndexOf(list));
  return later.some(
    ({ fact: { type, role } }) => type === "follows" || (role && role !== "follower"),
  );
}

/**
 * Whether the logs have a candidate's complete round of vote requests, which names every voter. A
 * pasted excerpt may begin or end in the middle of a round.
 */
function hasWholeRound(facts: readonly TimedFact[]): boolean {
  const begin = facts.findIndex(({ fact }) => fact.role || fact.type === "received-vote");
  const asked = facts.findIndex(({ fact }, index) => index > begin && fact.type === "requested");
  const last = facts.findLastIndex(
    ({ fact }) => fact.type !== "requested" && fact.type !== "mentions",
  );
  return begin >= 0 && asked >= 0 && last > asked;
}

/** Like `hasWholeRound`, for pre-votes. An excerpt may cut one round short, but hardly three. */
function wereAllAsked(all: readonly LogMember[], signs: readonly TimedSign[]): boolean {
  const requests = signs.filter(({ sign }) => sign.kind === "no-majority" && sign.isMember);
  const asked = groupBy(requests, ({ peer }) => peer);
  const wasAsked = ({ name }: LogMember): boolean =>
    name === requests[0]?.by || (asked.get(name)?.length ?? 0) > 2;
  return all.length > 2 && all.every(wasAsked);
}

/**
 * Whether a member may be counted twice: as the writer of a log that lacks its id, and by that id.
 */
function mayCountTwice(facts: readonly TimedFact[], { all, named }: LogMembers): boolean {
  if (all.every(({ files }) => files.length > 0)) return false;
  const unnamed = new Set(all.filter(({ files }) => files.length > 0));
  for (const { fact, owner } of facts) {
    if (unnamed.size === 0) break;
    if (fact.type === "requested") unnamed.delete(owner);
    for (const name of othersIn(fact)) unnamed.delete(named(name));
  }
  return unnamed.size > 0;
}

/**
 * The full member lists that weren't replaced at once. A starting member replays all its old lists.
 */
function findSettledLists(facts: readonly TimedFact[], named: LogMembers["named"]): MemberLists {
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
