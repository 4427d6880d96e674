/** Fits long logs into few columns: adjacent entries that look alike in every log share one. */
import {
  type LogColumn,
  endsAround,
  joinColumns,
} from "#workbench/core/stream/replicated-log/index.ts";
import type { KnownNodeState } from "./test-run.ts";

/** Logs up to this length have a column for each entry. */
const SHORT_LOG = 6;

/** Divides the logs into at least `fewest` columns. Each `marked` index gets one of its own. */
export function logColumns(
  nodes: readonly Pick<KnownNodeState, "log" | "commitIndex" | "applied">[],
  marked: readonly number[],
  fewest: number,
): readonly LogColumn[] {
  const ends = new Set(endsAround(marked));
  for (const { log, commitIndex = 0, applied = 0 } of nodes) {
    for (const { first, last } of log.runs) {
      if (first <= log.length) ends.add(first - 1).add(Math.min(last, log.length));
    }
    ends.add(log.length).add(commitIndex).add(applied);
  }

  // If the longest log's end is unknown, add a column in which to show that.
  const longest = Math.max(0, ...ends);
  if (nodes.some(({ log }) => log.isOpen && log.length === longest)) ends.add(longest + 1);
  const newest = Math.max(fewest, ...ends);
  if (newest <= SHORT_LOG) for (let index = 1; index <= newest; index += 1) ends.add(index);

  for (let index = newest; index > newest - fewest && ends.size <= fewest; index -= 1) {
    ends.add(index);
  }

  return joinColumns(ends);
}
