/** What a script of actions is, and how it is played on a simulated cluster. */
import type { Invariant, SimulatedViolation } from "../../invariants/index.ts";
import type { Fault, FaultId, RaftVariant } from "../../raft/index.ts";
import type { Action } from "../inputs/action.ts";
import { worldAfter } from "../actions/perform.ts";
import { type Run, type TimedAction, timedAction } from "../run/run.ts";
import { type ClusterPace, type SetupOptions, setupOf } from "../inputs/setup.ts";
import { advance } from "../run/advance.ts";
import { createWorld } from "../world/create.ts";
import { milliseconds } from "../inputs/time.ts";
import type { World } from "../world/world.ts";
import { PropertyMonitor } from "./monitor.ts";

export interface FailureScript {
  readonly faults: readonly FaultId[];
  /** Changes to the default: three voters at SCRIPT_PACE. */
  readonly setup?: SetupOptions;
  readonly actions: readonly ScriptedAction[];
  /** The end of the run, in milliseconds. */
  readonly until: number;
}

/** An action at a time in milliseconds. It can depend on the state of the world. */
export type ScriptedAction = readonly [
  at: number,
  action: Action | ((world: World) => Action | undefined),
];

/**
 * A pace at which only heartbeats happen by themselves, so that a script controls all elections.
 */
export const SCRIPT_PACE: ClusterPace = {
  tick: milliseconds(1),
  heartbeat: milliseconds(1_000),
  election: milliseconds(100_000),
  latency: milliseconds(10),
  jitter: 0,
  diskLatency: 0,
};

/** A scripted or random run. */
export interface PlayedRun {
  /** Scripts have a fixed end. Random runs end at the first violation, or after enough events. */
  readonly run: Run;
  readonly violation: SimulatedViolation | undefined;
  readonly steps: number;
}

export function playScript(
  script: FailureScript,
  rules: RaftVariant,
  fault: Fault | undefined,
  invariants: readonly Invariant[],
): PlayedRun {
  const broken = fault === undefined ? [] : [fault.id];
  const setup = setupOf({
    pace: SCRIPT_PACE,
    voters: 3,
    names: ["S1"],
    ...script.setup,
    rules,
    broken,
  });

  let world = createWorld(setup);
  const monitor = new PropertyMonitor(world, invariants);
  const { onFact } = monitor;
  const actions: TimedAction[] = [];
  for (const [at, planned] of script.actions) {
    world = advance(world, milliseconds(at), { onFact }).world;
    const action = typeof planned === "function" ? planned(world) : planned;
    if (action === undefined || monitor.violation !== undefined) continue;
    actions.push(timedAction(world, action));
    world = worldAfter(world, action, onFact).world;
  }

  world = advance(world, milliseconds(script.until), { onFact }).world;
  const run = { setup, actions, until: world.now };
  return { run, violation: monitor.violationAtEnd(run, world), steps: world.steps };
}
