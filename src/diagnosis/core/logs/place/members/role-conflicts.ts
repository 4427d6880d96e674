/** Finds logs that can't be one member's, because they have different roles at the same time. */
import { entryOf, firstIndexWhere, groupBy, memoizeWeak } from "#viewer/core/base/index.ts";
import { writerOf } from "../../read/fact-log.ts";
import type { LoggedFact } from "../../read/log-fact.ts";
import { groupSegments } from "../../read/records/segments.ts";
import { CLOCK_ERROR_MS } from "../../read/times.ts";

interface Log {
  readonly facts: readonly LoggedFact[];
  readonly from: number;
  readonly to: number;
}

/**
 * Returns a test of whether any two of the given sources conflict. `ends` is keyed by `writerOf`.
 */
export function roleConflictsIn(
  all: readonly LoggedFact[],
  ends: ReadonlyMap<string, number> | undefined,
): (sources: readonly string[]) => boolean {
  const logs = new Map<string, Log>();
  for (const [source, facts] of groupSegments(all, (segment) => segment.source)) {
    const last = facts.at(-1) ?? facts[0];
    const to = ends?.get(writerOf(last)) ?? last.time.at;
    logs.set(source, { facts, from: facts[0].time.at, to });
  }

  const known = new Map<string, boolean>();
  return (sources) =>
    entryOf(known, sources.join("\n"), () => {
      const some = sources.flatMap((source) => logs.get(source) ?? []);
      return some.some((one) => some.some((other) => one !== other && contradicts(one, other)));
    });
}

const rolesOf = memoizeWeak(({ facts }: Log) =>
  groupBy(
    facts.filter(({ fact }) => fact.type === "role").toSorted((a, b) => a.time.at - b.time.at),
    ({ group }) => group,
  ),
);

/** Whether one log takes a role while the other keeps a different one, which a copy wouldn't do. */
function contradicts(one: Log, other: Log): boolean {
  if (one.from >= other.to || other.from >= one.to) return false;
  return [...rolesOf(one)].some(([group, own]) => {
    const theirs: readonly LoggedFact[] = rolesOf(other).get(group) ?? [];
    const countUpTo = (at: number): number =>
      firstIndexWhere(0, theirs.length, (index) => (theirs[index]?.time.at ?? 0) > at);

    return own.some(({ fact, member, time: { at } }) => {
      if (countUpTo(at) === 0 || other.to <= at + CLOCK_ERROR_MS) return false;
      const first = Math.max(0, countUpTo(at - CLOCK_ERROR_MS) - 1);
      const near = theirs.slice(first, countUpTo(at + CLOCK_ERROR_MS));
      // Lines with the same member id never conflict: they are one member's, whatever its name.
      return near.every((it) => it.fact.role !== fact.role && (!member || it.member !== member));
    });
  });
}
