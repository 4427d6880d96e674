/** Converts the facts of all members to one clock, and sorts them by time. */
import type { MemberFact, LogMembers, TimedFact } from "../members/members.ts";
import { PerMember } from "../members/per-member.ts";
import { perClock } from "./clock-runs.ts";
import { JUMP_MS } from "../../read/times.ts";

/** Up to this many sorted runs are merged directly, which is several times faster than sorting. */
const RUNS_LIMIT = 12;

/**
 * Changes the facts' times in place. `offsetOf`: how far each fact's clock was ahead. Lines from
 * one clock keep their order if their timestamps are only slightly out of order. Equal timestamps,
 * which are common with whole seconds, are sorted by term.
 */
export function timed(
  { facts }: LogMembers,
  offsetOf: (fact: TimedFact, index: number) => number,
): readonly TimedFact[] {
  const clockOf = perClock(() => ({ at: -Infinity }));
  const latest = new PerMember(() => ({ at: -Infinity, stage: 0 }));
  const all = facts as readonly (MemberFact & { at: number })[];
  const before = { at: Infinity, stage: 0 };
  const starts: number[] = [];

  const stages = all.map((fact, index) => {
    const raw = fact.time.at - offsetOf(fact, index);
    const clock = clockOf(fact);
    const own = latest.of(fact.owner);
    const at = clock.at - raw > JUMP_MS ? raw : Math.max(raw, clock.at);
    const stage = own.at === at ? Math.max(own.stage, stageOf(fact)) : stageOf(fact);
    if ((at - before.at || stage - before.stage) < 0) starts.push(index);
    before.at = at;
    own.at = at;
    clock.at = at;
    fact.at = at;
    before.stage = stage;
    own.stage = stage;

    return stage;
  });

  return inOrder(all, stages, starts);
}

/**
 * Sorts facts by time and stage. `starts` has the index at which each already sorted run begins.
 */
function inOrder(
  facts: readonly TimedFact[],
  stages: readonly number[],
  starts: readonly number[],
): readonly TimedFact[] {
  const timeAt = (index: number): number => (facts[index] as TimedFact).at;
  const stageAt = (index: number): number => stages[index] as number;
  if (starts.length > RUNS_LIMIT) {
    const indexes = stages.map((_, index) => index);
    indexes.sort((a, b) => timeAt(a) - timeAt(b) || stageAt(a) - stageAt(b));
    return indexes.map((index) => facts[index] as TimedFact);
  }

  const runs = starts.map((next, run) => ({
    next,
    end: starts[run + 1] ?? facts.length,
    at: timeAt(next),
  }));

  return facts.map(() => {
    const first = runs.reduce((best, run) =>
      (run.at - best.at || stageAt(run.next) - stageAt(best.next)) < 0 ? run : best,
    );
    first.next += 1;

    if (first.next < first.end) {
      first.at = timeAt(first.next);
    } else {
      runs.splice(runs.indexOf(first), 1);
    }

    return facts[first.next - 1] as TimedFact;
  });
}

/** A sort key for facts with equal times: by term, then request, vote, win, and news of the win. */
function stageOf({ fact, term: own = 0 }: TimedFact): number {
  const term = 4 * own;
  if (fact.type === "follows") return term + (fact.leader === undefined ? 0 : 3);
  if (fact.type === "role") return term + (fact.role === "leader" ? 2 : 0);
  return term + (fact.type === "was-requested" || fact.type === "voted" ? 1 : 0);
}
