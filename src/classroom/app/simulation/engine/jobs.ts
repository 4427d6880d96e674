/** Runs a job, and reports its progress and result. */
import type { Fault } from "#classroom/core/raft/index.ts";
import {
  type Run,
  SHORT_SCRIPTS,
  createTrace,
  hunt,
  replay,
  simplifyRun,
  violationIn,
} from "#classroom/core/simulation/index.ts";
import type { JobEvent } from "#workbench/app/store/index.ts";
import type { HuntProgress, HuntResult, RunHash } from "../../simulation-view.ts";
import type { Job } from "../engine-protocol.ts";
import { instantOf } from "../simulation-time.ts";
import { narrate } from "./narrate.ts";
import { recordRun } from "./recorded-run.ts";

export function runJob(job: Job, onEvent: (event: JobEvent<unknown, unknown>) => void): void {
  const onProgress = (progress: unknown): void => onEvent({ type: "progress", progress });
  const done = (outcome: unknown): void => onEvent({ type: "done", outcome });
  if (job.type === "trace") {
    done(hashRun(job.run));
  } else if (job.type === "write") {
    done(recordRun(job.run, onProgress));
  } else {
    done(huntViolation(job.fault, onProgress));
  }
}

function hashRun(run: Run): RunHash {
  const trace = createTrace();
  const { steps } = replay(run, { onFact: trace.onFact });
  return { hash: trace.hash(), events: steps, until: instantOf(run.until) };
}

export const HUNT_LIMITS = {
  scripts: SHORT_SCRIPTS,
  seeds: 200,
  steps: 2_500,
  /** How many replays may be spent on removing unnecessary actions. */
  replays: 120,
};
/** Runs with this many actions or fewer are not simplified. */
const SHORT = 6;

/** Searches for a short run in which a switched-off rule leads to a violation. */
export function huntViolation(
  fault: Fault,
  onProgress: (progress: HuntProgress) => void,
  limits = HUNT_LIMITS,
): HuntResult | undefined {
  const report = (tried: number, isShortening = false): void =>
    onProgress({ tried, of: limits.seeds, isShortening });
  report(0);
  let found = hunt(fault, limits, "paper", report);
  if (found === undefined) return undefined;

  const { seed } = found;
  if (seed !== undefined) {
    found = simplifyRun(found, limits.replays, SHORT, () => report(seed, true));
  }

  // The page checks all properties while it plays, so it may find another violation first.
  const first = violationIn(found.run);
  const isSame = first?.invariant === found.violation.invariant;
  return { ...found, earlierViolation: isSame ? undefined : first, steps: stepsOf(found.run) };
}

/**
 * The most steps that a counterexample is divided into. The last step covers the rest of the run.
 */
const MAX_STEPS = 30;

function stepsOf(run: Run): HuntResult["steps"] {
  const told = new Set<number>();
  replay(run, {
    onFact(fact, world) {
      if (fact.at > 0 && fact.at < run.until && narrate(fact, world).length > 0) told.add(fact.at);
    },
  });
  return [...[...told].slice(0, MAX_STEPS - 1), run.until].map(instantOf);
}
