/**
 * Works out each member's status over time. A member is up only if it recently logged something or
 * another member heard from it. Activity in the other logs alone says nothing about it.
 */
import { startsUp } from "../read/log-fact.ts";
import type { LogHistory, MemberStatus, Reign, TimedFact } from "./log-history.ts";
import type { LogMember, Members } from "../place/members/members.ts";
import { votersIn } from "./majority.ts";
import { Views } from "./views.ts";
import { type Lives, NOTICED_MS, STARTING_MS } from "./lives.ts";
import type { ReignSources } from "./open-reign.ts";
import { type MemberState, StatusLog, stateOf } from "./status-changes.ts";
import { instantsOf, isSignOfLife } from "./status-instants.ts";
import { PerMember } from "../place/members/per-member.ts";
import { REPEAT_MS, SETTLE_MS } from "../read/times.ts";

/** What the lines so far say of a member. */
class Witnessed {
  /** The role it last logged, or the one implied by another member's election. */
  role?: MemberStatus["role"];
  term?: number | undefined;
  hasWritten = false;
  heardAt = -Infinity;
  /** When another member last saw it campaign, or come back with a higher term. */
  stoodAt = -Infinity;
  /** Another member has lost its connection to it. */
  lost?: { readonly by: LogMember; readonly at: number } | undefined;
}

export function statusesOf(
  facts: readonly TimedFact[],
  leaders: readonly Reign[],
  members: Members,
  sources: ReignSources,
): Pick<LogHistory, "statuses" | "voters" | "views"> {
  const reader = new StatusReader(leaders, members, sources);
  const instants = instantsOf(facts, leaders, members, sources);
  let next = 0;
  facts.forEach((timed, index) => {
    reader.add(timed);
    let { at } = timed;
    const until = facts[index + 1]?.at ?? Infinity;
    if (until === at) return;
    if (at > 0) reader.tell(at);
    for (; next < instants.length && (instants[next] as number) < until; next += 1)
      if (instants[next] !== at) reader.tell((at = instants[next] as number));
  });
  const statuses = reader.log.changes;
  return { statuses, voters: votersIn(statuses, sources.roster.isWhole), views: reader.views.all };
}

class StatusReader {
  readonly log = new StatusLog();
  readonly views: Views;
  readonly #leaders: readonly Reign[];
  readonly #members: Members;
  readonly #sources: ReignSources;
  readonly #lives: Lives;
  readonly #known: PerMember<Witnessed | undefined>;
  readonly #places: ReadonlyMap<LogMember, number>;
  #open: Reign[] = [];
  #nextReign = 0;
  /** The reign that ended last. */
  #ended: Reign | undefined;
  /** Members that lead or led their own one-member cluster and have not joined yet. */
  readonly #alone = new Set<LogMember>();

  constructor(leaders: readonly Reign[], members: Members, sources: ReignSources) {
    this.views = new Views(members, sources);
    this.#leaders = leaders;
    this.#members = members;
    this.#sources = sources;
    this.#lives = sources.lives;
    this.#places = new Map(members.all.map((member, place) => [member, place]));
    this.#known = new PerMember((member) =>
      this.#places.has(member) ? new Witnessed() : undefined,
    );
    for (const { leader, isAlone } of leaders) if (isAlone === true) this.#alone.add(leader);
  }

  add(timed: TimedFact): void {
    const { fact, owner, at } = timed;
    const { named } = this.#members;
    const own = this.#known.of(owner);
    if (own === undefined) return;
    this.#sources.roster.add(timed);
    this.views.add(timed);
    own.hasWritten = true;
    if (own.lost !== undefined && !this.#leads(own.lost.by)) own.lost = undefined;
    if (startsUp(fact)) this.#become(own, "follower");
    else if (fact.type === "role") this.#become(own, fact.role, timed.term);
    else if (fact.type === "follows" && fact.leader === undefined) {
      if (own.role === "leader") own.role = "follower";
    } else if (fact.type === "follows" && fact.leader !== undefined) {
      const leader = named(fact.leader);
      if (leader !== owner) this.#become(own, "follower", timed.term);
      this.#alone.delete(owner);
      if (leader !== owner) this.#hear(leader, at);
    } else if (fact.type === "trouble" && fact.trouble === "lost-connection") {
      const other = named(fact.other ?? "");
      // If the route's owner is unknown, it may be any member that is silent.
      const isUnknown = fact.isRoute === true && this.#known.of(other) === undefined;
      for (const member of isUnknown ? this.#members.all : [other])
        if (member !== owner) this.#lose(member, timed, isUnknown);
    } else if (isSignOfLife(fact)) {
      const other = named(fact.other ?? "");
      if (other !== owner) this.#hear(other, at);
    }
    const isRival = fact.type === "outdated" || fact.type === "pre-voted" || fact.type === "voted";
    const rival = isRival ? this.#known.of(named(fact.other)) : undefined;
    if (rival !== undefined) rival.stoodAt = at;
    if (fact.type === "started") own.lost = undefined;
  }

  /** Adds the changes of that instant. */
  tell(at: number): void {
    this.#advance(at);
    const { all } = this.#members;
    const states = all.map((member) => this.#stateOf(member, at));
    const isLeaderless = this.#open.length === 0 && this.#isLeaderless(states, at);
    // Leaders come last, so that applying the changes in order never shows an extra leader.
    for (const state of states) if (state.role !== "leader") this.#add(at, state, isLeaderless);
    for (const state of states) if (state.role === "leader") this.#add(at, state, isLeaderless);
  }

  #add(at: number, state: MemberState, isLeaderless: boolean): void {
    const isLearner = this.#sources.roster.isLearner(state.member);
    this.log.add(at, state, isLearner, isLeaderless && state.life === "up");
  }

  #become(known: Witnessed, role: MemberStatus["role"], term?: number): void {
    // hashicorp/raft names a leader's term only while it is a candidate.
    if (term !== undefined || role !== "leader") known.term = term;
    known.role = role;
  }

  #hear(member: LogMember, at: number): void {
    const known = this.#known.of(member);
    if (known === undefined) return;
    known.heardAt = at;
    known.lost = undefined;
  }

  /** A member that is logging at that time counts as lost only if its leader says so. */
  #lose(member: LogMember, { owner: by, at }: TimedFact, isGuess: boolean): void {
    // A member that was removed loses all its connections.
    const known = this.#sources.roster.present.has(by) ? this.#known.of(member) : undefined;
    const next = this.#sources.index.next(member, isGuess ? at - STARTING_MS : at);
    const isSilent = next === undefined || next.at > at + STARTING_MS;
    if (known !== undefined && (isSilent || (this.#leads(by) && !isGuess))) known.lost = { by, at };
  }

  #leads(member: LogMember): boolean {
    return this.#open.some(({ leader }) => leader === member);
  }

  #advance(at: number): void {
    for (let next; (next = this.#leaders[this.#nextReign]) && next.from <= at; this.#nextReign++) {
      if (next.isAlone === true) continue;
      this.#open.push(next);
      this.#alone.delete(next.leader);
      if (this.#sources.system.namesLeader) continue;
      // The candidates that have lost may never say so.
      for (const [member, known] of this.#known.all) {
        if (known === undefined || this.views.of(member) === undefined) continue;
        this.#become(known, "follower");
        this.views.end(member, at);
      }
    }
    const isOver = ({ until = Infinity }: Reign): boolean => until <= at;
    if (!this.#open.some(isOver)) return;
    this.#ended = this.#open.findLast(isOver);
    this.#open = this.#open.filter((reign) => !isOver(reign));
  }

  #stateOf(member: LogMember, at: number): MemberState {
    const known = this.#known.of(member);
    const reign = this.#open.find(({ leader }) => leader === member);
    const isAlone = this.#alone.size > 0 && this.#alone.has(member);
    const isMember = this.#sources.roster.present.has(member) && !isAlone;
    if (known === undefined || (!isMember && reign === undefined)) return stateOf(member, "absent");
    const lives = this.#lives;
    const last = known.hasWritten ? lives.lastLine(member, at) : -Infinity;
    const isUnfetched = lives.isUnfetched(member, at);
    const writes = !isUnfetched && Math.min(at, lives.end) < last + lives.freshMs;
    const isHeard = Math.min(at, lives.end) < known.heardAt + lives.freshMs;
    const why = isUnfetched ? "unfetched" : member.files.length > 0 ? "silent" : "no log";
    if (reign !== undefined) {
      return writes
        ? stateOf(member, "up", undefined, "leader", reign.term)
        : stateOf(member, "unknown", why, "leader", reign.term);
    }
    const down = lives.downtimeAt(member, at);
    // It may have restarted while we can't read its log.
    if (down !== undefined && !isUnfetched) return stateOf(member, "down", down.how);
    const { lost } = known;
    const isLost = lost !== undefined && (at < lost.at + REPEAT_MS || last < lost.at + REPEAT_MS);
    if (!writes && !isHeard) return stateOf(member, "unknown", why);
    const role = writes ? this.#roleOf(member, known, at) : undefined;
    if (role === "leader") return stateOf(member, "unknown", "abandoned");
    const isCandidate = isCampaigning(role);
    if (isLost && !isCandidate) {
      // Its own log would say so if it led.
      return stateOf(member, "unknown", "lost", role);
    }
    const term = role === undefined ? undefined : known.term;
    const led = this.#open[0];
    if (led === undefined) return stateOf(member, "up", undefined, role, term);
    // It is campaigning against a leader that stays leader, so it is not taking part.
    const leadsOn = (led.until ?? Infinity) > at + STARTING_MS;
    if (isCandidate && leadsOn && (this.views.of(member)?.lastAt ?? 0) > led.from + STARTING_MS)
      return stateOf(member, "unknown", "lost", role, term);
    // Its last sign may be that it stood against this leader.
    const { stoodAt, heardAt } = known;
    const isRival = stoodAt > led.from - (stoodAt >= heardAt ? SETTLE_MS : 0);
    const mayFollow = !isRival || member.files.length > 0;
    return stateOf(member, "up", undefined, role ?? (mayFollow ? "follower" : undefined), term);
  }

  #roleOf(member: LogMember, known: Witnessed, at: number): MemberStatus["role"] {
    const { candidacyMs = Infinity } = this.#sources.system;
    if (at >= (this.views.of(member)?.lastAt ?? Infinity) + candidacyMs) {
      this.views.end(member, at);
      known.role = undefined;
    }
    return known.role;
  }

  /**
   * Whether it is certain that nobody leads: every member's role is known, or too few are left to
   * elect a leader.
   */
  #isLeaderless(states: readonly MemberState[], at: number): boolean {
    const { roster } = this.#sources;
    const isOut = (member: LogMember): boolean => {
      const { life } = states[this.#places.get(member) ?? -1] ?? {};
      return life === "down" || (life === "up" && this.views.of(member) !== undefined);
    };
    const ended = this.#ended;
    if (ended?.end?.latest === Infinity || this.#lives.lacksStarts) return false;
    if (roster.leavesNoMajority(isOut)) return true;
    const isJustOver =
      ended !== undefined &&
      ended.end?.latest === ended.until &&
      at < (ended.until ?? 0) + NOTICED_MS;
    const mayLead = ({ member, life, role }: MemberState): boolean =>
      role === undefined &&
      (life === "unknown" || (life === "up" && !isOut(member))) &&
      !(isJustOver && member === ended.leader) &&
      !this.#lives.hasBrokenOff(member, at);
    const isLone = states.length < 3 && states.filter(({ member }) => member.files[0]).length < 2;
    if (!states.some(mayLead)) return roster.isWhole || (isJustOver && !isLone);
    // The logs that show the next leader would also have shown one in between.
    const next = this.#leaders[this.#nextReign];
    if (!isJustOver || next === undefined) return false;
    const withinMs = next.leader.files.length > 0 ? NOTICED_MS : SETTLE_MS;
    return next.from - (ended.until ?? 0) <= withinMs;
  }
}

function isCampaigning(role: MemberStatus["role"]): boolean {
  return role === "candidate" || role === "pre-candidate";
}
