/**
 * Searches for a run in which a switched-off rule leads to a violation, in small steps that report
 * progress.
 */
import type { Fault } from "../../../../core/teach/raft/index.ts";
import {
  type FoundViolation,
  hunt,
  huntBySeed,
  simplifySteps,
  violationIn,
} from "../../../../core/teach/simulation/index.ts";
import type { HuntProgress, HuntResult } from "../../simulation-view.ts";
import type { Violation } from "../../../../core/teach/invariants/index.ts";

type HuntProcess = Generator<HuntProgress, HuntResult | undefined>;
type SearchProcess = Generator<HuntProgress, FoundViolation | undefined>;

export const HUNT_LIMITS = {
  worlds: 200,
  steps: 2_500,
  /** How many replays may be spent on removing unnecessary actions. */
  replays: 120,
};
/** Runs with this many actions or fewer are not simplified. */
const SHORT = 6;

export function* huntViolation(fault: Fault, limits = HUNT_LIMITS): HuntProcess {
  const found = yield* findRun(fault, limits);
  return found === undefined ? undefined : { ...found, earlierViolation: earlierViolation(found) };
}

function* findRun(fault: Fault, limits: typeof HUNT_LIMITS): SearchProcess {
  const { worlds, steps } = limits;
  const progress = (tried: number): HuntProgress => ({ tried, of: worlds, isShortening: false });
  yield progress(0);
  // Scripted runs come first, because they are the easiest to follow.
  let found = hunt(fault, { seeds: 0, steps });
  for (let seed = 1; seed <= worlds && found === undefined; seed += 1) {
    found = huntBySeed(fault, seed, steps);
    yield progress(seed);
  }
  if (found === undefined || found.how === "script") return found;
  const simplifying = simplifySteps(found, limits.replays, SHORT);
  let step = simplifying.next();
  for (; step.done !== true; step = simplifying.next()) {
    yield { ...progress(found.seed ?? 0), isShortening: true };
  }
  return { ...found, ...step.value };
}

/** The page checks all properties while it plays, so it may find another violation first. */
function earlierViolation({ run, violation }: FoundViolation): Violation | undefined {
  const first = violationIn(run);
  return first?.invariant === violation.invariant ? undefined : first;
}
