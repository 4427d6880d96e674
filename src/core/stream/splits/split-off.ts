/** Tells whether a split explains what happened to a member at an earlier instant. */
import { type Instant, instant, memoizeWeak } from "../../base/index.ts";
import { type Cluster, isLearner, majorityOf } from "../cluster/index.ts";
import type { EventLog } from "../event-log/index.ts";
import { FRESH_MS } from "./observed-groups.ts";
import { canSplit, groupsApart } from "./split.ts";

const STEP_MS = 1_000;

/** Caches how far each search got: the next instant to check, or true once it found the split. */
const searchCache = memoizeWeak<EventLog, Map<string, number | true>>(() => new Map());

/**
 * Whether the member was on a side without a majority at `at`. Later messages are searched too,
 * because the evidence takes time to appear.
 */
export function wasSplitOff(
  eventLog: EventLog,
  cluster: Cluster,
  uuid: string,
  at: Instant,
): boolean {
  if (!canSplit(cluster)) return false;
  const known = searchCache(eventLog);
  const key = `${eventLog.cuts} ${at} ${uuid}`;
  // Treat all members as running: one that is down now may have been up at that time.
  const members = [...cluster.nodes.values()].flatMap((node) =>
    node.isDescribed ? { ...node, isInactive: false } : [],
  );
  const showsAt = (laterAt: number): boolean =>
    groupsApart(eventLog, members, at, instant(laterAt)).some((group) => {
      const side = group.flatMap((index) => members[index] ?? []);
      const voters = side.filter((node) => !isLearner(node)).length;
      return side.some((node) => node.uuid === uuid) && voters < majorityOf(cluster.counts);
    });
  let next = known.get(key) ?? at;
  while (next !== true && next <= at + FRESH_MS && next < eventLog.lastAt)
    next = showsAt(next) || next + STEP_MS;
  if (next !== true && next <= at + FRESH_MS && showsAt(eventLog.lastAt)) next = true;
  known.set(key, next);
  return next === true;
}
