/** Chooses the writes whose results the page tells. A result stays until the next write. */
import type { DemoWrite } from "../../core/stream/protocol/index.ts";

export interface FollowedWrites {
  /** The server's last answer. */
  readonly writes?: readonly DemoWrite[];
  /** The writes that had ended before the newest began, or before this page was opened. */
  readonly outdated: readonly number[];
}

export const NO_WRITES: FollowedWrites = { outdated: [] };

export function followWrites(last: FollowedWrites, writes: readonly DemoWrite[]): FollowedWrites {
  const before = last.writes ?? writes;
  const hasNew = writes.some(({ id }) => !before.some((write) => write.id === id));
  if (last.writes !== undefined && !hasNew) return { ...last, writes };
  return { writes, outdated: before.filter(({ isPending }) => !isPending).map(({ id }) => id) };
}

/** Two sentences fit on a phone. During a split, each side's write gets one. */
export function writesToShow({ writes = [], outdated }: FollowedWrites): readonly DemoWrite[] {
  const current = writes.filter(({ id }) => !outdated.includes(id)).toSorted((a, b) => a.id - b.id);
  const unconfirmed = current.findLast(({ isCommitted }) => !isCommitted);
  const committed = current.findLast(({ isCommitted }) => isCommitted);
  return current.filter((write) => write === unconfirmed || write === committed);
}
