/** Sorts the facts of all members, even when timestamps have only whole seconds. */
import type { TimedFact } from "../log-history.ts";

/** Each log's facts keep their order. Facts with equal timestamps are sorted by term. */
export function inOrder(facts: readonly TimedFact[]): readonly TimedFact[] {
  const latest = new Map<TimedFact["owner"], { readonly at: number; readonly stage: number }>();
  return facts
    .map((timed) => {
      const { owner, at } = timed;
      const before = latest.get(owner);
      const stage = Math.max(before?.at === at ? before.stage : 0, stageOf(timed));
      const staged = { timed, at, stage };
      latest.set(owner, staged);
      return staged;
    })
    .toSorted((a, b) => a.at - b.at || a.stage - b.stage)
    .map(({ timed }) => timed);
}

/** Within a term: a candidate asks, the others vote, it wins, and they learn of that. */
function stageOf({ fact }: TimedFact): number {
  const term = 4 * (("term" in fact ? fact.term : undefined) ?? 0);
  if (fact.type === "follows") return term + (fact.leader === undefined ? 0 : 3);
  if (fact.type === "role") return term + (fact.role === "leader" ? 2 : 0);
  return term + (fact.type === "was-requested" || fact.type === "voted" ? 1 : 0);
}
