/** A random run. Its actions are chosen as it goes, and recorded as data. */
import { INVARIANTS, type Invariant } from "../../invariants/index.ts";
import type { Fault, RaftRules } from "../../raft/index.ts";
import { act } from "../actions/perform.ts";
import { type ClusterPace, type Setup, setupOf } from "../run/setup.ts";
import { type TimedAction, timedAction } from "../run/run.ts";
import { advance } from "../world/advance.ts";
import { createWorld } from "../world/create.ts";
import { RandomGenerator, randomStateFor } from "../world/random-generator.ts";
import { milliseconds } from "../world/time.ts";
import { PropertyMonitor } from "./monitor.ts";
import { randomActions } from "./random-actions.ts";
import type { PlayedRun } from "./script.ts";

/** Purpose of the random state of these runs. */
const RANDOM_RUN_PURPOSE = 9_000;

interface RandomRunOptions {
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

/**
 * Random setups with an unreliable network, made to find violations rather than to watch. Real Raft
 * when there is no fault.
 */
function randomSetup(seed: number, random: RandomGenerator, fault?: Fault): Setup {
  const { requires = {} } = fault ?? {};
  const mostlyNone = (most: number): number => (random.happens(500) ? 0 : random.below(most));
  const checkQuorum = requires.checkQuorum ?? random.happens(200);
  return setupOf({
    seed,
    voters: random.oneOf([3, 3, 3, 4, 5, 5]) ?? 3,
    learners: random.happens(200) ? 1 : 0,
    pace: randomPace(random),
    loss: mostlyNone(200),
    duplication: mostlyNone(200),
    reordering: mostlyNone(500),
    preVote: requires.preVote ?? random.happens(200),
    checkQuorum,
    // With clocks and networks this bad, lease reads can be stale even in real Raft.
    readOnly: requires.readOnly ?? "safe",
    broken: fault === undefined ? [] : [fault.id],
    snapshotEvery: random.happens(500) ? 0 : random.between(3, 20),
    clients: {
      count: random.between(1, 3),
      pause: milliseconds(random.oneOf([10, 40, 160]) ?? 40),
      timeout: milliseconds(150),
      attempts: 3,
      keys: 2,
      reads: 400,
    },
  });
}

/** Messages are often slower than timeouts, so that elections overlap. */
function randomPace(random: RandomGenerator): ClusterPace {
  return {
    tick: milliseconds(1),
    heartbeat: milliseconds(20),
    election: milliseconds(60),
    latency: milliseconds(1),
    jitter: milliseconds(random.oneOf([2, 10, 40, 100]) ?? 10),
    diskLatency: milliseconds(random.oneOf([0, 1, 10]) ?? 1),
  };
}
