/** Puts the facts of each file in the order in which they were written. */
import { isNewestFirst } from "../clock-watch.ts";
import type { LoggedFact, ReadLogs } from "../log-reader.ts";
import { groupSegments } from "../records/segments.ts";
import { stepOf } from "./ties.ts";

export function oldestFirst(
  facts: readonly LoggedFact[],
  { unordered, turned }: Pick<ReadLogs, "unordered" | "turned">,
): readonly LoggedFact[] {
  const asRead = groupSegments(facts, ({ file }) => file);
  const files = Array.from(asRead, ([file, read]) => {
    const own = turned.has(file) ? read.toSorted((a, b) => a.line - b.line) : read;
    const isTurned =
      turned.has(file) || isNewestFirst(own, ({ time }) => time.at) || isTurnedTie(own);
    const { forward = 0, backward = 0 } = isTurned ? stepsInTies(own) : {};

    // Sorted newest first, Elasticsearch still returns lines with the same time oldest first.
    const keepsTies = forward > backward;
    const lines = isTurned && !keepsTies ? own.toSorted((a, b) => b.line - a.line) : own;
    return keepsTies || unordered.has(file)
      ? lines.toSorted((a, b) => a.time.at - b.time.at)
      : lines;
  });

  let next = 0;
  const isAsBefore = (own: readonly LoggedFact[]): boolean => {
    if (own !== asRead.get(own[0]?.file ?? "")) return false;
    next += own.length;
    return own.at(-1) === facts[next - 1];
  };

  return files.every(isAsBefore) ? facts : ([] as LoggedFact[]).concat(...files);
}

/** Whether all facts have the same time, and the steps of an election appear in reverse. */
function isTurnedTie(facts: readonly LoggedFact[]): boolean {
  if (facts.some(({ time }) => time.at !== facts[0]?.time.at)) return false;
  const { forward, backward } = stepsInTies(facts);
  return backward > 1 && forward === 0;
}

/** Counts the pairs of lines with the same time that are in an election's order, and in reverse. */
function stepsInTies(facts: readonly LoggedFact[]): Record<"forward" | "backward", number> {
  const latest = new Map<string, LoggedFact>();
  let forward = 0;
  let backward = 0;
  for (const logged of facts) {
    const { fact, term, source, member, group, line, time } = logged;
    if (Number.isNaN(stepOf(fact, term))) continue;

    const key = `${source} ${member} ${group}`;
    const before = latest.get(key);
    latest.set(key, logged);
    if (before === undefined || before.line === line || before.time.at !== time.at) continue;

    const terms = (term ?? Number.NaN) - (before.term ?? Number.NaN);
    // A member may step down within a term, so a follower may come first or last.
    const hasFollower = [fact, before.fact].some((each) => each.role === "follower");
    const step = terms || (hasFollower ? 0 : stepOf(fact, term) - stepOf(before.fact, before.term));
    if (step > 0) forward += 1;
    if (step < 0) backward += 1;
  }

  return { forward, backward };
}
