/** Records the answers to the user's requests. An answer never changes afterwards. */
import type { ClientRequest, RequestObstacle } from "#viewer/core/protocol/index.ts";
import { type NodeId, jointVoteResult } from "../../raft/index.ts";
import type { Client } from "../world/operation.ts";
import type { WorldDraft } from "../world/draft.ts";
import { type Host, isAlive } from "../world/host.ts";
import { areLinked } from "../world/network.ts";
import { type StateMachine, storedValue } from "../world/state-machine.ts";
import { type SimulatedCommit, type World, hostOf, type TrackedRequest } from "../world/world.ts";
import { trackedIn, updateRequest } from "../world/tracked-request.ts";
import { confirmedBy } from "./write-outcomes.ts";

export function waitingRequestOf(world: World, client: Client): TrackedRequest | undefined {
  if (!client.isOneOff) return undefined;
  return trackedIn(world).find(
    ({ operation, request }) => operation?.client === client.id && request.answer === undefined,
  );
}

export function noteConfirmed(draft: WorldDraft, client: Client, entry: SimulatedCommit): void {
  const write = waitingRequestOf(draft, client);
  if (write !== undefined) noteAnswer(draft, confirmedBy(draft, write, entry), { answer: "ok" });
}

/** Records a read's answer, which is stale if it misses a value committed before the read began. */
export function noteRead(draft: WorldDraft, client: Client, machine: StateMachine): void {
  const read = waitingRequestOf(draft, client);
  if (read === undefined) return;

  const { due, request } = read;
  const value = storedValue(machine, request.key);
  const isStale = due !== undefined && machine.applied <= due.index && value !== due.value;

  noteAnswer(draft, read, {
    answer: "ok",
    outcome: isStale ? "stale" : "current",
    ...(value !== undefined && { value }),
    ...(isStale && due.value !== undefined && { latest: due.value }),
  });
}

export function noteGivenUp(draft: WorldDraft, client: Client): void {
  const tracked = waitingRequestOf(draft, client);
  if (tracked === undefined) return;
  const obstacle = obstacleAt(draft, tracked.node);
  noteAnswer(draft, tracked, { answer: "none", ...(obstacle && { obstacle }) });
}

function noteAnswer(
  draft: WorldDraft,
  tracked: TrackedRequest,
  told: Partial<ClientRequest>,
): void {
  updateRequest(draft, { ...tracked, request: { ...tracked.request, ...told } });
}

/** What keeps the host from answering now. Undefined if messages were only slow or lost. */
function obstacleAt(world: World, node: NodeId): RequestObstacle | undefined {
  const host = hostOf(world, node);
  if (host === undefined || !isAlive(host)) return "down";
  if (host.status === "paused") return "frozen";
  const leader = hostOf(world, host.raft.leader);
  const isLed = leader?.raft.role === "leader" && reaches(world, host, leader.id);
  if (isLed && hasMajority(world, leader)) return undefined;
  if (!hasMajority(world, host)) return "no-majority";
  return isLed ? undefined : "no-leader";
}

function hasMajority(world: World, host: Host): boolean {
  const { voters, outgoing } = host.raft.membership;
  return jointVoteResult(voters, outgoing, (voter) => reaches(world, host, voter)) === "won";
}

function reaches(world: World, host: Host, other: NodeId): boolean {
  return hostOf(world, other)?.status === "running" && areLinked(world.network, host.id, other);
}
