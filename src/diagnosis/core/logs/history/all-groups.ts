/** Who leads each of a cluster's many Raft groups over time, and tallies of that at any instant. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { GroupNoun } from "#workbench/core/problems/index.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../read/times.ts";
import type { LastSign, Problem } from "#viewer/core/protocol/index.ts";
import { firstFrom, justAfter } from "./fact-index.ts";
import type { Handover } from "./handovers.ts";

/** A line in which a server reports that a group has no majority. */
export interface GroupComplaint extends LinePlace {
  readonly by: string;
  readonly at: number;
}

/** A group's state from `at` on. Servers are identified by name. */
export interface GroupChange {
  readonly at: number;
  readonly group: string;
  /** `none`: it is known that nobody leads. */
  readonly state: "led" | "none" | "unknown";
  readonly leader?: string;
  /** The group's previous leader, and when its leadership ended. */
  readonly former?: { readonly name: string; readonly until: number };
  /**
   * The line that names the leader. Absent if the previous leader merely became reachable again.
   */
  readonly place?: LinePlace;
  readonly complaint?: GroupComplaint;
}

export interface AllGroups {
  /** What the groups are called, such as streams or queues. The metadata group isn't counted. */
  readonly noun: GroupNoun;
  readonly count: number;
  /** True if the enclosing history describes the metadata group, rather than just the servers. */
  readonly hasMetadata: boolean;
  /** The changes of all groups, oldest first. A group is known from its first log line on. */
  readonly changes: readonly GroupChange[];
  /**
   * The time from which some group's leader may have been deposed without any server logging it.
   */
  readonly untriedFrom: number | undefined;
  /** For each group, its last handover, if no line shows a leader after it. */
  readonly handovers: ReadonlyMap<string, Handover>;
  /** For each group, the servers known to hold it. Empty if the servers never lack a majority. */
  readonly holders: ReadonlyMap<string, ReadonlySet<string>>;
  /** The problems of the servers and of all groups, in the order in which an answer lists them. */
  readonly problems: readonly Problem[];
  readonly lastSigns: readonly LastSign[];
}

/** The groups at one instant, sorted by state. Each is represented by its latest change. */
export interface GroupTally {
  readonly total: number;
  /** The groups that have a leader, keyed by the leader's name. */
  readonly led: ReadonlyMap<string, readonly GroupChange[]>;
  readonly none: readonly GroupChange[];
  readonly unknown: readonly GroupChange[];
}

/** Splits a list that is sorted by time into waves, at every pause longer than `NOTICE_MS`. */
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

/** The number of changes up to and including the time `at`. */
export function changesUpTo({ changes }: AllGroups, at: number): number {
  return firstFrom(changes, justAfter(at));
}

/** Tallies the groups' states after the first `count` changes. */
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

/**
 * A time just before the latest problem that began by `at`. Undefined if no group was known then.
 */
export function beforeProblem({ problems, changes }: AllGroups, at: number): number | undefined {
  const begun = problems.filter(({ from }) => from <= at);
  // Skip a lost majority that follows from an earlier failure, and use that failure instead.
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
