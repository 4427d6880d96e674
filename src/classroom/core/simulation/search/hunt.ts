/** Searches for a run in which a switched-off rule leads to a violation, and simplifies it. */
import { INVARIANTS, type Invariant, type SimulatedViolation } from "../../invariants/index.ts";
import type { Fault, RaftVariant } from "../../raft/index.ts";
import { type Run, replay, runUntil } from "../run/run.ts";
import { createWorld } from "../world/create.ts";
import { PropertyMonitor } from "./monitor.ts";
import { type FailureScript, playScript } from "./play-script.ts";
import { randomRun } from "./random-run.ts";
import { ELECTION_SCRIPTS, LOG_SCRIPTS } from "./scripts.ts";
import { MEMBERSHIP_SCRIPTS } from "./membership-scripts.ts";

export interface FoundViolation {
  /** The run, cut off at the violation. */
  readonly run: Run;
  readonly violation: SimulatedViolation;
  /** The seed of the random world; absent for a scripted run. */
  readonly seed?: number;
}

interface HuntOptions {
  readonly seeds: number;
  readonly steps: number;
  /** Further scripts to try first. */
  readonly scripts?: readonly FailureScript[];
}

const LED_SCRIPTS = [...LOG_SCRIPTS, ...MEMBERSHIP_SCRIPTS].map(ledByNode1);
export const SCRIPTS = [...ELECTION_SCRIPTS, ...LED_SCRIPTS];

function ledByNode1(script: FailureScript): FailureScript {
  return { ...script, actions: [[0, { type: "time-out-now", node: 1 }], ...script.actions] };
}

/**
 * Searches for a run in which the fault violates its property. It tries the scripts first, because
 * they are the easiest to follow, and then `seeds` random runs of `steps` events each.
 */
export function hunt(
  fault: Fault,
  { seeds, steps, scripts = [] }: HuntOptions,
  rules: RaftVariant = "paper",
  onTried?: (seed: number) => void,
): FoundViolation | undefined {
  const invariants = INVARIANTS.filter((invariant) => invariant === fault.violates);
  for (const script of [...scripts, ...SCRIPTS]) {
    if (!script.faults.includes(fault.id)) continue;
    const { run, violation } = playScript(script, rules, fault, invariants);
    if (violation?.invariant === fault.violates) return endingAt(violation, run);
  }

  for (let seed = 1; seed <= seeds; seed++) {
    const { run, violation } = randomRun(seed, steps, { rules, fault, invariants });
    onTried?.(seed);
    if (violation?.invariant === fault.violates) return { ...endingAt(violation, run), seed };
  }

  return undefined;
}

/** The first violation in the run, if any. */
export function violationIn(
  run: Run,
  invariants: readonly Invariant[] = INVARIANTS,
): SimulatedViolation | undefined {
  const monitor = new PropertyMonitor(createWorld(run.setup), invariants);
  const { world } = replay(run, { onFact: monitor.onFact });
  return monitor.violationAtEnd(run, world);
}

/**
 * Removes the actions that the violation does not need: halves, quarters and finally single ones,
 * until `enough` or fewer are left. Only checks that property: another may be violated earlier.
 */
export function simplifyRun(
  { run, violation }: FoundViolation,
  maxReplays: number,
  enough = 0,
  onReplay?: () => void,
): FoundViolation {
  const { invariant } = violation;
  const invariants = INVARIANTS.filter((known) => known === invariant);
  let best = endingAt(violation, run);
  let replays = 0;
  let size = Math.ceil(best.run.actions.length / 2);
  for (; size >= 1 && best.run.actions.length > enough; size = Math.floor(size / 2)) {
    for (let from = 0; from < best.run.actions.length; replays++) {
      if (replays >= maxReplays) return best;
      const shorter = { ...best.run, actions: best.run.actions.toSpliced(from, size) };
      const same = violationIn(shorter, invariants);
      if (same?.invariant === invariant) {
        best = endingAt(same, shorter);
      } else {
        from += size;
      }
      onReplay?.();
    }
  }

  return best;
}

function endingAt(violation: SimulatedViolation, run: Run): FoundViolation {
  return { run: runUntil(run, violation.at ?? run.until), violation };
}
