/** Looks up in a history who led at a time, and when a member next started or was heard. */
import { entryOf, firstIndexWhere, groupBy, only } from "#viewer/core/base/index.ts";
import { timeRangeAt } from "../place/coverage.ts";
import { hostOf } from "../place/members/addresses.ts";
import { PerMember } from "../place/members/per-member.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import type { KeptFact } from "../read/log-fact.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../read/times.ts";
import {
  type FactIndex,
  type Timestamped,
  firstLeadershipFrom,
  justAfter,
  lastBy,
  timeAfter,
} from "./fact-index.ts";
import { tellingSigns } from "./hints.ts";
import { isStillLeaving } from "./leaving.ts";
import { type Downtime, heardIn } from "./lives.ts";
import {
  type HowDown,
  type LogHistory,
  type MemberStatus,
  type LogLeadership,
  type TimedFact,
  type TimedSign,
  changesWhere,
  historyEnd,
} from "./log-history.ts";
import { majorityAmong } from "./majority.ts";

/**
 * An event that can be looked up. M and W stand for members' names.
 * - `start M`: M's process starts. `start` alone means any member.
 * - `joins M`: M leads, or names its leader.
 * - `told M`: M logs that gossip has announced a new leader.
 * - `alone M`: M has no leader.
 * - `follower M`: M becomes a follower.
 * - `heard M`: any other member hears from M.
 * - `hears W M`: W hears from M.
 * - `links M`: an Erlang node without a log connects to another, which doesn't show that it serves.
 * - `connects M`: M has a new connection.
 * - `writes M`: M logs a fact.
 * - `complains M`: M logs a sign of a problem.
 * - `absent M`: M is dropped from the member list.
 */
export type Happening =
  | "start"
  | `${"start" | "joins" | "alone" | "follower" | "heard" | "connects"} ${string}`
  | `${"writes" | "complains" | "absent" | "links" | "told"} ${string}`
  | `hears ${string} ${string}`;

/**
 * Answers queries on a history, by member name. An event that never happens has an infinite time.
 */
export class Lookup {
  readonly history: LogHistory;
  readonly begin: number;
  readonly end: number;
  /** The present time for followed logs, and otherwise the same as `end`. */
  readonly now: number;
  /** All leaderships, except those of a member that led only itself before it joined. */
  readonly leaderships: readonly LogLeadership[];
  /** The indexes of each member's changes in the history's statuses. */
  readonly #statuses: ReadonlyMap<string, readonly number[]>;
  readonly #signs: ReadonlyMap<string, readonly TimedSign[]>;
  readonly #index: FactIndex;
  readonly #moments = new Map<string, readonly Timestamped[]>();
  #heard?: ReadonlyMap<string, readonly TimedFact[]>;
  #about?: ReadonlyMap<string | undefined, readonly TimedSign[]>;
  #complaints?: ReadonlyMap<string | undefined, readonly TimedSign[]>;

  constructor(history: LogHistory, present: number, index: FactIndex) {
    const { facts, leaders, statuses, signs } = history;
    this.history = history;
    this.#index = index;
    this.begin = Math.min(facts[0]?.at ?? Infinity, signs[0]?.at ?? Infinity);
    this.end = signs.reduce((end, { lastAt }) => Math.max(end, lastAt), historyEnd(history));
    this.now = Math.max(this.end, present);
    this.leaderships = only(leaders, ({ isAlone }) => !isAlone);
    this.#statuses = groupBy(statuses.kinds.keys(), (at) => statuses.kinds[at]?.member.name ?? "");

    // Logs that merely announce leaders have no stronger signs to take the place of weak ones.
    const showsLeader = leaders.length > 0 && history.leadersFrom !== "announcements";
    const telling = tellingSigns(signs, showsLeader, history.coverage);
    this.#signs = groupBy(telling, ({ sign }) => sign.kind);
  }

  signs(kind: TimedSign["sign"]["kind"]): readonly TimedSign[] {
    return this.#signs.get(kind) ?? [];
  }

  /** All signs that other members logged about this one, including mere hints. */
  signsAbout(name: string): readonly TimedSign[] {
    this.#about ??= groupBy(this.history.signs, ({ peer }) => peer);
    return this.#about.get(name) ?? [];
  }

  /** The signs that say that this member was unreachable. */
  complaintsOf(name: string): readonly TimedSign[] {
    this.#complaints ??= groupBy(this.signs("unreachable"), ({ peer }) => peer);
    return this.#complaints.get(name) ?? [];
  }

  /** The names of the members that have ever heard from this one. */
  informantsOf(name: string): readonly string[] {
    const facts = this.#momentsOf(`heard ${name}`) as readonly TimedFact[];
    return [...new Set(facts.map(({ owner }) => owner.name))].toSorted();
  }

  /** The last instant within the logs of a period that ends at `until`. */
  lastMoment(until: number): number {
    return Math.min(until - 1, this.end);
  }

  isMember(name: string): boolean {
    return this.#statuses.has(name);
  }

  /** Whether the member's log begins shortly before `at`, while the member was already running. */
  beginsAmid(name: string, at: number): boolean {
    const range = timeRangeAt(this.history.coverage.get(name), at);
    return range?.beginsWithStart === false && at - range.from < NOTICE_MS;
  }

  /** When the member's own log ends, or -Infinity if it has none. */
  endOf(name: string): number {
    return this.history.coverage.get(name)?.timeRanges.at(-1)?.to ?? -Infinity;
  }

  statusAt(name: string, at: number): MemberStatus | undefined {
    const { times, kinds } = this.history.statuses;
    const own = this.#statuses.get(name) ?? [];
    const isLater = (place: number): boolean => (times[own[place] ?? 0] ?? 0) >= justAfter(at);
    const index = own[Math.max(0, firstIndexWhere(0, own.length, isLater) - 1)];
    return index === undefined ? undefined : kinds[index]?.status;
  }

  /** The periods in which the member was down. Each includes the boots that follow it. */
  downtimesOf(name: string): readonly Downtime[] {
    const { times, kinds } = this.history.statuses;
    const own = this.#statuses.get(name) ?? [];
    const downtimes: Downtime[] = [];

    own.forEach((index, place) => {
      const status = kinds[index]?.status;
      if (status?.life !== "down") return;

      const at = times[index] ?? 0;
      const until = times[own[place + 1] ?? times.length] ?? Infinity;
      const last = downtimes.at(-1);
      const goesOn = status.why === "booting" || status.why === last?.how;
      if (goesOn && last?.until === at) {
        last.until = until;
      } else if (status.why !== "booting") {
        downtimes.push({ at, until, how: status.why as HowDown });
      }
    });

    return downtimes;
  }

  /** Whether a member that was told to stop at `from` has only begun to leave. */
  isLeaving(name: string, from: number): boolean {
    const member = this.history.members.find((each) => each.name === name);
    return member !== undefined && isStillLeaving(member, from, this.#index);
  }

  /** The leaderships in force at `at`. A split brain has two, with the newer one last. */
  leadershipsAt(at: number): readonly LogLeadership[] {
    return this.leadershipsBefore(at).filter(({ until = Infinity }) => at < until);
  }

  /**
   * The last two leaderships that began by `at`. After a split, the older one may be the survivor.
   */
  leadershipsBefore(at: number): readonly LogLeadership[] {
    const next = firstLeadershipFrom(this.leaderships, justAfter(at));
    return this.leaderships.slice(Math.max(0, next - 2), next);
  }

  /** When the first leadership at or after that time begins. */
  nextWin(at: number): number {
    return this.leaderships[firstLeadershipFrom(this.leaderships, at)]?.from ?? Infinity;
  }

  leadershipAt(at: number): LogLeadership | undefined {
    return this.leadershipsAt(at).at(-1);
  }

  leads(name: string, at: number): boolean {
    return this.leadershipsAt(at).some(({ leader }) => leader.name === name);
  }

  /** Whether the member leads at `at`, or its own log says that it follows a leader. */
  isWithLeader(name: string, at: number): boolean {
    if (this.leads(name, at)) return true;
    const since = Math.max(this.last(`start ${name}`, at), this.last(`alone ${name}`, at));
    return this.leadershipAt(at) !== undefined && this.last(`joins ${name}`, at) > since;
  }

  /** Whether the member's latest report by `at` is that it has no leader. */
  isAlone(name: string, at: number): boolean {
    return this.last(`alone ${name}`, at) > this.last(`joins ${name}`, at);
  }

  /** The time of the first `event` after `after`, or Infinity if there is none. */
  next(event: Happening, after: number): number {
    return timeAfter(this.#momentsOf(event), after);
  }

  /**
   * Like `next`, for an event in the sign's own log. Line order decides between equal timestamps.
   */
  nextAfterLine(event: Happening, sign: TimedSign, after = sign.lastAt): number {
    const all = this.#momentsOf(event) as readonly TimedFact[];
    const { turned } = this.history;
    const same = lastBy(all, after);
    const isInFile = same?.at === after && same.file === sign.file;
    const isLater = isInFile && placeIn(turned, same) > placeIn(turned, sign);
    return isLater ? after : this.next(event, after);
  }

  last(event: Happening, upTo: number): number {
    return lastBy(this.#momentsOf(event), upTo)?.at ?? -Infinity;
  }

  #momentsOf(event: string): readonly Timestamped[] {
    return entryOf(this.#moments, event, () => this.#find(event));
  }

  #find(event: string): readonly Timestamped[] {
    const { facts, signs, statuses, members } = this.history;
    if (event === "start") {
      return besideElections(facts).filter(({ fact }) => eventOf(fact) === event);
    }

    const [kind, ...words] = event.split(" ");
    const who = words.join(" ");
    if (kind === "heard" || kind === "hears" || kind === "links") {
      this.#heard ??= this.#contacts();
      return this.#heard.get(event) ?? [];
    }

    if (kind === "complains") return signs.filter(({ by }) => by === who);
    if (kind === "told") {
      return signs.filter(({ by, sign }) => by === who && sign.kind === "leads" && sign.detail);
    }

    const one = members.find(({ name }) => name === who);
    if (one === undefined) return [];

    if (kind === "absent") {
      return changesWhere(statuses, ({ member, status }) => member === one && status.life === kind);
    }

    return only(this.#index.all(one), ({ fact }) => kind === "writes" || eventOf(fact) === kind);
  }

  #contacts(): ReadonlyMap<string, readonly TimedFact[]> {
    const { facts, members } = this.history;
    const names = new Map(members.flatMap(({ name, names }) => names.map((each) => [each, name])));
    const byEvent = new Map<string, TimedFact[]>();

    /** For each writer and peer name, cache the lists of events to which such a fact is added. */
    const known = new PerMember(() => new Map<string, readonly TimedFact[][]>());
    facts.forEach((timed) => {
      const said = heardIn(timed.fact);
      if (said === undefined) return;
      if (this.#isBareLink(timed, names.get(said) ?? said)) {
        entryOf(byEvent, `links ${names.get(said) ?? said}`, () => []).push(timed);
        return;
      }

      const lists = entryOf(known.of(timed.owner), said, () => {
        const { name } = timed.owner;
        const other = names.get(said) ?? said;
        const events = other === name ? [] : [`heard ${other}`, `hears ${name} ${other}`];
        if (!this.isMember(other)) events.push(`hears ${name} ${hostOf(other)}`);
        return events.map((event) => entryOf(byEvent, event, () => []));
      });
      for (const list of lists) list.push(timed);
    });

    return byEvent;
  }

  /** Whether the line says only that an Erlang node has connected, and its own log says no more. */
  #isBareLink({ fact, at }: TimedFact, peer: string): boolean {
    if (!this.history.habits.connectsNodes || fact.type !== "reconnected") return false;
    return !fact.isClustered && this.endOf(peer) < at - CLOCK_ERROR_MS;
  }
}

/** Whether the members whose state is unknown at `at` are enough to elect a leader of their own. */
export function mayOutvote(lookup: Lookup, at = -Infinity): boolean {
  const { history } = lookup;
  // Leave out the unidentified writers, which may duplicate a member that seems to have no log.
  const unplaced = new Set([...possibleWriters(history).values()].flat());
  const members = history.members.filter(({ name }) => !unplaced.has(name));

  const known = members.filter(
    ({ name, files }) =>
      files.length > 0 && (lookup.endOf(name) >= at || lookup.statusAt(name, at)?.life === "down"),
  );

  const voters = { count: members.length, isWhole: members.length > 2 };
  return majorityAmong(voters, { out: known.length }) !== "no";
}

/** Converts an infinite end time to undefined, which is how a finding says that it still lasts. */
export function unlessOngoing(until: number): number | undefined {
  return until === Infinity ? undefined : until;
}

/** The kind of `Happening` that a fact is for its writer, if any. */
function eventOf(fact: KeptFact): string | undefined {
  if (fact.type === "role") {
    return fact.role === "leader" ? "joins" : fact.role === "follower" ? fact.role : "alone";
  }
  if (fact.type === "follows") return fact.leader === undefined ? "alone" : "joins";
  if (fact.type === "reconnected") return "connects";
  return fact.type === "started" ? "start" : undefined;
}
