/** Replays a run to find a violation, and simplifies runs that have one. */

import { createWorld } from "../world/create.ts";
import { INVARIANTS, type Invariant, type Violation } from "../../invariants/index.ts";
import { type Run, replay } from "../run/run.ts";
import { PropertyMonitor } from "./monitor.ts";

/** The first violation in the run, if any. */
export function violationIn(
  run: Run,
  invariants: readonly Invariant[] = INVARIANTS,
): Violation | undefined {
  const monitor = new PropertyMonitor(createWorld(run.setup), invariants);
  const { world } = replay(run, { onFact: monitor.onFact });
  return monitor.violationAtEnd(run, world);
}

/** Removes all actions that the violation does not need, with at most `maxReplays` replays. */
export function simplifyRun(run: Run, violation: Violation, maxReplays: number): Run {
  const steps = simplifySteps({ run, violation }, maxReplays);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value.run;
}

interface Violating {
  readonly run: Run;
  readonly violation: Violation;
}

/**
 * The same in steps of one replay. Removes halves, quarters and finally single actions, until
 * `enough` or fewer are left. Only checks that property: another one may be violated earlier.
 */
export function* simplifySteps(
  { run, violation }: Violating,
  maxReplays: number,
  enough = 0,
): Generator<undefined, Violating> {
  const { invariant } = violation;
  const invariants = INVARIANTS.filter((known) => known === invariant);
  let best: Violating = { run: truncateRun(run, violation), violation };
  let replays = 0;
  let size = Math.ceil(best.run.actions.length / 2);
  for (; size >= 1 && best.run.actions.length > enough; size = Math.floor(size / 2)) {
    for (let from = 0; from < best.run.actions.length; replays++) {
      if (replays >= maxReplays) return best;
      const shorter = { ...best.run, actions: best.run.actions.toSpliced(from, size) };
      const same = violationIn(shorter, invariants);
      if (same?.invariant === invariant) {
        best = { run: truncateRun(shorter, same), violation: same };
      } else from += size;
      yield;
    }
  }
  return best;
}

/** Cuts the run off at the violation. */
export function truncateRun(run: Run, { at = run.until }: Violation): Run {
  return { ...run, actions: run.actions.filter((action) => action.at <= at), until: at };
}
