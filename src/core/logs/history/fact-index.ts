/** Finds facts by member and time, however many there are. */
import { firstIndexWhere } from "../../base/index.ts";
import type { TimedFact } from "../log-history.ts";
import type { LogMember } from "../members/members.ts";

/** More facts than this add nothing to the explanation of one election. */
const LIMIT = 200;

/** No log has timestamps finer than a microsecond. */
export function justAfter(at: number): number {
  return at + 0.001;
}

export class FactIndex {
  readonly #own = new Map<LogMember, TimedFact[]>();
  readonly #about = new Map<LogMember, TimedFact[]>();

  /** `facts`: in the order of time. */
  constructor(facts: readonly TimedFact[], named: (name: string) => LogMember | undefined) {
    for (const timed of facts) {
      const { fact, owner } = timed;
      push(this.#own, owner, timed);
      const other = "other" in fact && fact.other !== undefined ? named(fact.other) : undefined;
      if (other !== undefined) push(this.#about, other, timed);
    }
  }

  /** What a member logged between two times; only the last `LIMIT` facts if there are more. */
  own(member: LogMember, from: number, to: number): readonly TimedFact[] {
    return between(this.#own.get(member) ?? [], from, to);
  }

  /** Facts that mention a member, including those in its own log. */
  about(member: LogMember, from: number, to: number): readonly TimedFact[] {
    return between(this.#about.get(member) ?? [], from, to);
  }

  /** The member's last fact before that time. */
  last(member: LogMember, before: number): TimedFact | undefined {
    const facts = this.#own.get(member) ?? [];
    return facts[firstFrom(facts, before) - 1];
  }

  /** The member's first fact at or after that time. */
  next(member: LogMember, from: number): TimedFact | undefined {
    const facts = this.#own.get(member) ?? [];
    return facts[firstFrom(facts, from)];
  }
}

function push(map: Map<LogMember, TimedFact[]>, member: LogMember, fact: TimedFact): void {
  const facts = map.get(member);
  if (facts === undefined) map.set(member, [fact]);
  else facts.push(fact);
}

function between(facts: readonly TimedFact[], from: number, to: number): readonly TimedFact[] {
  const end = firstFrom(facts, justAfter(to));
  return facts.slice(Math.max(firstFrom(facts, from), end - LIMIT), end);
}

/** The index of the first item at or after `time`, in a list sorted by time. */
export function firstFrom(sorted: readonly { readonly at: number }[], time: number): number {
  return firstIndexWhere(0, sorted.length, (index) => (sorted[index]?.at ?? time) >= time);
}
