/** An index for finding facts quickly by member and time, and searches in lists sorted by time. */
import { entryOf, firstIndexWhere, groupBy } from "#viewer/core/base/index.ts";
import type { LogMember, TimedFact } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import type { KeptFact, Trouble } from "../read/log-fact.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS } from "../read/times.ts";

/** The most facts that one query returns. More would add nothing to an election's explanation. */
const LIMIT = 200;

/** The next distinguishable time after `at`. No log has timestamps finer than a microsecond. */
export function justAfter(at: number): number {
  return at + 0.001;
}

/**
 * A category by which a member's facts are indexed. `closed` and `membership` have what any log
 * says about the member; the other topics have what the member itself logged.
 */
type Topic = KeptFact["type"] | Trouble | "stall" | "closed" | "membership";

export interface Timestamped {
  readonly at: number;
}

const NONE: readonly TimedFact[] = [];

function topicOf(fact: KeptFact): Topic {
  if (fact.type !== "trouble") return fact.type === "transferred" ? "transfer" : fact.type;
  const { trouble } = fact;
  const isLate = trouble === "late-heartbeat" || trouble === "stood-still";
  return isLate || trouble === "slow-disk" ? "stall" : trouble;
}

export class FactIndex {
  readonly #own: PerMember<readonly TimedFact[]>;
  readonly #events = new PerMember(() => new Map<Topic, TimedFact[]>());
  readonly #about = new PerMember((): TimedFact[] => []);
  readonly #allEvents: readonly TimedFact[];

  /** `facts` must be sorted by time. */
  constructor(facts: readonly TimedFact[], named: (name: string) => LogMember) {
    const byOwner = groupBy(facts, ({ owner }) => owner);
    this.#own = new PerMember((member) => byOwner.get(member) ?? NONE);
    this.#allEvents = besideElections(facts);
    const add = (member: LogMember, topic: Topic, timed: TimedFact): unknown =>
      entryOf(this.#events.of(member), topic, () => []).push(timed);

    this.#allEvents.forEach((timed) => {
      const { fact, owner } = timed;
      if (fact.type === "members" || fact.type === "named") return;
      add(owner, topicOf(fact), timed);
      if (fact.other === undefined) return;
      const other = named(fact.other);
      this.#about.of(other).push(timed);
      if (fact.loss === "closed" && other !== owner) add(other, "closed", timed);
      if (fact.type === "added" || fact.type === "removed") add(other, "membership", timed);
    });
  }

  /** What a member logged between two times; only the last `LIMIT` facts if there are more. */
  own(member: LogMember, from: number, to: number): readonly TimedFact[] {
    return latestIn(this.#own.of(member), from, to);
  }

  /**
   * The member's first fact between two times that `isWanted`. Looks at no more than `LIMIT` facts.
   */
  find(
    member: LogMember,
    from: number,
    to: number,
    isWanted: (timed: TimedFact) => boolean,
  ): TimedFact | undefined {
    const own = this.#own.of(member);
    const first = firstFrom(own, from);
    for (let index = first; index < Math.min(own.length, first + LIMIT); index += 1) {
      const timed = own[index] as TimedFact;
      if (timed.at >= justAfter(to)) break;
      if (isWanted(timed)) return timed;
    }
    return undefined;
  }

  /**
   * Like `own`, but for one topic, so that a flood of other lines can't crowd it out. Roles,
   * followed leaders and votes aren't indexed by topic.
   */
  events(member: LogMember, topic: Topic, from: number, to: number): readonly TimedFact[] {
    return latestIn(this.all(member, topic), from, to);
  }

  all(member: LogMember, topic?: Topic): readonly TimedFact[] {
    return topic ? (this.#events.of(member).get(topic) ?? NONE) : this.#own.of(member);
  }

  /** Whether any log has a fact between these times that isn't part of an election. */
  hasEvents(from: number, to: number): boolean {
    return (this.#allEvents[firstFrom(this.#allEvents, from)]?.at ?? Infinity) <= to;
  }

  /** The events that mention a member, including those in its own log. */
  about(member: LogMember, from: number, to: number): readonly TimedFact[] {
    return latestIn(this.#about.of(member), from, to);
  }

  /** The member's last fact before that time. */
  last(member: LogMember, before: number): TimedFact | undefined {
    const own = this.#own.of(member);
    return own[firstFrom(own, before) - 1];
  }

  /** The member's first fact at or after that time. */
  next(member: LogMember, from: number): TimedFact | undefined {
    const own = this.#own.of(member);
    return own[firstFrom(own, from)];
  }
}

function latestIn(facts: readonly TimedFact[], from: number, to: number): readonly TimedFact[] {
  if (facts.length === 0) return NONE;
  const end = firstFrom(facts, justAfter(to));
  const least = Math.max(0, end - LIMIT);
  let begin = end;
  while (begin > least && (facts[begin - 1] as TimedFact).at >= from) begin -= 1;
  return begin === end ? [] : facts.slice(begin, end);
}

/**
 * The result of the last search in each list, where the next search starts, since queries mostly
 * move forward in time. Lists are identified by their length; a collision only costs time.
 */
const lastFound = new Int32Array(1_021);
const NEAR = 16;

/** The index of the first item at or after `time`, in a list sorted by time. */
export function firstFrom(sorted: readonly Timestamped[], time: number): number {
  const { length } = sorted;
  const guess = Math.min(length, lastFound[length % lastFound.length] as number);
  let from = guess > NEAR && (sorted[guess - NEAR] as Timestamped).at < time ? guess - NEAR : 0;
  let to = Math.min(length, guess + NEAR);
  if (to < length && (sorted[to] as Timestamped).at < time) to = length;

  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((sorted[middle]?.at ?? time) >= time) {
      to = middle;
    } else {
      from = middle + 1;
    }
  }

  lastFound[length % lastFound.length] = from;
  return from;
}

/** The index of the first leadership that begins at or after `time`. */
export function firstLeadershipFrom(all: readonly { from: number }[], time: number): number {
  return firstIndexWhere(0, all.length, (index) => (all[index]?.from ?? time) >= time);
}

export function leadershipFrom<Item extends { from: number }>(all: readonly Item[], time: number) {
  return all[firstLeadershipFrom(all, time)];
}

/** Cuts a time range out of a list that is sorted by time. `until` is exclusive. */
export function between<Item extends Timestamped>(
  all: readonly Item[],
  from: number,
  until: number,
) {
  return all.slice(firstFrom(all, from), firstFrom(all, until));
}

/** The last item at or before that time. */
export function lastBy<Item extends Timestamped>(
  sorted: readonly Item[],
  at: number,
): Item | undefined {
  return sorted.length === 0 ? undefined : sorted[firstFrom(sorted, justAfter(at)) - 1];
}

/** The time of the first item after `at`, or Infinity if there is none. */
export function timeAfter(sorted: readonly Timestamped[], at: number): number {
  return sorted[firstFrom(sorted, justAfter(at))]?.at ?? Infinity;
}

/** The items within the clocks' margin of error of `at`. */
export function around<Item extends Timestamped>(
  sorted: readonly Item[],
  at: number,
): readonly Item[] {
  return between(sorted, at - CLOCK_ERROR_MS, at + CLOCK_ERROR_MS);
}
