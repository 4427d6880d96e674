/** The complete state of a simulated cluster, as plain data. Any world can be a checkpoint. */
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import type { NodeId, LogIndex } from "../../raft/index.ts";
import type { Action } from "../inputs/action.ts";
import type { Client, Operation } from "./operation.ts";
import type { AutopilotSetup, SimulationSetup } from "../inputs/setup.ts";
import type { Host } from "./host.ts";
import type { Network } from "./network.ts";
import { RandomGenerator, type RandomState } from "./random-generator.ts";
import type { StateMachine } from "./state-machine.ts";
import type { Microseconds } from "../inputs/time.ts";

/** Immutable: `advance` and `worldAfter` return a new world, which shares whatever did not change. */
export interface World {
  readonly setup: SimulationSetup;
  readonly now: Microseconds;
  /** The number of events that have happened. */
  readonly steps: number;
  /** Random state of the network. Hosts, clients and the autopilot have their own. */
  readonly randomState: number;
  /** Sorted by id. */
  readonly hosts: readonly Host[];
  readonly network: Network;
  readonly clients: readonly Client[];
  readonly nextClient: number;
  readonly autopilot?: Autopilot;
  /** The last entry of each term that any host has committed. No host reads it. */
  readonly commits?: readonly SimulatedCommit[];
  /** The state machine that has got furthest, and the term of its last entry. No host reads it. */
  readonly newest?: { readonly term: number; readonly machine: StateMachine };
  readonly requests?: readonly TrackedRequest[];
  /** How many writes the user has asked for, not counting retries. */
  readonly writes?: number;
}

/** A request with the host that was asked. */
export interface HostRequest {
  readonly node: NodeId;
  readonly request: ClientRequest;
}

export interface TrackedRequest extends HostRequest {
  /** The client's operation. Absent if the host was down, unless a retry has inherited one. */
  readonly operation?: Operation;
  /** A write's entries. There are several if the network duplicated it on its way to the leader. */
  readonly entries: readonly WriteEntry[];
  /** The host has passed the write on to its leader. */
  readonly isForwarded?: boolean;
  /** The clients of all attempts at this write, including attempts that are no longer listed. */
  readonly clients?: readonly number[];
  /** The entries by which any of those attempts took effect, in order. */
  readonly effects?: readonly (SimulatedCommit & { readonly client: number })[];
  /** For a read: the last applied index and the key's value at the time when the read began. */
  readonly due?: { readonly index: LogIndex; readonly value: string | undefined };
}

export interface WriteEntry extends SimulatedCommit {
  /**
   * What became of the entry. A `shared` entry belongs to another attempt with the same serial
   * number, and has confirmed this attempt too.
   */
  readonly fate: "uncommitted" | "committed" | "repeated" | "skipped" | "shared" | "lost";
}

export interface SimulatedCommit {
  readonly index: number;
  readonly term: number;
}

export function hostOf(world: World, id: NodeId): Host | undefined {
  return world.hosts[indexOfHost(world.hosts, id)];
}

export function nameOfHost(world: World, id: NodeId): string {
  return hostOf(world, id)?.name ?? `node-${id}`;
}

/** The host's index in the list, or -1. It is usually `id - 1`, so that is tried first. */
export function indexOfHost(hosts: readonly Host[], id: NodeId): number {
  return hosts[id - 1]?.id === id ? id - 1 : hosts.findIndex((host) => host.id === id);
}

/** The running leader with the highest term, which clients would be directed to. */
export function leaderOf(world: World): Host | undefined {
  let found: Host | undefined;
  for (const host of world.hosts) {
    const isLeading = host.status === "running" && host.raft.role === "leader";
    if (isLeading && (found === undefined || host.raft.term > found.raft.term)) found = host;
  }
  return found;
}

/** The autopilot's state: its random state, the next failure, and the repairs that are due. */
export interface Autopilot {
  readonly setup: AutopilotSetup;
  readonly randomState: RandomState;
  /** When the autopilot next injects or repairs a failure. */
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

/** A random duration from 0.5 to 1.5 times the average. */
export function randomPause(random: RandomGenerator, average: Microseconds): Microseconds {
  return Math.floor(average / 2) + random.below(average) + 1;
}
