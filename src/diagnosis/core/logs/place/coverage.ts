/** What time each member's log covers, and so what its silence is worth. */
import { firstIndexWhere, groupBy } from "../../../../core/base/index.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { NOTICE_MS } from "../read/times.ts";
import type { Clocks } from "./clocks/clocks.ts";
import type { LogMember, TimedFact } from "./members/members.ts";

/** The lines of one process. */
export interface CoveredRange {
  readonly from: number;
  readonly to: number;
  readonly beginsWithStart: boolean;
}

/** What one member's log covers. */
export interface Coverage {
  /** In the order of time. */
  readonly timeRanges: readonly CoveredRange[];
  /** Only warnings were kept, the order of its lines is a guess, or newer ones can't be fetched. */
  readonly lacks?: "filtered" | "order" | "unfetched" | undefined;
}

/**
 * Rule 1: whether it means something that a member did not log a line between two times. It does
 * only if one unfiltered stretch of its own log covers them.
 */
export function silenceTells(coverage: Coverage | undefined, from: number, to: number): boolean {
  if (coverage?.lacks === "filtered" || coverage?.lacks === "order") return false;
  return from <= to && to <= (timeRangeAt(coverage, from)?.to ?? -Infinity);
}

/** The last one that had begun by then. */
export function timeRangeAt(coverage: Coverage | undefined, at: number): CoveredRange | undefined {
  const all = coverage?.timeRanges ?? [];
  return all[firstIndexWhere(0, all.length, (index) => (all[index]?.from ?? 0) > at) - 1];
}

type Written = Pick<TimedFact, "fact" | "owner" | "at">;

/** By members' names. `tidied` has one fact for each start; `ends`, each one's last line. */
export function coverageOf(
  { facts, clocks }: { readonly facts: readonly Written[]; readonly clocks: Clocks },
  tidied: readonly Written[],
  ends: ReadonlyMap<LogMember, number>,
  { begins }: Pick<ReadLogs, "begins">,
  lackOf: (member: LogMember) => Coverage["lacks"],
): ReadonlyMap<string, Coverage> {
  const uses = groupBy(
    [...ends.keys()].flatMap(({ files }) => files),
    (file) => file,
  );
  const beginOf = (member: LogMember): number =>
    // The first line of a file that members share says nothing of each.
    member.files.every((file) => uses.get(file)?.length === 1)
      ? Math.min(...member.files.map((file) => begins.get(file) ?? Infinity)) -
        (clocks.get(member)?.offsetMs ?? 0)
      : Infinity;
  const byOwner = groupBy(tidied, ({ owner }) => owner);
  return new Map(
    Array.from(ends, ([member, end]) => {
      const timeRanges: CoveredRange[] = [];
      let from = Math.min(facts.find(({ owner }) => owner === member)?.at ?? end, beginOf(member));
      let to = from;
      let beginsWithStart = false;
      for (const { fact, at } of byOwner.get(member) ?? []) {
        // A process logs a few lines before the one that announces its start.
        if (fact.type === "started" && (beginsWithStart || at - from > NOTICE_MS / 2)) {
          timeRanges.push({ from, to, beginsWithStart });
          from = at;
        }
        beginsWithStart ||= fact.type === "started";
        to = at;
      }
      timeRanges.push({ from, to: end, beginsWithStart });
      return [member.name, { timeRanges, lacks: lackOf(member) }];
    }),
  );
}
