/** Drops duplicate lines, as left by a repeated `kubectl logs >> file`. They are no clock jump. */
import { groupBy } from "../../base/index.ts";
import type { LoggedFact, ReadLogs } from "../log-reader.ts";
import { JUMP_MS, isNewestFirst } from "./clock-watch.ts";

/** A log that goes back more often than this mixes many clocks. */
const STEPS_LIMIT = 20;

export function withoutRepeatedLines(logs: ReadLogs): ReadLogs {
  const sources = groupBy(logs.facts, ({ source }) => source);
  const repeated = new Set([...sources.values()].flatMap(repeatedIn));
  if (repeated.size === 0) return logs;
  const timeJumps = new Map(logs.timeJumps);
  for (const { file } of repeated) timeJumps.delete(file);
  return { ...logs, timeJumps, facts: logs.facts.filter((fact) => !repeated.has(fact)) };
}

/** The facts after a step back in time, for as long as they repeat earlier ones. */
function repeatedIn(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  if (isNewestFirst(facts.map(({ time }) => time.at))) return [];
  const keyOf = (each: LoggedFact | undefined): string =>
    JSON.stringify([each?.time.at, each?.member, each?.group, each?.fact]);
  let steps = 0;
  return facts.flatMap(({ time }, index) => {
    if ((facts[index - 1]?.time.at ?? 0) - time.at <= JUMP_MS) return [];
    steps += 1;
    if (steps > STEPS_LIMIT) return [];
    let begin = index;
    while ((facts[begin - 1]?.time.at ?? -Infinity) > time.at - JUMP_MS) begin -= 1;
    const earlier = new Set(facts.slice(begin, index).map(keyOf));
    let end = index;
    while (earlier.has(keyOf(facts[end]))) end += 1;
    return facts.slice(index, end);
  });
}
