/** The lines about Raft of all logs in one list, by their corrected times. */
import type { Instant } from "../../../core/base/index.ts";
import type { LinePlace, LogHistory } from "../../../core/logs/index.ts";
import { instantIn } from "../opened/index.ts";

/** A line with its corrected time, and the name of the member that wrote it. */
export interface TimedLine extends LinePlace {
  readonly at: Instant;
  readonly member: string;
}

const lists = new WeakMap<LogHistory, readonly TimedLine[]>();

export function raftLinesOf(history: LogHistory): readonly TimedLine[] {
  const known = lists.get(history);
  if (known !== undefined) return known;
  // A line may say several things.
  const lines = new Map<string, TimedLine>();
  for (const { file, line, at, owner } of history.facts) {
    const key = `${line} ${file}`;
    if (lines.has(key)) continue;
    lines.set(key, { file, line, at: instantIn(history, at), member: owner.name });
  }
  const list = [...lines.values()];
  lists.set(history, list);
  return list;
}
