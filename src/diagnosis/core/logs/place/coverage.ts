/** Works out which periods each member's log covers, and so whether its silence means anything. */
import { firstIndexWhere, groupBy } from "#viewer/core/base/index.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { NOTICE_MS } from "../read/times.ts";
import type { Clocks } from "./clocks/clocks.ts";
import type { LogMember, TimedFact } from "./members/members.ts";

/** The period that one process's lines cover. */
export interface CoveredRange {
  readonly from: number;
  readonly to: number;
  readonly beginsWithStart: boolean;
}

/** What one member's log covers. */
export interface Coverage {
  /** One range for each process, oldest first. */
  readonly timeRanges: readonly CoveredRange[];
  /**
   * Why the log is unreliable: it has only warnings, its order is a guess, or it can't be fetched.
   */
  readonly lacks?: "filtered" | "order" | "unfetched" | undefined;
}

/**
 * Whether the absence of a line between two times is evidence (rule 1). It is only if one
 * unfiltered range of the member's own log covers both times.
 */
export function silenceTells(coverage: Coverage | undefined, from: number, to: number): boolean {
  if (coverage?.lacks === "filtered" || coverage?.lacks === "order") return false;
  return from <= to && to <= (timeRangeAt(coverage, from)?.to ?? -Infinity);
}

/** The last covered range that begins at or before `at`. */
export function timeRangeAt(coverage: Coverage | undefined, at: number): CoveredRange | undefined {
  const all = coverage?.timeRanges ?? [];
  return all[firstIndexWhere(0, all.length, (index) => (all[index]?.from ?? 0) > at) - 1];
}

type Written = Pick<TimedFact, "fact" | "owner" | "at">;

/**
 * Each member's coverage, keyed by name. `tidied` must have exactly one fact for each start, and
 * `ends` has the time of each member's last line.
 */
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
    // Use a file's first line only if no other member shares the file.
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
