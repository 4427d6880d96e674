/** Chooses which of the demo's writes have their result shown. It stays until the next write. */
import type { DemoWrite } from "../../core/stream/protocol/index.ts";

export interface FollowedWrites {
  /** The writes that the server listed in its last response. */
  readonly writes?: readonly DemoWrite[];
  /**
   * The ids of writes that are no longer shown: they ended before the newest write began, or before
   * this page was opened.
   */
  readonly outdated: readonly number[];
}

export const NO_WRITES: FollowedWrites = { outdated: [] };

export function followWrites(last: FollowedWrites, writes: readonly DemoWrite[]): FollowedWrites {
  const before = last.writes ?? writes;
  const hasNew = writes.some(({ id }) => !before.some((write) => write.id === id));
  if (last.writes !== undefined && !hasNew) return { ...last, writes };
  return { writes, outdated: before.filter(({ isPending }) => !isPending).map(({ id }) => id) };
}

/**
 * The writes whose results are shown: the newest committed one and the newest other one. Two
 * sentences fit on a phone, and during a split each side's write gets one.
 */
export function writesToShow({ writes = [], outdated }: FollowedWrites): readonly DemoWrite[] {
  const current = writes.filter(({ id }) => !outdated.includes(id)).toSorted((a, b) => a.id - b.id);
  const unconfirmed = current.findLast(({ isCommitted }) => !isCommitted);
  const committed = current.findLast(({ isCommitted }) => isCommitted);
  return current.filter((write) => write === unconfirmed || write === committed);
}
