/**
 * Works out each member's status over time. A member is up only if it recently logged something or
 * another member heard from it. Activity in the other logs alone says nothing about it.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import type { LogMember } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { type LogRole, startsUp } from "../read/log-fact.ts";
import { NOTICED_MS, NOTICE_MS, REPEAT_MS, SETTLE_MS, STARTING_MS } from "../read/times.ts";
import { heardIn } from "./lives.ts";
import type {
  LogHistory,
  MemberStatus,
  LogLeadership,
  StatusKind,
  TimedFact,
  Voters,
} from "./log-history.ts";
import type { LeadershipSources } from "./open-leadership.ts";
import { OwnViews } from "./views.ts";

/** A member's status at an instant, with its term. */
type State = { -readonly [Key in keyof MemberStatus]: MemberStatus[Key] } & {
  readonly term: number | undefined;
};

/** Creates a state with every field set, because objects of one shape are faster to access. */
function createState(
  life: State["life"],
  why?: State["why"],
  role?: LogRole,
  term?: number,
): State {
  return { life, why, role, term, isLearner: undefined, isLeaderless: undefined };
}

function isAlike(a: MemberStatus, b: MemberStatus): boolean {
  const hasSameMarks = a.isLearner === b.isLearner && a.isLeaderless === b.isLeaderless;
  return hasSameMarks && a.life === b.life && a.role === b.role && a.why === b.why;
}

/** What the lines so far say of a member. */
class MemberTracker {
  readonly views = new OwnViews();
  state = createState("absent");
  /** The last recorded state. `kinds` has each distinct status so far, for reuse. */
  recorded: State | undefined;
  readonly kinds: StatusKind[] = [];
  /** The role that the member last logged, or the one implied by another member's election. */
  role?: MemberStatus["role"];
  term?: number | undefined;
  hasWritten = false;
  /** True if the member leads or led its own cluster of one, and has not joined the others yet. */
  isAlone = false;
  heardAt = -Infinity;
  /** When another member last saw this one campaign, or come back with a higher term. */
  campaignedAt = -Infinity;
  /** When another member last voted for this one, if this one has logged no role since. */
  backedAt = Infinity;
  /** Which member lost its connection to this one, and when. */
  lost?: { readonly by: LogMember; readonly at: number } | undefined;

  become(role: LogRole, term?: number): void {
    // A winner keeps its term, because hashicorp/raft logs the term only for the candidacy.
    if (term !== undefined || role !== "leader") this.term = term;
    this.role = role;
    this.backedAt = Infinity;
  }

  /** Forgets a candidacy that isn't repeated within `candidacyMs`, as a leader was then found. */
  expireCandidacy(at: number, candidacyMs = Infinity): void {
    if (at >= (this.views.open?.lastAt ?? Infinity) + candidacyMs) {
      this.views.end(at);
      this.role = undefined;
    }
  }

  /**
   * Whether a peer's report that it lost this member still holds. It expires if the member's own
   * log goes on for so long that the peer would have repeated it.
   */
  isLost(at: number, lastLineAt: number): boolean {
    const { lost } = this;
    return lost !== undefined && Math.min(at, lastLineAt) < lost.at + REPEAT_MS;
  }

  /** Whether the member has lost a leader that keeps leading, and so isn't taking part. */
  isCutOffFrom({ from, until = Infinity }: LogLeadership, at: number): boolean {
    const leaderlessAt = this.views.open?.lastAt ?? 0;
    return until > at + STARTING_MS && leaderlessAt > from + STARTING_MS;
  }

  /**
   * Whether the member was seen campaigning during this leadership, or shortly before it if nobody
   * has heard from the member since.
   */
  isRivalOf({ from }: LogLeadership): boolean {
    const { campaignedAt, heardAt } = this;
    return campaignedAt > from - (campaignedAt >= heardAt ? SETTLE_MS : 0);
  }
}

export function traceStatuses(
  leaders: readonly LogLeadership[],
  sources: LeadershipSources,
): Pick<LogHistory, "statuses" | "voters" | "views"> {
  const { facts } = sources;
  const reader = new StatusReader(leaders, sources);
  const instants = findExpiryTimes(leaders, sources);
  let next = 0;

  facts.forEach((timed, index) => {
    reader.add(timed);
    let { at } = timed;
    const until = facts[index + 1]?.at ?? Infinity;
    if (until === at) return;

    if (at > 0) reader.recordChanges(at);
    for (; next < instants.length && (instants[next] as number) < until; next += 1) {
      if ((instants[next] as number) > at) {
        at = instants[next] as number;
        reader.recordChanges(at);
      }
    }
  });

  const { statuses, voters, known } = reader;
  const views = [...known.all.values()].flatMap(({ views }) => views.all);

  return {
    statuses,
    voters,
    views: views.toSorted((a, b) => a.from - b.from || a.until - b.until),
  };
}

/**
 * The times at which a status may change without a log line, as when a sign of life expires. Signs
 * of life expire only while some log continues.
 */
function findExpiryTimes(
  leaders: readonly LogLeadership[],
  sources: LeadershipSources,
): Float64Array {
  const { facts, members, lives, habits } = sources;
  const instants: number[] = [];
  const add = (at: number): unknown => at <= lives.end && at > 0 && instants.push(at);
  const begins = new PerMember((member) => sources.index.next(member, -Infinity)?.at ?? Infinity);

  facts.forEach(({ fact, owner, at }) => {
    if (fact.type === "started") add(lives.lastLine(owner, at - 1) + lives.freshMs);
    if (fact.type === "trouble" && fact.other !== undefined) add(at + REPEAT_MS);
    if (fact.type === "role" && habits.candidacyMs) instants.push(at + habits.candidacyMs);
    const name = heardIn(fact);
    if (name === undefined) return;
    const heard = members.named(name);
    const stale = at + lives.freshMs;
    // While a member's own log goes on, it does not matter who has heard from it.
    if (begins.of(heard) >= at || lives.lastLine(heard, stale) <= stale) add(stale);
  });

  for (const member of members.all) {
    const last = lives.lastLine(member, lives.end);
    add(last + lives.freshMs);
    if (lives.isUnfetched(member, last)) add(last);
    add(lives.downtimes(member).at(-1)?.until ?? Infinity);
  }

  for (const { until = Infinity } of leaders) for (const at of [until, until + NOTICED_MS]) add(at);
  return new Float64Array(instants).toSorted();
}

class StatusReader {
  readonly statuses = { times: [] as number[], kinds: [] as StatusKind[], terms: [] as number[] };
  readonly voters: Voters[] = [];
  readonly #leaders: readonly LogLeadership[];
  readonly #sources: LeadershipSources;
  readonly known = new PerMember(() => new MemberTracker());
  #open: LogLeadership[] = [];
  #nextLeadership = 0;
  /** The leadership that ended last. */
  #ended: LogLeadership | undefined;

  constructor(leaders: readonly LogLeadership[], sources: LeadershipSources) {
    this.#leaders = leaders;
    this.#sources = sources;
    for (const { leader, isAlone } of leaders) if (isAlone) this.known.of(leader).isAlone = true;
  }

  add(timed: TimedFact): void {
    const { fact, owner } = timed;
    const own = this.known.of(owner);
    this.#sources.roster.add(timed);
    own.views.add(timed, this.#sources);
    own.hasWritten = true;
    if (own.lost !== undefined && !this.#leads(own.lost.by)) own.lost = undefined;

    this.#updateRole(own, timed);
    if (fact.trouble === "lost-connection") this.#addLostConnection(timed);
    this.#updatePeer(own, timed);
    if (fact.type === "started") own.lost = undefined;
  }

  /** Applies what a fact says about its writer's role. */
  #updateRole(own: MemberTracker, { fact, owner, term }: TimedFact): void {
    if (startsUp(fact)) {
      own.become("follower");
    } else if (fact.type === "role") {
      own.become(fact.role, term);
    } else if (fact.type === "follows" && fact.leader === undefined) {
      if (own.role === "leader") own.role = "follower";
    } else if (fact.type === "follows" && fact.leader !== undefined) {
      if (this.#sources.members.named(fact.leader) !== owner) own.become("follower", term);
      own.isAlone = false;
    }
  }

  #addLostConnection(timed: TimedFact): void {
    const { fact, owner } = timed;
    const { named, all } = this.#sources.members;
    const other = named(fact.other ?? "");

    // If the route's owner is unknown, it may be any member that is silent.
    const isUnknown = fact.isRoute === true && !all.includes(other);
    for (const member of isUnknown ? all : [other]) {
      if (member !== owner) this.#lose(member, timed, isUnknown);
    }
  }

  /** Notes that a fact's writer has heard from another member, or has seen it campaign. */
  #updatePeer(own: MemberTracker, { fact, at }: TimedFact): void {
    const { named } = this.#sources.members;
    const name = heardIn(fact);
    const heard = name === undefined ? own : this.known.of(named(name));
    if (heard !== own) {
      heard.heardAt = at;
      heard.lost = undefined;
    }

    const isRival = fact.type === "outdated" || fact.type === "pre-voted" || fact.type === "voted";
    if (isRival) {
      const rival = this.known.of(named(fact.other));
      rival.campaignedAt = at;
      if (fact.type === "voted" && fact.granted && rival !== own) rival.backedAt = at;
    }
  }

  /** Computes every member's status at `at`, and records the ones that have changed. */
  recordChanges(at: number): void {
    this.#advance(at);
    const { members, roster } = this.#sources;
    let haveSeatsChanged = false;
    for (const member of members.all) {
      const known = this.known.of(member);
      known.state = this.#decideState(member, known, at);
      known.state.isLearner = roster.isLearner(member) || undefined;
      haveSeatsChanged ||=
        known.recorded === undefined || seatOf(known.recorded) !== seatOf(known.state);
    }

    if (haveSeatsChanged) this.#countVoters(at);
    const isLeaderless = this.#open.length === 0 && this.#isLeaderless(at);

    // Leaders come last, so that applying the changes in order never shows an extra leader.
    for (const member of members.all) this.#record(member, at, isLeaderless, false);
    for (const member of members.all) this.#record(member, at, isLeaderless, true);
  }

  /**
   * Records a member's state if it has changed. `ifLeader` selects leaders or all other members.
   */
  #record(member: LogMember, at: number, isLeaderless: boolean, ifLeader: boolean): void {
    const known = this.known.of(member);
    const { state, recorded, kinds } = known;
    if ((state.role === "leader") !== ifLeader) return;

    if (isLeaderless && state.life === "up") state.isLeaderless = true;
    if (recorded !== undefined && recorded.term === state.term && isAlike(recorded, state)) return;

    known.recorded = state;
    let kind = kinds.find(({ status }) => isAlike(status, state));
    if (kind === undefined) {
      const { term: _, ...status } = state;
      kind = { member, status };
      kinds.push(kind);
    }

    this.statuses.times.push(at);
    this.statuses.kinds.push(kind);
    this.statuses.terms.push(state.term ?? Number.NaN);
  }

  #countVoters(at: number): void {
    const { members, roster } = this.#sources;
    const seats = groupBy(members.all, (member) => seatOf(this.known.of(member).state));
    const names = seats.get("voter")?.map(({ name }) => name) ?? [];
    // The list may be stale: followers log it only at startup, so a member without a log may have
    // joined.
    const mayBeOld = seats.get("none")?.some(({ files }) => files.length === 0);
    this.voters.push({ at, names, count: names.length, isWhole: roster.isWhole && !mayBeOld });
  }

  /**
   * Notes that a peer has lost `member`. If `member` is still logging, only its leader is believed.
   */
  #lose(member: LogMember, { owner: by, at }: TimedFact, isGuess: boolean): void {
    // Ignore reports from a removed member, which loses all its connections.
    const known = this.#sources.roster.present.has(by) ? this.known.of(member) : undefined;
    const next = this.#sources.index.next(member, isGuess ? at - STARTING_MS : at);
    const isSilent = next === undefined || next.at > at + STARTING_MS;
    if (known !== undefined && (isSilent || (this.#leads(by) && !isGuess))) known.lost = { by, at };
  }

  #leads(member: LogMember): boolean {
    return this.#open.some(({ leader }) => leader === member);
  }

  /** Updates the open leaderships to those that are in force at `at`. */
  #advance(at: number): void {
    for (; this.#nextLeadership < this.#leaders.length; this.#nextLeadership++) {
      const next = this.#leaders[this.#nextLeadership];
      if (next === undefined || next.from > at) break;
      if (next.isAlone === true) continue;

      this.#open.push(next);
      this.known.of(next.leader).isAlone = false;
      if (this.#sources.habits.namesLeader) continue;

      // Make the losing candidates followers, because this system may never log that.
      for (const known of this.known.all.values()) {
        if (known.views.open === undefined) continue;
        known.become("follower");
        known.views.end(at);
      }
    }

    const isOver = ({ until = Infinity }: LogLeadership): boolean => until <= at;
    if (!this.#open.some(isOver)) return;

    this.#ended = this.#open.findLast(isOver);
    this.#open = this.#open.filter((leadership) => !isOver(leadership));
  }

  /** Decides a member's state. The first of these holds: absent, leading, down, silent, running. */
  #decideState(member: LogMember, known: MemberTracker, at: number): State {
    const leadership = this.#open.find(({ leader }) => leader === member);
    const isMember = this.#sources.roster.present.has(member) && !known.isAlone;
    if (!isMember && leadership === undefined) return createState("absent");

    const { lives } = this.#sources;
    const lastLineAt = known.hasWritten ? lives.lastLine(member, at) : -Infinity;
    const isUnfetched = lives.isUnfetched(member, at);
    const isLogging = !isUnfetched && this.#isFresh(lastLineAt, at);

    if (leadership !== undefined) {
      return isLogging
        ? createState("up", undefined, "leader", leadership.term)
        : createState("unknown", explainSilence(member, isUnfetched), "leader", leadership.term);
    }

    // A member whose log can't be fetched isn't known to be down: it may have restarted.
    const down = lives.downtimeAt(member, at);
    if (down !== undefined && !isUnfetched) {
      return createState("down", lives.isBooting(member, at) ? "booting" : down.how);
    }

    if (!isLogging && !this.#isFresh(known.heardAt, at)) {
      return createState("unknown", explainSilence(member, isUnfetched));
    }

    if (isLogging) known.expireCandidacy(at, this.#sources.habits.candidacyMs);
    const role = isLogging ? known.role : undefined;
    return this.#decideRunningState(member, known, role, lastLineAt, at);
  }

  /** Whether a sign of life still holds at `at`. None expires after the last log has ended. */
  #isFresh(signAt: number, at: number): boolean {
    const { end, freshMs } = this.#sources.lives;
    return Math.min(at, end) < signAt + freshMs;
  }

  /** The state of a member that runs and doesn't lead. `role` is from its own log, if fresh. */
  #decideRunningState(
    member: LogMember,
    known: MemberTracker,
    role: LogRole | undefined,
    lastLineAt: number,
    at: number,
  ): State {
    // Its leadership has ended, although its own log doesn't say so.
    if (role === "leader") return createState("unknown", "abandoned");

    // A candidate that got a vote, and then neither wins nor tries again, may have won unseen.
    if (role === "candidate" && at > known.backedAt + NOTICE_MS) {
      known.views.end(known.backedAt);
      return createState("up");
    }

    // A lost member keeps its role, because its own log would show if it had become the leader.
    if (known.isLost(at, lastLineAt) && !isCandidate(role)) {
      return createState("unknown", "lost", role);
    }

    const term = role === undefined ? undefined : known.term;
    const leadership = this.#open[0];
    if (leadership === undefined) return createState("up", undefined, role, term);

    const logsLeaderLoss = isCandidate(role) || this.#sources.habits.namesLeader;
    if (logsLeaderLoss && known.isCutOffFrom(leadership, at)) {
      return createState("unknown", "lost", role, term);
    }

    // Don't assume that a member without a log follows this leader if it was last seen campaigning.
    const mayFollow = member.files.length > 0 || !known.isRivalOf(leadership);
    return createState("up", undefined, role ?? (mayFollow ? "follower" : undefined), term);
  }

  /**
   * Whether it is certain that nobody leads: every member's role is known, or too few are left to
   * elect a leader.
   */
  #isLeaderless(at: number): boolean {
    const { roster, lives, lacksStarts, members } = this.#sources;
    const isOut = (member: LogMember): boolean => {
      const { state, views } = this.known.of(member);
      return state.life === "down" || (state.life === "up" && views.open !== undefined);
    };

    const ended = this.#ended;
    if (ended?.end?.latest === Infinity || lacksStarts) return false;
    if (roster.leavesNoMajority(isOut)) return true;

    const isJustOver =
      ended !== undefined &&
      ended.end?.latest === ended.until &&
      at < (ended.until ?? 0) + NOTICED_MS;

    const mayLead = (member: LogMember): boolean => {
      const { life, role } = this.known.of(member).state;
      if (role !== undefined || life === "absent" || isOut(member)) return false;
      return !(isJustOver && member === ended.leader) && !lives.hasBrokenOff(member, at);
    };

    const isLone = members.all.length < 3 && members.all.filter(({ files }) => files[0]).length < 2;
    if (!members.all.some(mayLead)) return roster.isWhole || (isJustOver && !isLone);

    // The logs that show the next leader would also have shown one in between.
    const next = this.#leaders[this.#nextLeadership];
    if (!isJustOver || next === undefined) return false;

    const withinMs = next.leader.files.length > 0 ? NOTICED_MS : SETTLE_MS;
    return next.from - (ended.until ?? 0) <= withinMs;
  }
}

/** Why no recent line of the member is known. */
function explainSilence({ files }: LogMember, isUnfetched: boolean): State["why"] {
  if (isUnfetched) return "unfetched";
  return files.length > 0 ? "silent" : "no log";
}

function isCandidate(role: LogRole | undefined): boolean {
  return role === "candidate" || role === "pre-candidate";
}

function seatOf({ life, isLearner }: MemberStatus): "voter" | "learner" | "none" {
  if (life === "absent") return "none";
  return isLearner ? "learner" : "voter";
}
