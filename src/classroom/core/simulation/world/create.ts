/** Creates a world. All hosts start at the same time, with empty or given logs. */
import { assert } from "#viewer/core/base/index.ts";
import {
  type Membership,
  type NodeId,
  type RaftOptions,
  emptyDisk,
  isMember,
  membershipOf,
  optionsFor,
  restartNode,
} from "../../raft/index.ts";
import { withGivenLog } from "../inputs/given-logs.ts";
import { type SimulationSetup, checkSetup, inTicks } from "../inputs/setup.ts";
import type { Microseconds } from "../inputs/time.ts";
import { type Host, tickLengthAt, timeoutOf } from "./host.ts";
import type { Network } from "./network.ts";
import type { Client } from "./operation.ts";
import { RandomGenerator, randomStateFor, PER_THOUSAND } from "./random-generator.ts";
import { EMPTY_MACHINE } from "./state-machine.ts";
import { type World, newAutopilot } from "./world.ts";

const NETWORK_PURPOSE = 1;
const AUTOPILOT_PURPOSE = 2;
/** The `purpose` of the first client's random state. Each further client takes the next number. */
const FIRST_CLIENT_PURPOSE = 2_000;

/** The first id for the clients of the user's requests, far above the ids of simulated clients. */
const FIRST_USER_CLIENT = 1_000;

/** The setup must have passed `checkSetup`. */
export function createWorld(setup: SimulationSetup): World {
  const checked = checkSetup(setup);
  assert(checked.ok, checked.ok ? "" : checked.error);
  const ids = Array.from({ length: setup.voters + setup.learners }, (_, index) => index + 1);

  const world: World = {
    setup,
    now: 0,
    steps: 0,
    randomState: randomStateFor(setup.seed, NETWORK_PURPOSE),
    hosts: ids.map((id) => newHost(setup, id, 0)),
    network: newNetwork(setup),
    clients: newClients(setup, 0),
    nextClient: FIRST_USER_CLIENT,
  };
  if (setup.autopilot === undefined) return world;

  const randomState = randomStateFor(setup.seed, AUTOPILOT_PURPOSE);
  return { ...world, autopilot: newAutopilot(setup.autopilot, randomState) };
}

/** A host that starts now with an empty disk, or with the log that the setup gives it. */
export function newHost(setup: SimulationSetup, id: NodeId, now: Microseconds): Host {
  const membership = firstMembership(setup);
  const disk = withGivenLog(emptyDisk(membership), setup.logs ?? [], id - 1);
  const raft = restartNode(nodeOptions(setup, id, 1), disk).node;

  const host: Host = {
    id,
    name: hostName(setup, id),
    status: "running",
    raft,
    disk,
    machine: EMPTY_MACHINE,
    pendingWrite: undefined,
    inbox: [],
    reads: [],
    clockSpeed: PER_THOUSAND,
    tickLength: tickLengthAt(setup.pace, PER_THOUSAND),
    tickedAt: now,
    dueAt: now,
    isMember: isMember(membership, id),
    starts: 1,
    wiped: false,
  };

  return { ...host, dueAt: timeoutOf(host) };
}

/** A host's display name. An added host continues the others' numbering: S6 follows S1 to S5. */
function hostName({ names }: SimulationSetup, id: NodeId): string {
  const prefix = names[0]?.slice(0, -1);
  const areNumbered = names.length > 0 && names.every((name, at) => name === `${prefix}${at + 1}`);
  return names[id - 1] ?? `${areNumbered ? prefix : "node-"}${id}`;
}

/** The options of a node. Each start gets other random election timeouts. */
export function nodeOptions(setup: SimulationSetup, id: NodeId, starts: number): RaftOptions {
  const { seed, rules, pace, preVote, checkQuorum, readOnly, broken, entriesPerMessage } = setup;
  return optionsFor(id, {
    rules,
    electionTicks: inTicks(pace, pace.election),
    heartbeatTicks: inTicks(pace, pace.heartbeat),
    preVote,
    checkQuorum,
    readOnly,
    broken,
    ...(entriesPerMessage === undefined ? {} : { maxEntriesPerMessage: entriesPerMessage }),
    ...(setup.holdsTimers === true && { holdsTimer: true }),
    seed: randomStateFor(randomStateFor(seed, starts), id),
  });
}

/** The initial membership. Every log starts after it, including those of nodes that join later. */
export function firstMembership({ voters, learners }: SimulationSetup): Membership {
  const numbers = (first: number, count: number): number[] =>
    Array.from({ length: count }, (_, index) => first + index);
  return membershipOf(numbers(1, voters), numbers(voters + 1, learners));
}

function newNetwork({ pace, loss, duplication, reordering }: SimulationSetup): Network {
  const { latency, jitter } = pace;
  return {
    inFlight: [],
    nextId: 1,
    latency,
    jitter,
    loss,
    duplication,
    reordering,
    groups: [],
    isolated: [],
    cuts: [],
    slow: [],
  };
}

export function newClients(
  { seed, clients }: SimulationSetup,
  now: Microseconds,
  count: number = clients.count,
): readonly Client[] {
  return Array.from({ length: count }, (_, index) => {
    const random = new RandomGenerator(randomStateFor(seed, FIRST_CLIENT_PURPOSE + index));
    const dueAt = now + 1 + random.below(clients.pause);
    const id = index + 1;
    return { id, dueAt, randomState: random.state, sequence: 0, attempts: 0, isOneOff: false };
  });
}
