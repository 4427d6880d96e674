/**
 * Plays a random run. Its actions are chosen as it goes, and recorded so that it can be replayed.
 */
import { INVARIANTS, type Invariant } from "../../invariants/index.ts";
import type { Fault, MembershipChange, NodeChange, NodeId, RaftVariant } from "../../raft/index.ts";
import { worldAfter } from "../actions/perform.ts";
import type { Action, HostActionType } from "../inputs/action.ts";
import { type ClusterPace, type SimulationSetup, setupOf } from "../inputs/setup.ts";
import { milliseconds } from "../inputs/time.ts";
import { advance } from "../run/advance.ts";
import { type TimedAction, timedAction } from "../run/run.ts";
import { createWorld } from "../world/create.ts";
import type { Host, HostStatus } from "../world/host.ts";
import { RandomGenerator, randomStateFor } from "../world/random-generator.ts";
import { type World, leaderOf } from "../world/world.ts";
import { PropertyMonitor } from "./monitor.ts";
import type { PlayedRun } from "./play-script.ts";

/** The `purpose` that gives random runs a random state of their own. */
const RANDOM_RUN_PURPOSE = 9_000;

interface RandomRunOptions {
  /** The variant of Raft; "paper" by default. */
  readonly rules?: RaftVariant;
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
    world = worldAfter(world, action, onFact).world;
  }

  const run = { setup, actions, until: world.now };
  return { run, violation: monitor.violationAtEnd(run, world), steps: world.steps };
}

/**
 * A random setup with an unreliable network, made to provoke violations rather than to be watched.
 */
function randomSetup(seed: number, random: RandomGenerator, fault?: Fault): SimulationSetup {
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
    // Avoid lease reads by default: under these failures they can be stale even in correct Raft.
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

/** A pace at which messages are often slower than timeouts, so that elections overlap. */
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

type ActionGenerator = (world: World, random: RandomGenerator) => Action | undefined;

/**
 * The actions that a run chooses from. Each run leaves out about half of the kinds, so that
 * actions that undo each other also occur alone.
 */
function randomActions(random: RandomGenerator): readonly ActionGenerator[] {
  return [...DISRUPTIONS.filter(() => random.happens(500)), ...REPAIRS];
}

const DISRUPTIONS: readonly ActionGenerator[] = [
  (world, random) => one("crash", withStatus(world, "running"), random),
  (world) => one("crash", leading(world)),
  (world) => one("isolate", leading(world)),
  (world, random) => one("isolate", withStatus(world, "running"), random),
  (world, random) => one("pause", withStatus(world, "running"), random),
  (world, random) => one("time-out-now", withStatus(world, "running"), random),
  (world, random) => one("time-out-now", withStatus(world, "running"), random),
  (world, random) => one("transfer-leadership", withStatus(world, "running"), random),
  (world, random) => one("compact", withStatus(world, "running"), random),
  (world, random) => one("remove-node", voting(world), random),
  (world) => (world.hosts.length < 9 ? { type: "add-voter" } : undefined),
  (world) => (world.hosts.length < 9 ? { type: "add-learner" } : undefined),
  (world, random) => ({ type: "change-members", change: randomChange(world, random) }),
  (world, random) => ({ type: "change-members", change: randomChange(world, random) }),
  () => ({ type: "leave-joint" }),
  () => ({ type: "align-timers" }),
  () => ({ type: "big-outage" }),
  partition,
  partition,
  (world, random) => {
    const from = random.oneOf(world.hosts)?.id ?? 1;
    const to = random.oneOf(world.hosts)?.id ?? 1;
    return from === to ? undefined : { type: "cut", from, to };
  },
  (world, random) => {
    const from = random.oneOf(world.hosts)?.id ?? 1;
    const to = random.oneOf(world.hosts)?.id ?? 1;
    const latency = milliseconds(random.between(20, 400));
    return from === to ? undefined : { type: "slow-path", from, to, latency, jitter: 0 };
  },
  (world, random) => {
    const packet = random.oneOf(world.network.inFlight);
    const by = milliseconds(random.between(50, 500));
    return packet === undefined ? undefined : { type: "delay-message", id: packet.id, by };
  },
];

/** The actions that undo failures. Every random run can use all of them. */
const REPAIRS: readonly ActionGenerator[] = [
  () => ({ type: "heal" }),
  () => ({ type: "heal" }),
  () => ({ type: "resume-all" }),
  (world, random) => one("restart", withStatus(world, "stopped"), random),
  (world, random) => one("restart", withStatus(world, "stopped"), random),
  (world, random) => one("resume", withStatus(world, "paused"), random),
];

function one(
  type: HostActionType,
  hosts: readonly Host[],
  random?: RandomGenerator,
): Action | undefined {
  const host = random === undefined ? hosts[0] : random.oneOf(hosts);
  return host === undefined ? undefined : { type, node: host.id };
}

function withStatus({ hosts }: World, status: HostStatus): readonly Host[] {
  return hosts.filter((host) => host.status === status);
}

function leading(world: World): readonly Host[] {
  const leader = leaderOf(world);
  return leader === undefined ? [] : [leader];
}

/** The voters according to the leader; none when there are fewer than three. */
function voting(world: World): readonly Host[] {
  const voters = leaderOf(world)?.raft.membership.voters ?? [];
  return voters.length < 3 ? [] : world.hosts.filter(({ id }) => voters.includes(id));
}

function partition(world: World, random: RandomGenerator): Action {
  const one: NodeId[] = [];
  const other: NodeId[] = [];
  for (const { id } of world.hosts) (random.happens(500) ? one : other).push(id);
  return { type: "partition", groups: [one, other].filter((group) => group.length > 0) };
}

/** Adds, removes or demotes up to three voters, with any kind of transition. */
function randomChange(world: World, random: RandomGenerator): MembershipChange {
  const { voters = [] } = leaderOf(world)?.raft.membership ?? {};
  const changes: NodeChange[] = [];
  const left = world.hosts.filter(({ status }) => status !== "removed");
  for (let count = random.between(1, 3); count > 0; count--) {
    const isNew = world.hosts.length < 9 && random.happens(300);
    const next = Math.max(...world.hosts.map(({ id }) => id)) + 1;
    const node = isNew ? next : (random.oneOf(left)?.id ?? next);
    if (changes.some((change) => change.node === node)) continue;
    const mayGo = voters.length - changes.length >= 2;
    const types = mayGo
      ? (["add-voter", "add-learner", "remove"] as const)
      : ["add-voter" as const];
    changes.push({ type: random.oneOf(types) ?? "add-voter", node });
  }

  const transition = random.oneOf(["auto", "auto", "implicit", "explicit"] as const) ?? "auto";
  return { transition, changes };
}
