/**
 * Works out who led from when to when, from the leaders' own logs and those of the others. It does
 * not rely on Raft's guarantees: terms can be reset, and a forced cluster has its own leader.
 */
import { only } from "#viewer/core/base/index.ts";
import { type LogMember, othersIn } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { startsUp } from "../read/log-fact.ts";
import { besideElections, isBallot } from "../read/records/fact-kinds.ts";
import { saidOf } from "../read/records/wording.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, SETTLE_MS, STARTING_MS } from "../read/times.ts";
import { datesWin } from "./elections.ts";
import { between, justAfter } from "./fact-index.ts";
import { isYetToJoin } from "./joining.ts";
import type { LogLeadership, TimedFact } from "./log-history.ts";
import { formerLeaderIn } from "./lost-leaders.ts";
import { OpenLeadership, type LeadershipSources } from "./open-leadership.ts";

/** The number of recent leaderships that are kept, to recognise late news of a former leader. */
const REMEMBERED = 50;

/** All leaderships in the logs, sorted by their start. */
export function leadershipsOf(sources: LeadershipSources): readonly LogLeadership[] {
  const reader = new LeadershipReader(sources);
  sources.facts.forEach((fact) => reader.add(fact));
  return reader.end();
}

/**
 * Finds a member that acts as the leader although its log lacks that win (rule 5). It is the last
 * member to log something that only leaders do, and only such lines later than `after` count. These
 * lines have no term, so they can't establish any earlier leadership.
 */
function actingLeaderIn({ facts, habits, index }: LeadershipSources): ActingLeader | undefined {
  const { leadersOnly } = habits;
  if (leadersOnly === undefined) return undefined;

  const last = besideElections(facts).findLast(({ fact }) => leadersOnly.includes(fact.type));
  const showsRole = ({ fact }: TimedFact): boolean =>
    fact.type === "role" || fact.type === "follows" || startsUp(fact);
  if (last === undefined) return undefined;

  const own = index.all(last.owner);
  const settled = own.findLast((timed) => showsRole(timed) && timed.fact.role !== "candidate");
  if (settled?.fact.role === "leader") return undefined;

  // Leave a margin: a leader's calls may return after it has stepped down.
  const margin = (settled?.at ?? -Infinity) + NOTICED_MS;
  return { member: last.owner, after: Math.max(margin, own.findLast(showsRole)?.at ?? margin) };
}

/** The term that a candidate wants to win. A pre-candidate logs the one before it. */
function askedTerm({ fact, term = Infinity }: TimedFact): number {
  return term + (fact.role === "pre-candidate" ? 1 : 0);
}

interface ActingLeader {
  readonly member: LogMember;
  readonly after: number;
}

/** What is known of a member from its own lines. */
class MemberState {
  /**
   * The member's side, if the cluster was split up. A win replaces only the leader of the same
   * side.
   */
  side: object | undefined;
  /** True if the member began as a cluster of one, and has not joined the others yet. */
  isAlone = false;
  /** True if the member will give up its latest win, to join the others. */
  isYetToJoin = false;
  /** When the member last stopped leading, according to its own log. Infinity while it leads. */
  ledUntil = -Infinity;
  /** True if the member has had a leader since its start. */
  hasFollowed = false;
  /** True if the member has rejected a server from another cluster, or was rejected by one. */
  hasMetStranger = false;
}

class LeadershipReader {
  readonly #leaderships: LogLeadership[] = [];
  /** The most recent leaderships, with the state that was tracked while they lasted. */
  readonly #recent: OpenLeadership[] = [];
  #open: readonly OpenLeadership[] = [];
  readonly #states = new PerMember(() => new MemberState());
  /** The members that have neither mentioned another member so far, nor been mentioned by one. */
  readonly #isolated: Set<LogMember>;
  #checkedAt = -Infinity;
  /** The member without a logged win whose next act as leader begins a leadership. */
  #actingLeader: ActingLeader | undefined;
  readonly #sources: LeadershipSources;

  constructor(sources: LeadershipSources) {
    this.#isolated = new Set(sources.members.all);
    this.#actingLeader = actingLeaderIn(sources);
    this.#sources = sources;
  }

  add(timed: TimedFact): void {
    const { fact, owner, at } = timed;
    this.#sources.roster.add(timed);
    this.#note(timed);
    if (fact.type === "named") return;

    // Do this before the check, because the first line after a gap may also end the leadership.
    if (fact.type === "role" || fact.type === "trouble") {
      for (const open of this.#open) if (this.#revealsGap(timed, open)) open.missedAt = at;
    }

    // Votes can't end a leadership, so for them check only if time has passed.
    if (!isBallot(fact) || at !== this.#checkedAt) this.#check(at);
    if (fact.role === "leader") {
      this.#win(owner, at, timed.term);
    } else if (fact.type === "follows" && fact.leader !== undefined) {
      this.#follow(timed, this.#sources.members.named(fact.leader));
    } else if (this.#showsLeader(timed)) {
      this.#beginAtWork(timed);
    } else {
      const named = formerLeaderIn(timed, this.#sources);
      for (const open of this.#open) {
        if (open.leadership.leader === named) open.confirmedAt = at;
        if (open.leadership.leader === owner) {
          this.#hearLeader(open, timed);
        } else if (!isBallot(fact)) {
          this.#hearOther(open, timed);
        }
      }

      this.#hearFormerLeader(timed);
    }

    if (!isBallot(fact) || this.#open.some(({ isOpen }) => !isOpen)) this.#check(at);
  }

  end(): readonly LogLeadership[] {
    for (const open of this.#open) open.finish();
    return this.#leaderships;
  }

  #note({ fact, owner, at }: TimedFact): void {
    const state = this.#states.of(owner);
    if (fact.type === "role" || fact.type === "started") {
      state.ledUntil = Math.min(state.ledUntil, at);
    }

    if (fact.type === "started") {
      state.hasFollowed = false;
    } else if (fact.type === "follows" && fact.leader === undefined) {
      state.hasFollowed = true;
    } else if (fact.type === "met-stranger") {
      state.hasMetStranger = true;
    }

    if (this.#isolated.size === 0) return;
    for (const name of othersIn(fact)) {
      const other = this.#sources.members.named(name);
      if (other !== owner) for (const member of [owner, other]) this.#isolated.delete(member);
    }
  }

  #check(at: number): void {
    for (const open of this.#open) if (open.isOpen) open.check(at);
    this.#checkedAt = at;
    this.#open = only(this.#open, ({ isOpen }) => isOpen);
  }

  #showsLeader({ fact, owner, at }: TimedFact): boolean {
    if (
      owner !== this.#actingLeader?.member ||
      at <= this.#actingLeader.after ||
      this.#open.length > 0
    ) {
      return false;
    }
    return this.#sources.habits.leadersOnly?.includes(fact.type) === true;
  }

  #beginAtWork({ owner, at }: TimedFact): void {
    this.#actingLeader = undefined;
    this.#begin({ leader: owner, from: at, isHearsay: true }).isSelfReported = true;
  }

  /** Handles a member's own report that it has won. Such a report is always believed. */
  #win(leader: LogMember, at: number, said: number | undefined): void {
    const state = this.#sources.roster.terms.of(leader);
    // hashicorp/raft names the term only when somebody starts an election.
    // A term that an earlier process won can't be won again, so the new candidacy is missing.
    const isSpent = ({ leadership: old }: OpenLeadership): boolean =>
      old.leader === leader &&
      old.term === state.term &&
      old.from > state.resetAt &&
      this.#sources.lives.nextStart(leader, old.from) < at &&
      !this.#sources.index
        .own(leader, justAfter(old.from), at)
        .some(({ fact }) => fact.role === "candidate");

    const term = said ?? (this.#recent.some(isSpent) ? undefined : state.term);
    this.#states.of(leader).ledUntil = Infinity;
    const own = this.#open.find(({ leadership }) => leadership.leader === leader);
    const isSame =
      own !== undefined && own.leadership.term === term && state.resetAt < own.leadership.from;
    if (
      own !== undefined &&
      (isSame || (!own.isSelfReported && own.leadership.term === undefined))
    ) {
      own.isSelfReported = true;
      own.leadership.isHearsay = false;
      if (term !== undefined) own.leadership.term = term;
      own.doubts.refute(at);
      return;
    }

    // Ignore a duplicate line about a win, logged at the very instant at which the leader died.
    const last = this.#leaderships.at(-1);
    if (last?.leader === leader && last.until === at && last.term === (said ?? Number.NaN)) return;

    own?.replace(at, term);
    // Undo a leadership that only followers claimed: in a new term, they may still name the old
    // leader.
    const mistaken = this.#recent.at(-1);
    const isMistaken = mistaken?.isSelfReported === false && mistaken.leadership.leader !== leader;
    const isOfTerm = isMistaken && term !== undefined && mistaken.leadership.term === term;
    if (isOfTerm && at - mistaken.leadership.from <= NOTICED_MS) {
      this.#leaderships.pop();
      this.#recent.pop()?.end(at);
    }

    const leadership = term === undefined ? { leader, from: at } : { leader, term, from: at };
    this.#begin(leadership).isSelfReported = true;
  }

  #follow(timed: TimedFact, leader: LogMember): void {
    const { owner, at, term } = timed;
    const state = this.#states.of(owner);
    const isIt = ({ leadership }: OpenLeadership): boolean =>
      leadership.leader === leader && (term === undefined || term === (leadership.term ?? term));
    const open = this.#open.find(isIt) ?? this.#newsOf(timed, leader);
    if (open?.leadership.from === at && !open.isSelfReported && !open.leadership.isResumed) {
      open.leadership.isHearsay ??= owner !== leader && !this.#isDated(open.leadership);
    }

    state.hasFollowed = true;
    if (open === undefined || owner === leader) return;

    for (const other of this.#open) if (other.leadership.leader === owner) other.end(at);
    open.follow(owner, at);
    state.side = this.#states.of(leader).side;
    this.#states.of(leader).isAlone = false;
    state.isAlone = false;
  }

  /** Whether a follower's news of a leader comes right after a line of its election. */
  #isDated(leadership: LogLeadership): boolean {
    const { from } = leadership;
    const near = between(this.#sources.facts, from - SETTLE_MS, justAfter(from));
    return near.some((timed) => datesWin(timed, leadership, this.#sources));
  }

  /**
   * Begins a leadership that a follower reports. Returns undefined for late news of a former
   * leader.
   */
  #newsOf({ owner, at, term }: TimedFact, leader: LogMember): OpenLeadership | undefined {
    const last = this.#recent.at(-1);
    if (term === undefined) {
      const isBack = last?.isAbandoned === true && last.leadership.leader === leader;
      if (this.#speaksForItself(leader, at, isBack)) return undefined;
      return this.#begin({ leader, from: at, ...(isBack && { isResumed: true }) });
    }

    const { resetAt } = this.#sources.roster.terms.of(owner);
    const before = this.#recent.findLast(
      ({ leadership }) => !leadership.isAlone && leadership.term !== undefined,
    );
    const isOfOldTerms = before !== undefined && before.leadership.from < resetAt;
    if (before === undefined || isOfOldTerms || term > (before.leadership.term ?? 0)) {
      return this.#begin({ leader, term, from: at });
    }

    const isSame = before.leadership.leader === leader && before.leadership.term === term;
    if (!isSame || !before.isAbandoned) return undefined;

    const resumed = this.#begin({ leader, term, from: at, isResumed: true });
    resumed.isSelfReported = before.isSelfReported;
    return resumed;
  }

  /**
   * Whether the leader's own log overrides a follower's report that has no term. Such a report
   * could mean a new election, or just a follower that has come back.
   */
  #speaksForItself(leader: LogMember, at: number, isBack: boolean): boolean {
    const { index, lives } = this.#sources;
    const soon = index.own(leader, at, at + STARTING_MS);
    if (soon.some(({ fact }) => fact.role === "leader")) return true;
    if (lives.downtimeAt(leader, at) !== undefined) return true;
    const hasLed = this.#states.of(leader).ledUntil > -Infinity;
    return !isBack && hasLed && lives.lastLine(leader, Infinity) >= at;
  }

  #begin(leadership: LogLeadership): OpenLeadership {
    const { leader, term, from } = leadership;
    const { roster } = this.#sources;
    const state = this.#states.of(leader);
    state.isYetToJoin = isYetToJoin(leadership, this.#sources);

    if (state.isYetToJoin) {
      state.isAlone = true;
      state.side = {};
    }

    for (const other of this.#open.filter(({ isOpen }) => isOpen)) {
      const rival = other.leadership.leader;
      const isLater = term === undefined || term > (other.leadership.term ?? -1);
      const isForced = roster.isSoleVoter(leader) || roster.isSoleVoter(rival);
      const isSameSide = this.#states.of(rival).side === state.side;
      if (rival === leader || (isSameSide && isLater && !isForced)) {
        other.replace(from, term);
        continue;
      }

      if (isSameSide) state.side = {};
      // A winner that knows nobody may be about to join the others, unless their logs ended long
      // ago, or they are the ones that will join.
      if (!this.#states.of(rival).isYetToJoin) {
        state.isAlone ||= this.#isolated.has(leader) && this.#hasCompany(leader, from);
      }

      if (!state.isAlone && other.leadership.isAlone !== true) other.meetRival(from, leader);
      if (!other.isOpen) state.side = this.#states.of(rival).side;
    }

    const open = new OpenLeadership(
      state.isAlone ? { ...leadership, isAlone: true } : leadership,
      this.#sources,
    );

    this.#leaderships.push(open.leadership);
    if (this.#recent.push(open) > REMEMBERED) this.#recent.shift();
    this.#open = [...this.#open.filter(({ isOpen }) => isOpen), open];
    return open;
  }

  /** Whether a line continues something whose beginning the logs lack: a campaign, or retries. */
  #revealsGap(timed: TimedFact, open: OpenLeadership): boolean {
    const { fact, term, owner, at } = timed;
    const { doubts, leadership } = open;
    if (fact.type === "trouble") return this.#retriesAfterSilence(timed);
    if (!this.#challenges(timed, open) || !this.#isWitness(timed, open)) return false;
    const skipsTerm = term !== undefined && askedTerm(timed) > (leadership.term ?? Infinity) + 1;
    return skipsTerm
      ? doubts.first() >= at - CLOCK_ERROR_MS
      : doubts.size === 0 && this.#beginsAmid(owner, at);
  }

  #retriesAfterSilence({ owner, at }: TimedFact): boolean {
    const { habits, index, signs } = this.#sources;
    const { retry } = habits;
    if (retry === undefined) return false;
    if (at - (index.last(owner, at)?.at ?? -Infinity) <= NOTICED_MS) return false;
    const said = between(signs, at, justAfter(at));
    return said.some((sign) => sign.by === owner.name && retry.test(saidOf(sign)));
  }

  /** Whether the line is a candidacy that casts doubt on the leader. */
  #challenges(timed: TimedFact, { leadership }: OpenLeadership): boolean {
    const { fact, term, owner, at } = timed;
    if (fact.role === "follower" || fact.role === "leader") return false;
    // A member of another cluster never followed this leader.
    const { hasMetStranger, hasFollowed } = this.#states.of(owner);
    if (hasMetStranger && !hasFollowed) return false;
    // With times in whole seconds, a candidacy may seem to follow the win that ended it.
    const isSame = term === undefined && at - leadership.from <= CLOCK_ERROR_MS;
    return !isSame && askedTerm(timed) > (leadership.term ?? -1);
  }

  /** Whether the writer is another member of this leader's cluster: not removed, or forced out. */
  #isWitness({ fact, owner }: TimedFact, { leadership: { leader } }: OpenLeadership): boolean {
    const { roster } = this.#sources;
    if (owner === leader) return false;
    if (this.#states.of(owner).side !== this.#states.of(leader).side) return false;
    const isRemoved = !roster.present.has(owner) && roster.present.has(leader);
    return !isRemoved && !(fact.type === "role" && roster.isSoleVoter(owner));
  }

  /** Whether the member's Raft lines begin shortly before `at`, while it was already running. */
  #beginsAmid(member: LogMember, at: number): boolean {
    const [first] = this.#sources.index.all(member);
    return first !== undefined && !startsUp(first.fact) && at - first.at <= NOTICED_MS;
  }

  #hasCompany(member: LogMember, at: number): boolean {
    const { lives } = this.#sources;
    const goesOn = (other: LogMember): boolean =>
      lives.lastLine(other, Infinity) + lives.freshMs > at;
    return this.#sources.members.all.some((other) => other !== member && goesOn(other));
  }

  /** Handles a line from the leader: a new role, a restart, or just a sign of life. */
  #hearLeader(open: OpenLeadership, { fact, term: own, at }: TimedFact): void {
    const { leader, from, term } = open.leadership;
    if (fact.type === "started") {
      if (at > from) open.restart(at);
      return;
    }

    // Ignore the leader's first lines: with coarse timestamps, its campaign may sort after the
    // news.
    if (!open.isSelfReported && at - from <= STARTING_MS) return;
    // A member can only lose another leader after it has stepped down itself.
    const lost = fact.lost === undefined ? leader : this.#sources.members.named(fact.lost);
    if (lost !== leader && at - open.confirmedAt > SETTLE_MS) return open.endUnseen(at);

    const isOver =
      fact.type === "role" ||
      fact.type === "follows" ||
      (startsUp(fact) && at > from) ||
      // Granting a vote in a later term means that the leader has stepped down.
      (fact.type === "voted" && fact.granted && (own ?? 0) > (term ?? Infinity));

    // A frozen leader logs this late; its leadership ended when the others timed out.
    if (isOver) {
      open.giveUp(at, fact.role === "candidate" || fact.role === "pre-candidate");
    } else {
      open.doubts.refute(at);
    }
  }

  /** A leader that is shutting down still leads until it has handed over, if it does. */
  #hearFormerLeader({ fact, owner, at }: TimedFact): void {
    const last = this.#recent.at(-1);
    if (last?.leadership.leader !== owner || last.isOpen) return;
    const stepsDown = fact.type === "role" || fact.type === "transferred";
    if (stepsDown || fact.type === "started") last.isAbandoned = false;
    const down = this.#sources.lives.downtimeAt(owner, at);
    if (stepsDown && down?.how === "shutdown" && down.at === last.leadership.until) last.end(at);
  }

  /** Whether a member does a leader's work, although its log lacks the win that came before. */
  #hasWonUnseen({ fact, owner, at }: TimedFact, open: OpenLeadership): boolean {
    const { habits } = this.#sources;
    if (!habits.leadersOnly?.includes(fact.type) || at - open.confirmedAt <= NOTICED_MS) {
      return false;
    }
    // A leader's last calls may return after it has stepped down.
    return at - this.#states.of(owner).ledUntil > NOTICED_MS;
  }

  #hearOther(open: OpenLeadership, timed: TimedFact): void {
    const { fact, owner, at } = timed;
    const { doubts, leadership } = open;
    const { named, all } = this.#sources.members;
    if (!this.#isWitness(timed, open)) return;

    if (fact.type === "started") {
      open.loseWatcher(owner, at);
    } else if (this.#hasWonUnseen(timed, open)) {
      open.endUnseen(at);
    } else if (fact.type === "follows") {
      if (fact.lost === undefined || named(fact.lost) === leadership.leader) doubts.add(owner, at);
    } else if (fact.type === "role") {
      if (fact.role === "follower") {
        doubts.stepBack(owner, at);
      } else if (this.#challenges(timed, open)) {
        doubts.add(owner, at);
      }
    } else if (fact.type === "pinged" || fact.type === "reconnected") {
      if (named(fact.other) === leadership.leader) {
        doubts.refute(at);
      } else {
        doubts.reconnect(owner, fact.other);
      }
    } else if (fact.type === "trouble" && fact.isRoute === true) {
      const other = named(fact.other ?? "");
      if (other === leadership.leader || !all.includes(other)) {
        doubts.suspect(owner, at, fact.other ?? "");
      }
    }
  }
}
