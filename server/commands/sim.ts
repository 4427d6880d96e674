/** `raftglass sim`: simulates a cluster without a page, and checks Raft's properties. */
import { setImmediate } from "node:timers/promises";
import { countOf } from "#viewer/core/base/index.ts";
import type { SimulatedViolation } from "#classroom/core/invariants/index.ts";
import { FAULTS } from "#classroom/core/raft/index.ts";
import {
  NEVER,
  PropertyMonitor,
  type Run,
  type SimulationSetup,
  type World,
  advance,
  createTrace,
  createWorld,
  encodeRun,
  inMilliseconds,
} from "#classroom/core/simulation/index.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import { type SimulatedClusterFlags, faultySetup } from "../classroom/simulation/cluster-setup.ts";
import { judgeExercises } from "./judge-exercises.ts";

/** The simulator's variant for each value of `--rules`. */
const RULES = { "figure-2": "paper", hybrid: "hybrid", etcd: "etcd" } as const;

export interface SimFlags extends SimulatedClusterFlags {
  readonly steps: number;
  /** The ids of the rules to switch off, not yet validated. */
  readonly faults: readonly string[];
  readonly rules: keyof typeof RULES;
  readonly json?: boolean;
  readonly listFaults?: boolean;
  /** A text file with links to the runs of exercises. */
  readonly judge?: string;
}

export async function sim(flags: SimFlags, io: Io): Promise<ExitCode> {
  if (flags.listFaults === true) {
    for (const line of faultLines()) io.out(line);
    return EXIT.done;
  }

  if (flags.judge !== undefined) return judgeExercises(flags.judge, flags.json === true, io);
  const faults = FAULTS.flatMap(({ id }) => (flags.faults.includes(id) ? [id] : []));
  const unknown = flags.faults.find((word) => !faults.some((id) => id === word));
  if (unknown !== undefined) {
    const sentence = `There is no fault "${unknown}". See: raftglass sim --list-faults, or --help.`;
    return exitWith(io, sentence, EXIT.usage);
  }

  if (faults.length > 0) io.err(`Modified Raft: ${faults.join(", ")}.`);
  const setup = faultySetup(flags, faults, RULES[flags.rules]);
  const simulated = await runSimulation(setup, flags.steps, io.stop);
  if (simulated === undefined) {
    return exitWith(io, "It was stopped before its end, and nothing had fallen until then.");
  }

  const { steps, violation } = simulated;
  io.out(flags.json === true ? jsonLine(flags, simulated) : simulated.hash);
  io.err(`Seed ${flags.seed}: ${sizeOf(simulated)}. ${violationText(violation)}`);

  if (violation === undefined) {
    if (flags.faults.length > 0) io.err("It may fall with another --seed, or with more --steps.");
    return EXIT.done;
  }

  io.err(`Replay it with: ${commandOf(flags, steps)}`);
  return EXIT.violation;
}

function sizeOf({ steps, run, world }: SimulationResult): string {
  const seconds = (inMilliseconds(run.until) / 1_000).toFixed(1);
  return `${countOf(world.hosts.length, "node")}, ${steps} events, ${seconds} s of virtual time`;
}

function violationText(violation: SimulatedViolation | undefined): string {
  if (violation === undefined) return "Every property held.";
  return `${violation.invariant} fell. ${violation.sentence}`;
}

function jsonLine({ seed, nodes, chaos, faults }: SimFlags, simulated: SimulationResult): string {
  const { steps, hash, violation, run } = simulated;
  return JSON.stringify({
    seed,
    nodes,
    chaos,
    faults,
    steps,
    virtualMs: inMilliseconds(run.until),
    hash,
    violation: violation ?? null,
    // Write the final `*` as `e`, as the page's links do, because chat programs cut it off.
    run: encodeRun(run).replace(/\*$/, "e"),
  });
}

/** The command that repeats this run. `steps` is the number of events that were simulated. */
function commandOf({ seed, nodes, faults, chaos, rules }: SimFlags, steps: number): string {
  const broken = faults.length === 0 ? "" : ` --faults ${faults.join(",")}`;
  const calm = chaos ? "" : " --no-chaos";
  const byRules = rules === "figure-2" ? "" : ` --rules ${rules}`;
  return `raftglass sim --seed ${seed} --steps ${steps} --nodes ${nodes}${broken}${calm}${byRules}`;
}

function faultLines(): readonly string[] {
  const width = Math.max(...FAULTS.map(({ id }) => id.length));
  return FAULTS.map(
    ({ id, sentence, violates }) => `${id.padEnd(width)}  ${sentence} (${violates})`,
  );
}

// Simulates one world for a number of events, and checks every property of Raft.

export interface SimulationResult {
  /** The number of events, up to the violation if there was one. */
  readonly steps: number;
  /** The SHA-256 of all events, including all those at the run's last instant. */
  readonly hash: string;
  readonly violation: SimulatedViolation | undefined;
  /** The run as data, to be replayed. */
  readonly run: Run;
  readonly world: World;
}

/** How many events are simulated before the event loop gets a turn to handle Ctrl-C. */
const STEPS_AT_ONCE = 2_000;

/** Simulates `mostSteps` events, or until a violation. Undefined if `stop` aborted it. */
export async function runSimulation(
  setup: SimulationSetup,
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

  // Finish the events of the current instant. A replay ends at a time, and must give the same hash.
  ({ world } = advance(world, world.now, limits));
  const run = { setup, actions: [], until: violated.at?.now ?? world.now };
  const steps = violated.at?.steps ?? world.steps;
  const violation = monitor.violationAtEnd(run, world);

  return { steps, hash: trace.hash(), violation, run, world };
}
