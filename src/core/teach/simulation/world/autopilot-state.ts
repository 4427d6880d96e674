/** The autopilot's state: its random state, the next failure, and the repairs that are due. */

import type { Action } from "../actions/action.ts";
import { RandomGenerator, type RandomState } from "./random-generator.ts";
import type { AutopilotSetup } from "../run/setup.ts";
import type { Microseconds } from "./time.ts";

export interface Autopilot {
  readonly setup: AutopilotSetup;
  readonly randomState: RandomState;
  /** When it injects or repairs the next failure. */
  readonly dueAt: Microseconds;
  readonly nextFailureAt: Microseconds;
  readonly failures: readonly InjectedFailure[];
}

/** A failure that the autopilot has caused. */
export interface InjectedFailure {
  readonly kind: string;
  readonly repairAt: Microseconds;
  readonly repair: readonly Action[];
}

export function newAutopilot(
  setup: AutopilotSetup,
  seed: RandomState,
  now: Microseconds = 0,
): Autopilot {
  const random = new RandomGenerator(seed);
  const nextFailureAt = now + randomPause(random, setup.every);
  return { setup, randomState: random.state, dueAt: nextFailureAt, nextFailureAt, failures: [] };
}

/** Between half the average and one and a half times the average. */
export function randomPause(random: RandomGenerator, average: Microseconds): Microseconds {
  return Math.floor(average / 2) + random.below(average) + 1;
}
