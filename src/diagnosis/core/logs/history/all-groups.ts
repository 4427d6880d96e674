/** Who leads each of a cluster's many Raft groups over time, and how that is counted. */
import { groupBy } from "../../../../core/base/index.ts";
import type { GroupNoun } from "../../../../core/problems/index.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../read/times.ts";
import type { LastSign, Problem } from "../../../../core/stream/protocol/index.ts";
import { firstFrom, justAfter } from "./fact-index.ts";

/** A server's word that a group has no majority. */
export interface GroupComplaint extends LinePlace {
  readonly by: string;
  readonly at: number;
}

/** A group's state from `at` on. Servers go by their names. */
export interface GroupChange {
  readonly at: number;
  readonly group: string;
  /** `none`: it is known that nobody leads. */
  readonly state: "led" | "none" | "unknown";
  readonly leader?: string;
  /** Who led it last before this change, and until when. */
  readonly former?: { readonly name: string; readonly until: number };
  /** The line that names the leader. Absent if it is the old one, back in reach. */
  readonly place?: LinePlace;
  readonly complaint?: GroupComplaint;
}

export interface AllGroups {
  /** What they are called: streams, queues, regions. The metadata group is not one of them. */
  readonly noun: GroupNoun;
  readonly count: number;
  /** The history that this belongs to is that of the metadata group, and not only of servers. */
  readonly hasMetadata: boolean;
  /** Sorted by time. A group counts from its first line on. */
  readonly changes: readonly GroupChange[];
  /** From this time on, a group has a leader that may already have been deposed without a word. */
  readonly untriedFrom: number | undefined;
  /** For each group, the servers known to hold it. Empty if the servers never lack a majority. */
  readonly holders: ReadonlyMap<string, ReadonlySet<string>>;
  /** The problems of the servers, the metadata group and these groups, in an answer's order. */
  readonly problems: readonly Problem[];
  readonly lastSigns: readonly LastSign[];
}

/** Each group's last change by some time. */
export interface GroupTally {
  readonly total: number;
  /** By the name of the leader. */
  readonly led: ReadonlyMap<string, readonly GroupChange[]>;
  readonly none: readonly GroupChange[];
  readonly unknown: readonly GroupChange[];
}

/** Splits what is sorted by time wherever nothing happens for longer than an election takes. */
export function wavesIn<Each extends { readonly at: number }>(
  all: readonly Each[],
): readonly (readonly Each[])[] {
  const waves: Each[][] = [];
  for (const [index, each] of all.entries()) {
    if (each.at - (all[index - 1]?.at ?? -Infinity) > NOTICE_MS) waves.push([]);
    waves.at(-1)?.push(each);
  }
  return waves;
}

/** How many changes there have been by that time. */
export function changesUpTo({ changes }: AllGroups, at: number): number {
  return firstFrom(changes, justAfter(at));
}

/** The groups after so many changes. */
export function tallyAfter({ changes }: AllGroups, count: number): GroupTally {
  const latest = new Map<string, GroupChange>();
  for (const change of changes.slice(0, count)) latest.set(change.group, change);
  const byState = groupBy(latest.values(), ({ state }) => state);
  const { led = [], none = [], unknown = [] } = Object.fromEntries(byState);
  return { total: latest.size, led: groupBy(led, ({ leader = "" }) => leader), none, unknown };
}

export function tallyAt(groups: AllGroups, at: number): GroupTally {
  return tallyAfter(groups, changesUpTo(groups, at));
}

/** Just before the latest problem that had begun by `at`; undefined if no group was known then. */
export function beforeProblem({ problems, changes }: AllGroups, at: number): number | undefined {
  const begun = problems.filter(({ from }) => from <= at);
  // A majority is lost some time after the failure that costs it.
  const isEffect = ({ kind, from }: Problem): boolean =>
    kind === "no-majority" &&
    begun.some(
      (cause) =>
        (cause.effect === "no-vote" || (cause.kind !== kind && from - cause.from < NOTICE_MS)) &&
        cause.from <= from &&
        from < (cause.until ?? Infinity),
    );
  const latest = begun.toSorted((a, b) => a.from - b.from).findLast((each) => !isEffect(each));
  const before = (latest?.from ?? -Infinity) - CLOCK_ERROR_MS;
  return before >= (changes[0]?.at ?? Infinity) ? before : undefined;
}
