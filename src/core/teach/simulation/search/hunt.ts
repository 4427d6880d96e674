/** Searches for a run in which a switched-off rule leads to a violation of its property. */

import type { Fault, RaftRules } from "../../raft/index.ts";
import { INVARIANTS, type Violation } from "../../invariants/index.ts";
import type { Run } from "../run/run.ts";
import { type FailureScript, playScript } from "./script.ts";
import { ELECTION_SCRIPTS } from "./scripts-of-elections.ts";
import { LOG_SCRIPTS } from "./scripts-of-logs.ts";
import { MEMBERSHIP_SCRIPTS } from "./scripts-of-members.ts";
import { truncateRun } from "./violation-in-run.ts";
import { randomRun } from "./random-run.ts";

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
