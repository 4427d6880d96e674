/** The simulated clusters of `demo`, `pfsd` and `sim`: their size, pace and failures. */
import { type Fault, type FaultId, FAULTS, type RaftVariant } from "#classroom/core/raft/index.ts";
import {
  type ClusterPace,
  type IdentifyHost,
  MAX_VOTERS,
  PACES,
  type SimulationSetup,
  type SetupOptions,
  type World,
  advance,
  createWorld,
  leaderOf,
  milliseconds,
  nextEventAt,
  seconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { randomFrom } from "#viewer/core/base/index.ts";

export interface SimulatedClusterFlags {
  /** The number of all nodes. Those beyond 15 are learners. */
  readonly nodes: number;
  /** The random seed. The same seed gives the same run. */
  readonly seed: number;
  /** Whether failures are simulated. */
  readonly chaos: boolean;
}

/**
 * The demo has pfsd's election timeouts. A message takes about 600 ms, like its packet on the page.
 */
const DEMO_PACE: ClusterPace = {
  ...PACES.pfsd,
  latency: milliseconds(500),
  jitter: milliseconds(200),
  diskLatency: milliseconds(20),
};

/** The cluster of `demo`. Its writes and failures come separately, from `demoSchedule`. */
export function demoSetup(options: SimulatedClusterFlags): SimulationSetup {
  // Clients time out after 5 s, as etcdctl does.
  const clients = { timeout: seconds(5) };
  return setupOf({ ...nodesOf(options.nodes), seed: options.seed, pace: DEMO_PACE, clients });
}

/** Like a pfsd cluster, with three failures a minute on average. */
export function pfsdSetup({ nodes, seed, chaos }: SimulatedClusterFlags): SimulationSetup {
  const clients = { count: 1, pause: seconds(10) };
  const autopilot = { every: seconds(20), longestOutage: seconds(12) };
  const options: SetupOptions = { ...nodesOf(nodes), seed, pace: "pfsd", clients };
  return setupOf(chaos ? { ...options, autopilot } : options);
}

/** A cluster with many failures, to test Raft's properties. */
export function faultySetup(
  { nodes, seed, chaos }: SimulatedClusterFlags,
  broken: readonly FaultId[],
  rules: RaftVariant = "etcd",
): SimulationSetup {
  const pace = PACES.paper;
  const autopilot = { every: pace.election * 2, longestOutage: pace.election * 4 };
  const trouble = { loss: 20, duplication: 20, reordering: 100, autopilot };

  return setupOf({
    ...nodesOf(nodes),
    ...setupRequiredBy(FAULTS.filter(({ id }) => broken.includes(id))),
    ...(chaos && trouble),
    rules,
    seed,
    pace,
    broken,
    snapshotEvery: 20,
    clients: { count: 3 },
  });
}

/** The settings without which the switched-off rules would make no difference. */
function setupRequiredBy(faults: readonly Fault[]): SetupOptions {
  return Object.assign({}, ...faults.map(({ requires }) => requires)) as SetupOptions;
}

function nodesOf(nodes: number): { readonly voters: number; readonly learners: number } {
  const voters = Math.min(nodes, MAX_VOTERS);
  return { voters, learners: nodes - voters };
}

/** How much simulated time the first election may take before `worldWithLeader` gives up. */
const MAX_ELECTION_TIME = seconds(120);

/** The world just after its first election, so that viewers see a leader at once. */
export function worldWithLeader(setup: SimulationSetup): World {
  let world = createWorld(setup);
  while (leaderOf(world) === undefined && nextEventAt(world) < MAX_ELECTION_TIME) {
    world = advance(world, MAX_ELECTION_TIME, { maxSteps: 1 }).world;
  }
  return world;
}

/** Random uuids like pfsd's, the same for the same seed, and addresses on this machine. */
export function daemonIdentity(seed: number): IdentifyHost {
  return ({ id }) => {
    const random = randomFrom(seed * 31 + id);
    const digits = (count: number): string =>
      Array.from({ length: count }, () => Math.floor(random() * 16).toString(16)).join("");
    const uuid = `${digits(8)}-${digits(4)}-4${digits(3)}-a${digits(3)}-${digits(12)}`;
    return { uuid, addr: `localhost:${4_000 + id}` };
  };
}
