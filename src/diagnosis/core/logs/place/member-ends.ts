/** Finds when each member last wrote a line, including lines that aren't about Raft. */
import { groupBy } from "#viewer/core/base/index.ts";
import { isAfterJump } from "../read/clock-watch.ts";
import { type Clocks, clockOffsetAt } from "./clocks/clocks.ts";
import { writerOf } from "../read/fact-log.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import type { LogMember, TimedFact } from "./members/members.ts";

/**
 * When each member's log ends. Non-Raft lines count only where no other member shares the source.
 */
export function endsOf(
  facts: readonly TimedFact[],
  clocks: Clocks,
  logs: ReadLogs,
): ReadonlyMap<LogMember, number> {
  const writers = new Map<string, { fact: TimedFact; isSole: boolean }>();
  const lastFacts = new Map<LogMember, TimedFact>();

  facts.forEach((fact) => {
    const last = writers.get(writerOf(fact));
    lastFacts.set(fact.owner, fact);
    if (last === undefined) {
      writers.set(writerOf(fact), { fact, isSole: true });
    } else if (last.fact.owner === fact.owner) {
      last.fact = fact;
    } else {
      last.isSole = false;
    }
  });

  const found = new Map(Array.from(lastFacts, ([member, { at }]) => [member, at]));
  for (const [writer, { fact: last, isSole }] of writers) {
    const end = logs.ends.get(writer) ?? 0;
    const own = isSole ? [] : facts.filter((fact) => writerOf(fact) === writer);
    for (const [fact, at] of isSole
      ? [[last, latestAfter(last, end, logs)] as const]
      : joinedEnds(own, end, logs)) {
      found.set(fact.owner, Math.max(at - clockOffsetAt(fact, clocks), found.get(fact.owner) ?? 0));
    }
  }

  return found;
}

/** The latest time in a writer's log, even if time steps back after its last fact. */
function latestAfter(last: TimedFact, end: number, { stepsBack }: ReadLogs): number {
  const later = (stepsBack.get(last.file) ?? []).filter(
    (jump) => last.source === `${last.file}\n${jump.host ?? ""}` && !isAfterJump(last.line, jump),
  );
  // In the log of a whole machine, the line before the step may be another program's.
  return last.program === undefined ? Math.max(end, ...later.map(({ from }) => from)) : end;
}

/** Splits concatenated logs where time goes back, and returns each one's last fact and end time. */
function joinedEnds(
  facts: readonly TimedFact[],
  end: number,
  { timeJumps }: ReadLogs,
): readonly (readonly [TimedFact, number])[] {
  const { file = "", source } = facts[0] ?? {};
  const jumps = (timeJumps.get(file) ?? []).filter(
    ({ host = "" }) => source === `${file}\n${host}`,
  );
  const parts = groupBy(facts, ({ line }) => jumps.find((jump) => !isAfterJump(line, jump)));

  return [...parts].flatMap(([jump, own]) => {
    const last = own.at(-1) ?? own[0];
    return own.every(({ owner }) => owner === last.owner)
      ? [[last, jump?.from ?? end] as const]
      : [];
  });
}
