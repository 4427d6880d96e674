/** A run as data: the setup and the actions, which are enough to repeat it exactly. */

import type { Action } from "../inputs/action.ts";
import { worldAfter } from "../actions/perform.ts";
import { type AdvanceOptions, type AdvanceResult, advance, nextEventAt } from "./advance.ts";
import { createWorld } from "../world/create.ts";
import type { Caption, Cover } from "./captions.ts";
import type { SimulationSetup } from "../inputs/setup.ts";
import { type Microseconds, NEVER } from "../inputs/time.ts";
import type { World } from "../world/world.ts";

export interface Run {
  readonly setup: SimulationSetup;
  /** In the order in which they were performed. */
  readonly actions: readonly TimedAction[];
  readonly until: Microseconds;
  /** Sorted by time, at most one for each instant. Captions don't affect the simulation. */
  readonly captions?: readonly Caption[];
  readonly cover?: Cover | undefined;
}

export interface TimedAction {
  readonly at: Microseconds;
  /**
   * How many events came before the action. Given only if more events follow at the same instant.
   */
  readonly step?: number;
  readonly action: Action;
}

/** The same run, if it had ended at that time. */
export function runUntil(run: Run, until: Microseconds): Run {
  return { ...run, actions: run.actions.filter(({ at }) => at <= until), until };
}

/** Records an action so that a replay performs it at exactly this point. */
export function timedAction(world: World, action: Action): TimedAction {
  const at = world.now;
  // Between two events of the same instant, the time alone does not determine the position.
  return nextEventAt(world) <= at ? { at, step: world.steps, action } : { at, action };
}

/** Replays the run to its end, or until `maxSteps` events have happened. */
export function replay(run: Run, options: AdvanceOptions = {}): AdvanceResult {
  const { onFact, maxSteps = NEVER } = options;
  let world = createWorld(run.setup);
  for (const { at, step, action } of run.actions) {
    if (at > run.until) break;
    const stepsLeft = Math.min(maxSteps, step ?? NEVER) - world.steps;
    world = advance(world, at, { onFact, maxSteps: stepsLeft }).world;
    if (world.steps >= maxSteps) break;
    world = worldAfter(world, action, onFact).world;
  }

  world = advance(world, run.until, { onFact, maxSteps: maxSteps - world.steps }).world;
  return { world, steps: world.steps };
}
