/** The clusters that exercises begin with, and what their checks ask about them. */

import { listOf } from "../../base/index.ts";
import { type NodeId, majorityOf, votersOf } from "../raft/index.ts";
import { type PlayedStep, SERVERS, all, committed, host } from "../lessons/index.ts";
import {
  type ClusterPace,
  type Host,
  type Setup,
  type SetupOptions,
  type World,
  PACES,
  isCut,
  milliseconds,
  seconds,
  setupOf,
} from "../simulation/index.ts";

/** Fast enough that an election is over within some seconds, and messages can still be seen. */
const BRISK: ClusterPace = {
  tick: milliseconds(10),
  heartbeat: milliseconds(1_000),
  election: milliseconds(3_000),
  latency: milliseconds(200),
  jitter: milliseconds(200),
  diskLatency: milliseconds(20),
};

/** Elections only begin when the viewer wants it, or after a long time. */
const PATIENT: ClusterPace = { ...PACES.classroom, election: seconds(60) };

export function briskCluster(seed: number, options: SetupOptions = {}): Setup {
  return setupOf({ names: SERVERS, pace: BRISK, seed, ...options });
}

export function patientCluster(seed: number, options: SetupOptions = {}): Setup {
  const clients = { timeout: seconds(300) };
  return setupOf({ names: SERVERS, pace: PATIENT, seed, clients, ...options });
}

/** S1 has been elected in term 1, and everybody knows it. */
export function ledByS1(voters = 5): PlayedStep {
  const everybody = Array.from({ length: voters }, (_, index) => index + 1);
  return { actions: [host("time-out-now", 1)], until: all(committed(1, ...everybody)) };
}

export function runs({ status }: Host): boolean {
  return status === "running";
}

/** The running leaders, also those that have not heard of a later term yet. */
export function leadersOf({ hosts }: World): readonly Host[] {
  return hosts.filter((host) => runs(host) && host.raft.role === "leader");
}

/** The voters in the newest configuration that the server knows. */
export function votersIn(host: Host | undefined): readonly NodeId[] {
  return host === undefined ? [] : votersOf(host.raft.membership);
}

/** "S1 leads", "S1 and S3 lead", "No server leads". */
export function leadingText(world: World): string {
  const leaders = leadersOf(world);
  if (leaders.length === 0) return "No server leads";
  return `${namesOf(leaders)} ${leaders.length === 1 ? "leads" : "lead"}`;
}

/** Says who leads; undefined if nobody does. A leader stays leader when it loses its majority. */
export function remainingLeader(world: World): string | undefined {
  const leaders = leadersOf(world);
  const [only] = leaders;
  if (only === undefined) return undefined;
  if (leaders.length > 1 || reachesMajority(world, only)) return `${leadingText(world)}.`;
  return `${only.name} reaches no majority, but is still the leader of term ${only.raft.term}.`;
}

function reachesMajority({ hosts, network }: World, leader: Host): boolean {
  const voters = votersIn(leader);
  const reached = hosts.filter(
    (host) =>
      voters.includes(host.id) &&
      runs(host) &&
      !isCut(network, leader.id, host.id) &&
      !isCut(network, host.id, leader.id),
  );
  return reached.length >= majorityOf(voters.length);
}

export function nameIn({ hosts }: World, node: NodeId): string {
  return hosts.find(({ id }) => id === node)?.name ?? "";
}

/** "S1", "S1 and S2", "S1, S2 and S3". */
export function namesOf(hosts: readonly Host[]): string {
  return listOf(hosts.map(({ name }) => name));
}
