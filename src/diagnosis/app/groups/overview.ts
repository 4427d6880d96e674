/**
 * Sums up all Raft groups for the header and the timeline, instead of showing one group's leader.
 */
import { describeGroupsStatus } from "#diagnosis/core/answer/index.ts";
import { displayText, memoizeWeak } from "#viewer/core/base/index.ts";
import {
  type AllGroups,
  type GroupTally,
  type LogHistory,
  changesUpTo,
  assessAllGroups,
  tallyAfter,
} from "#diagnosis/core/logs/index.ts";
import { causesFirst } from "#workbench/core/stream/analysis/index.ts";
import type { GroupsOverview } from "#workbench/app/store/session-logs.ts";
import { instantIn, timeIn } from "../log-times.ts";
import { timelineGroupsOf } from "./timeline-groups.ts";

export function overviewOf(history: LogHistory, groups: AllGroups): GroupsOverview {
  return {
    timeline: timelineGroupsOf(history, groups),
    statusAt({ cluster, problems, formatInstant }, now) {
      const ongoing = causesFirst(problems);
      const tally = cachedGroupTally(groups, changesUpTo(groups, timeIn(history, now)));
      const health = assessAllGroups(groups, tally, cluster, ongoing);
      const time = (at: number): string => formatInstant(instantIn(history, at));
      const words = describeGroupsStatus(health, cluster, ongoing, time);
      const trouble = displayText(words.trouble, 300);
      return { ...words, trouble, state: health.state, lastSigns: [] };
    },
  };
}

const TALLIES_KEPT = 4;
const talliesOf = memoizeWeak((_groups: AllGroups) => new Map<number, GroupTally>());

/**
 * Returns the tally of all groups after `count` changes. The last few results are cached, because
 * the header and the stage ask many times between two changes.
 */
export function cachedGroupTally(groups: AllGroups, count: number): GroupTally {
  const kept = talliesOf(groups);
  const tally = kept.get(count) ?? tallyAfter(groups, count);
  kept.delete(count);
  kept.set(count, tally);
  for (const old of [...kept.keys()].slice(0, -TALLIES_KEPT)) kept.delete(old);
  return tally;
}
