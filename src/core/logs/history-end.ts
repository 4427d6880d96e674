/** When the logs of a history end, and whether one ends early. */
import type { LogHistory } from "./log-history.ts";

/** Logs that were collected together do not end together. */
const TOLERANCE = { ms: 1_000, part: 0.01 };

/** Whether `at` is so far before `other` that a log is incomplete. `span`: the history's length. */
export function isEarlier(at: number, other: number, span: number): boolean {
  return at < other - Math.max(TOLERANCE.ms, TOLERANCE.part * span);
}

/** The last log's end: its last line about Raft may be much older. */
export function historyEnd({ facts, ends }: Pick<LogHistory, "facts" | "ends">): number {
  return Math.max(facts.at(-1)?.at ?? 0, ...[...ends.values()].filter(Number.isFinite));
}
