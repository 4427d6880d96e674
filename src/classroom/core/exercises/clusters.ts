/** The clusters that exercises begin with, and what their checks ask about them. */

import { listOf } from "#viewer/core/base/index.ts";
import { type Membership, type NodeId, jointVoteResult } from "../raft/index.ts";
import { type PlayedStep, SERVERS, committed, host } from "../lessons/index.ts";
import {
  type ClusterPace,
  type Host,
  type SimulationSetup,
  type SetupOptions,
  type World,
  PACES,
  isCut,
  milliseconds,
  seconds,
  setupOf,
} from "../simulation/index.ts";
import { type GoalCondition, met, toDo } from "./exercise.ts";

/** A pace at which an election takes a few seconds, but messages can still be seen. */
const BRISK: ClusterPace = {
  tick: milliseconds(10),
  heartbeat: milliseconds(1_000),
  election: milliseconds(3_000),
  latency: milliseconds(200),
  jitter: milliseconds(200),
  diskLatency: milliseconds(20),
};

/**
 * A pace with such long timeouts that elections normally begin only when the student starts one.
 */
const PATIENT: ClusterPace = { ...PACES.classroom, election: seconds(60) };

export function briskCluster(seed: number, options: SetupOptions = {}): SimulationSetup {
  return setupOf({ names: SERVERS, pace: BRISK, seed, ...options });
}

export function patientCluster(seed: number, options: SetupOptions = {}): SimulationSetup {
  const clients = { timeout: seconds(300) };
  return setupOf({ names: SERVERS, pace: PATIENT, seed, clients, ...options });
}

/** The usual start of an exercise: S1 is elected in term 1, and all servers commit its no-op. */
export function ledByS1(voters = 5): PlayedStep {
  const everybody = Array.from({ length: voters }, (_, index) => index + 1);
  return { actions: [host("time-out-now", 1)], until: committed(1, ...everybody) };
}

export function runs({ status }: Host): boolean {
  return status === "running";
}

/** The running leaders, also those that have not heard of a later term yet. */
export function leadingHosts({ hosts }: World): readonly Host[] {
  return hosts.filter((host) => runs(host) && host.raft.role === "leader");
}

/** Says who leads: "S1 leads", "S1 and S3 lead" or "No server leads". */
export function leadingText(world: World): string {
  const leaders = leadingHosts(world);
  if (leaders.length === 0) return "No server leads";
  return `${hostNames(leaders)} ${leaders.length === 1 ? "leads" : "lead"}`;
}

/** The condition that no server leads. A leader that has lost its majority still counts as one. */
export function nobodyLeads(world: World): GoalCondition {
  const [first, second] = leadingHosts(world);
  if (first === undefined) return met("No server leads.");
  const missing =
    second !== undefined || reachesMajority(world, first)
      ? `${leadingText(world)}.`
      : `${first.name} reaches no majority, but is still the leader of term ${first.raft.term}.`;
  return toDo(`leave the cluster without a leader. ${missing.slice(0, -1)}`, missing);
}

function reachesMajority({ hosts, network }: World, { id, raft }: Host): boolean {
  const reached = hosts.filter(
    (host) => runs(host) && !isCut(network, id, host.id) && !isCut(network, host.id, id),
  );
  return isMajority(raft.membership, reached);
}

/** Whether the hosts are a majority; in joint consensus, of both the old and the new voters. */
export function isMajority({ voters, outgoing }: Membership, hosts: readonly Host[]): boolean {
  const isIn = (node: NodeId): boolean => hosts.some(({ id }) => id === node);
  return jointVoteResult(voters, outgoing, isIn) === "won";
}

/** Lists the hosts' names, as in "S1, S2 and S3". */
export function hostNames(hosts: readonly Host[]): string {
  return listOf(hosts.map(({ name }) => name));
}
