/** Searches for a run in which a switched-off rule leads to a violation, and simplifies it. */
import { INVARIANTS, type Invariant, type Violation } from "../../invariants/index.ts";
import type { Fault, RaftRules } from "../../raft/index.ts";
import { type Run, replay } from "../run/run.ts";
import { createWorld } from "../world/create.ts";
import { PropertyMonitor } from "./monitor.ts";
import { randomRun } from "./random-run.ts";
import { type FailureScript, playScript } from "./script.ts";
import { ELECTION_SCRIPTS } from "./scripts-of-elections.ts";
import { LOG_SCRIPTS } from "./scripts-of-logs.ts";
import { MEMBERSHIP_SCRIPTS } from "./scripts-of-members.ts";

export interface FoundViolation {
  /** Ends where the property is violated. */
  readonly run: Run;
  readonly violation: Violation;
  readonly how: "script" | "chance";
  /** The seed of the random world. */
  readonly seed?: number;
}

const SCRIPTS = [...ELECTION_SCRIPTS, ...LOG_SCRIPTS, ...MEMBERSHIP_SCRIPTS];

export function scriptsFor(rules: RaftRules): readonly FailureScript[] {
  return SCRIPTS.filter((script) => script.rules === undefined || script.rules === rules);
}

/**
 * Tries the scripted runs first, then random worlds with these seeds and this many events each.
 * Undefined when none violates the property.
 */
export function hunt(
  fault: Fault,
  { seeds, steps }: { readonly seeds: number; readonly steps: number },
  rules: RaftRules = "paper",
): FoundViolation | undefined {
  const invariants = INVARIANTS.filter((invariant) => invariant === fault.violates);
  for (const script of scriptsFor(rules)) {
    if (!script.faults.includes(fault.id)) continue;
    const { run, violation } = playScript(script, rules, fault, invariants);
    if (violation?.invariant === fault.violates) {
      return { run: truncateRun(run, violation), violation, how: "script" };
    }
  }
  for (let seed = 1; seed <= seeds; seed++) {
    const found = huntBySeed(fault, seed, steps, rules);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Tries a single random world, so that a page can search step by step. */
export function huntBySeed(
  fault: Fault,
  seed: number,
  steps: number,
  rules: RaftRules = "paper",
): FoundViolation | undefined {
  const invariants = INVARIANTS.filter((invariant) => invariant === fault.violates);
  const { run, violation } = randomRun(seed, steps, { rules, fault, invariants });
  if (violation?.invariant !== fault.violates) return undefined;
  return { run: truncateRun(run, violation), violation, how: "chance", seed };
}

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
function truncateRun(run: Run, { at = run.until }: Violation): Run {
  return { ...run, actions: run.actions.filter((action) => action.at <= at), until: at };
}
