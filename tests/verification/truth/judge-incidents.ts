/** Holds the page's times without a leader beside the true past: their lengths and winners. */
import type { NodeId } from "#classroom/core/raft/index.ts";
import { type Statement, isLeaderless } from "./judge.ts";
import { idOf } from "./node-name.ts";
import type { LeaderlessClaim } from "./page.ts";
import type { Truth } from "./truth.ts";

interface Moment {
  readonly ms: number;
  readonly truth: Truth;
  /** The time of the last fault or repair. */
  readonly faultAtMs: number;
}

export interface Past {
  readonly moments: Moment[];
  readonly elections: { readonly ms: number; readonly winner: NodeId }[];
}

/** Each statement of an incident, and by how many milliseconds it is off. */
export function judgedIncident(
  { beginMs, endMs, hasSeenLoss, ledSinceMs, winner, wonAfterMs }: LeaderlessClaim,
  { moments, elections }: Past,
  viewer: NodeId | undefined,
): readonly (readonly [Statement, number])[] {
  const isLed = ({ truth }: Moment): boolean => !isLeaderless(truth, viewer);
  const tooLong = longestRun(moments, (at) => at.ms >= beginMs && at.ms < endMs && isLed(at));

  // While the cluster had a leader, seen or not, no time is missing.
  const seenAt =
    moments.findLast(({ ms, truth }) => ms <= beginMs && truth.leaders.length > 0)?.ms ?? 0;

  const ledAt = Math.max(
    ledSinceMs,
    seenAt,
    elections.findLast(({ ms }) => ms <= beginMs)?.ms ?? 0,
  );

  const tooShort = hasSeenLoss ? longestRun(moments, ({ ms }) => ms > ledAt && ms < beginMs) : 0;
  const length = ["no leader for T", Math.max(tooLong, tooShort)] as const;
  if (winner === undefined) return [length];

  // An election before the incident counts only as far as the observer may be late.
  const won = elections.findLast((one) => one.winner === idOf(winner) && one.ms <= endMs);
  return [length, ["won the election", Math.max(0, wonAfterMs - (won?.ms ?? -Infinity))]];
}

/** The longest time in which it holds, counted anew from each fault or repair. */
function longestRun(moments: readonly Moment[], holds: (moment: Moment) => boolean): number {
  let longest = 0;
  let since: number | undefined;
  for (const moment of moments) {
    since = holds(moment) ? Math.max(since ?? moment.ms, moment.faultAtMs) : undefined;
    longest = Math.max(longest, moment.ms - (since ?? moment.ms));
  }
  return longest;
}
