/** A mutable copy of a world, which becomes a world again when it is closed. */

import type { Mutable, NodeId } from "../../raft/index.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import type { WorldFact, FactListener } from "./fact.ts";
import type { Host } from "./host.ts";
import type { Network, NetworkPacket } from "./network.ts";
import type { Client } from "./operation.ts";
import { RandomGenerator } from "./random-generator.ts";
import { type World, indexOfHost } from "./world.ts";
import { NEVER } from "../inputs/time.ts";

/** A host of the draft, which can be changed. */
export type HostDraft = Mutable<Host>;

export interface WorldDraft extends Mutable<Omit<World, "hosts" | "network" | "clients">> {
  hosts: Host[];
  /** Marks, by id, the hosts that were already copied and so may be changed. */
  owned: (true | undefined)[];
  network: Mutable<Omit<Network, "inFlight">> & { inFlight: NetworkPacket[] };
  clients: Client[];
  /** The network's random generator. Its state goes back into the world. */
  readonly random: RandomGenerator;
  readonly onFact: FactListener | undefined;
}

export function openWorldDraft(world: World, onFact: FactListener | undefined): WorldDraft {
  return {
    ...world,
    hosts: [...world.hosts],
    owned: [],
    network: { ...world.network, inFlight: [...world.network.inFlight] },
    clients: [...world.clients],
    random: new RandomGenerator(world.randomState),
    onFact,
  };
}

export function closeWorldDraft(draft: WorldDraft): World {
  const { random, onFact: _onFact, owned: _owned, ...world } = draft;
  return { ...world, randomState: random.state };
}

type WithoutTime<T> = T extends unknown ? Omit<T, "at"> : never;

/** Passes a fact to the listener, with the current time. */
export function emitFact(draft: WorldDraft, fact: WithoutTime<WorldFact>): void {
  draft.onFact?.({ at: draft.now, ...fact }, draft);
}

/** The host, copied before its first change so that the old world stays intact. */
export function editableHost(draft: WorldDraft, id: NodeId): HostDraft {
  const index = indexOfHost(draft.hosts, id);
  const host = requireValue(draft.hosts[index], "a host of this world");
  if (draft.owned[id] === true) return host;
  draft.owned[id] = true;
  const copy = { ...host };
  draft.hosts[index] = copy;
  return copy;
}

/** Ends the host's process, which loses its inbox and its pending disk write and reads. */
export function halt(host: HostDraft, status: "stopped" | "removed"): void {
  host.status = status;
  host.pendingWrite = undefined;
  host.inbox = [];
  host.reads = [];
  host.dueAt = NEVER;
}

export function replaceClient(draft: WorldDraft, client: Client, after: Client | undefined): void {
  const index = draft.clients.findIndex(({ id }) => id === client.id);
  if (after === undefined) {
    draft.clients.splice(index, 1);
  } else {
    draft.clients[index] = after;
  }
}
