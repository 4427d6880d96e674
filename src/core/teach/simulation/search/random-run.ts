/** A random run. Its actions are chosen as it goes, and recorded as data. */

import type { Fault, RaftRules } from "../../raft/index.ts";
import { act } from "../actions/perform.ts";
import { advance } from "../world/advance.ts";
import { RandomGenerator, randomStateFor } from "../world/random-generator.ts";
import { createWorld } from "../world/create.ts";
import { INVARIANTS, type Invariant } from "../../invariants/index.ts";
import { type TimedAction, timedAction } from "../run/run.ts";
import { milliseconds } from "../world/time.ts";
import { PropertyMonitor } from "./monitor.ts";
import { randomActions } from "./random-actions.ts";
import { randomSetup } from "./random-setup.ts";
import type { PlayedRun } from "./script.ts";

/** Purpose of the random state of these runs. */
const RANDOM_RUN_PURPOSE = 9_000;

export interface RandomRunOptions {
  /** The paper's by default. */
  readonly rules?: RaftRules;
  /** The rule that is switched off. */
  readonly fault?: Fault;
  readonly invariants?: readonly Invariant[];
}

export function randomRun(
  seed: number,
  maxSteps: number,
  { rules = "paper", fault, invariants = INVARIANTS }: RandomRunOptions = {},
): PlayedRun {
  const random = new RandomGenerator(randomStateFor(seed, RANDOM_RUN_PURPOSE));
  const setup = { ...randomSetup(seed, random, fault), rules };
  const generators = randomActions(random);
  const pause = milliseconds(random.oneOf([10, 40, 160]) ?? 40);
  const actions: TimedAction[] = [];
  let world = createWorld(setup);
  const monitor = new PropertyMonitor(world, invariants);
  const { onFact } = monitor;
  let quiet = 0;
  while (world.steps < maxSteps && monitor.violation === undefined && quiet < 1_000) {
    const until = world.now + 1 + random.below(2 * pause);
    const before = world.steps;
    world = advance(world, until, { onFact, maxSteps: maxSteps - world.steps }).world;
    quiet = world.steps === before ? quiet + 1 : 0;
    if (monitor.violation !== undefined) break;
    const action = random.oneOf(generators)?.(world, random);
    if (action === undefined) continue;
    actions.push(timedAction(world, action));
    world = act(world, action, onFact).world;
  }
  const run = { setup, actions, until: world.now };
  return { run, violation: monitor.violationAtEnd(run, world), steps: world.steps };
}
