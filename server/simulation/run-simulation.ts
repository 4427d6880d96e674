/** Simulates one world for a number of events, and checks every property of Raft. */
import { setImmediate } from "node:timers/promises";
import {
  PropertyMonitor,
  NEVER,
  type Run,
  type Setup,
  type World,
  advance,
  createTrace,
  createWorld,
} from "../../src/core/teach/simulation/index.ts";
import type { Violation } from "../../src/core/teach/invariants/index.ts";

export interface SimulationResult {
  /** The number of events, up to the violation if there was one. */
  readonly steps: number;
  /** SHA-256 of all events up to the end of the last moment. */
  readonly hash: string;
  readonly violation: Violation | undefined;
  /** The run as data, to be replayed. */
  readonly run: Run;
  /** The final world. */
  readonly world: World;
}

/** After this many events, signals and sockets are served. */
const STEPS_AT_ONCE = 2_000;

/** Undefined if it was stopped early. */
export async function runSimulation(
  setup: Setup,
  mostSteps: number,
  stop: AbortSignal,
): Promise<SimulationResult | undefined> {
  let world = createWorld(setup);
  const monitor = new PropertyMonitor(world);
  const trace = createTrace();
  const violated: { at?: { readonly steps: number; readonly now: number } } = {};
  const limits = {
    onFact(...[fact, seen]: Parameters<PropertyMonitor["onFact"]>): void {
      if (violated.at !== undefined && fact.at > violated.at.now) return;
      trace.onFact(fact, seen);
      if (violated.at !== undefined) return;
      monitor.onFact(fact, seen);
      if (monitor.violation === undefined) return;
      violated.at = { steps: seen.steps, now: seen.now };
    },
  };
  while (violated.at === undefined && world.steps < mostSteps) {
    if (stop.aborted) return undefined;
    const maxSteps = Math.min(STEPS_AT_ONCE, mostSteps - world.steps);
    const advanced = advance(world, NEVER - 1, { ...limits, maxSteps });
    ({ world } = advanced);
    if (advanced.steps < maxSteps) break;
    await setImmediate();
  }
  // Completes the current moment: a run ends at an instant, and its replay has the same hash.
  ({ world } = advance(world, world.now, limits));
  const run = { setup, actions: [], until: violated.at?.now ?? world.now };
  const steps = violated.at?.steps ?? world.steps;
  const violation = monitor.violationAtEnd(run, world);
  return { steps, hash: trace.hash(), violation, run, world };
}
