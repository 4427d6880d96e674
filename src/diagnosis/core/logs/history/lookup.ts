/** Looks up in a history who led at a time, and when a member next started or was heard. */
import { entryOf, firstIndexWhere, groupBy, mapSome, only } from "../../../../core/base/index.ts";
import { timeRangeAt } from "../place/coverage.ts";
import { hostOf } from "../place/members/addresses.ts";
import { PerMember } from "../place/members/per-member.ts";
import { possibleWriters } from "../place/members/possible-writers.ts";
import { placeIn } from "../read/forms/turned-log.ts";
import type { KeptFact } from "../read/log-fact.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { NOTICE_MS } from "../read/times.ts";
import {
  type FactIndex,
  type Moment,
  firstLeadershipFrom,
  justAfter,
  lastBy,
  timeAfter,
} from "./fact-index.ts";
import { tellingSigns } from "./hints.ts";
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
 * `start M`: its process starts. `joins M`: it leads or names its leader. `alone M`: it has no
 * leader. `follower M`: it takes that role. `heard M`: another member is in touch with it;
 * `hears W M`: W is. `connects W`: W has a new connection. `writes M`: it logs a fact;
 * `complains M`: a sign. `start`: any member starts. `absent M`: it is dropped from the list.
 */
export type Happening =
  | "start"
  | `${"start" | "joins" | "alone" | "follower" | "heard" | "connects"} ${string}`
  | `${"writes" | "complains" | "absent"} ${string}`
  | `hears ${string} ${string}`;

/** Members go by their names. Times that never come are infinite. */
export class Lookup {
  readonly history: LogHistory;
  readonly begin: number;
  readonly end: number;
  /** Up to this time nothing more was logged: the end, unless the logs are followed. */
  readonly now: number;
  /** Without those of a member that led only itself before it joined. */
  readonly leaderships: readonly LogLeadership[];
  /** The indexes of each member's changes in the history's statuses. */
  readonly #statuses: ReadonlyMap<string, readonly number[]>;
  readonly #signs: ReadonlyMap<string, readonly TimedSign[]>;
  readonly #index: FactIndex;
  readonly #moments = new Map<string, readonly Moment[]>();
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
    const telling = tellingSigns(signs, leaders.length > 0, history.coverage);
    this.#signs = groupBy(telling, ({ sign }) => sign.kind);
  }

  signs(kind: TimedSign["sign"]["kind"]): readonly TimedSign[] {
    return this.#signs.get(kind) ?? [];
  }

  /** The signs of any kind that others logged about it, hints too. */
  signsAbout(name: string): readonly TimedSign[] {
    this.#about ??= groupBy(this.history.signs, ({ peer }) => peer);
    return this.#about.get(name) ?? [];
  }

  /** The signs that it could not be reached. */
  complaintsOf(name: string): readonly TimedSign[] {
    this.#complaints ??= groupBy(this.signs("unreachable"), ({ peer }) => peer);
    return this.#complaints.get(name) ?? [];
  }

  /** The members that have ever heard from it, by name. */
  witnessesOf(name: string): readonly string[] {
    const facts = this.#momentsOf(`heard ${name}`) as readonly TimedFact[];
    return [...new Set(facts.map(({ owner }) => owner.name))].toSorted();
  }

  /** The last moment of something that lasts until then. */
  lastMoment(until: number): number {
    return Math.min(until - 1, this.end);
  }

  isMember(name: string): boolean {
    return this.#statuses.has(name);
  }

  /** Its log begins just before that time, and not with its start. */
  beginsAmid(name: string, at: number): boolean {
    const range = timeRangeAt(this.history.coverage.get(name), at);
    return range?.beginsWithStart === false && at - range.from < NOTICE_MS;
  }

  /** When its own log ends; minus infinity without one. */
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

  /** Each lasts until its status next changes. */
  downtimesOf(name: string): readonly Downtime[] {
    const { times, kinds } = this.history.statuses;
    const own = this.#statuses.get(name) ?? [];
    return mapSome(own, (index, place) => {
      const status = kinds[index]?.status;
      if (status?.life !== "down") return undefined;
      const until = times[own[place + 1] ?? times.length] ?? Infinity;
      return { at: times[index] ?? 0, until, how: status.why as HowDown };
    });
  }

  /** Two in a split brain, the newer last. */
  leadershipsAt(at: number): readonly LogLeadership[] {
    return this.leadershipsBefore(at).filter(({ until = Infinity }) => at < until);
  }

  /** The last two that had begun: after a split, the older may be the one that lasts. */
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

  /** It leads or follows a leader, as its own log says. */
  isWithLeader(name: string, at: number): boolean {
    if (this.leads(name, at)) return true;
    const since = Math.max(this.last(`start ${name}`, at), this.last(`alone ${name}`, at));
    return this.leadershipAt(at) !== undefined && this.last(`joins ${name}`, at) > since;
  }

  /** Its last word is that it has no leader. */
  isAlone(name: string, at: number): boolean {
    return this.last(`alone ${name}`, at) > this.last(`joins ${name}`, at);
  }

  /** The first such event after that time. */
  next(event: Happening, after: number): number {
    return timeAfter(this.#momentsOf(event), after);
  }

  /** Like `next`, for an event in the sign's own log. Of lines with one time, the order counts. */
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

  #momentsOf(event: string): readonly Moment[] {
    return entryOf(this.#moments, event, () => this.#find(event));
  }

  #find(event: string): readonly Moment[] {
    const { facts, signs, statuses, members } = this.history;
    if (event === "start")
      return besideElections(facts).filter(({ fact }) => eventOf(fact) === event);
    const [kind, ...words] = event.split(" ");
    const who = words.join(" ");
    if (kind === "heard" || kind === "hears") {
      this.#heard ??= this.#contacts();
      return this.#heard.get(event) ?? [];
    }
    if (kind === "complains") return signs.filter(({ by }) => by === who);
    const one = members.find(({ name }) => name === who);
    if (one === undefined) return [];
    if (kind === "absent")
      return changesWhere(statuses, ({ member, status }) => member === one && status.life === kind);
    return only(this.#index.all(one), ({ fact }) => kind === "writes" || eventOf(fact) === kind);
  }

  #contacts(): ReadonlyMap<string, readonly TimedFact[]> {
    const { facts, members } = this.history;
    const names = new Map(members.flatMap(({ name, names }) => names.map((each) => [each, name])));
    const byEvent = new Map<string, TimedFact[]>();
    /** For each writer and each name that it has used, the lists that such a line belongs to. */
    const known = new PerMember(() => new Map<string, readonly TimedFact[][]>());
    facts.forEach((timed) => {
      const said = heardIn(timed.fact);
      if (said === undefined) return;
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
}

/** The members of which nothing is known at that time, or at all, could have their own leader. */
export function mayOutvote(lookup: Lookup, at = -Infinity): boolean {
  const { history } = lookup;
  // A writer that may be one of them would count twice.
  const unplaced = new Set([...possibleWriters(history).values()].flat());
  const members = history.members.filter(({ name }) => !unplaced.has(name));
  const known = members.filter(
    ({ name, files }) =>
      files.length > 0 && (lookup.endOf(name) >= at || lookup.statusAt(name, at)?.life === "down"),
  );
  const voters = { count: members.length, isWhole: members.length > 2 };
  return majorityAmong(voters, { out: known.length }) !== "no";
}

/** For a finding, whose `until` is absent while it lasts. */
export function unlessLasting(until: number): number | undefined {
  return until === Infinity ? undefined : until;
}

/** The kind of event that it is for its writer. */
function eventOf(fact: KeptFact): string | undefined {
  if (fact.type === "role")
    return fact.role === "leader" ? "joins" : fact.role === "follower" ? fact.role : "alone";
  if (fact.type === "follows") return fact.leader === undefined ? "alone" : "joins";
  if (fact.type === "reconnected") return "connects";
  return fact.type === "started" ? "start" : undefined;
}
