/** A mutable copy of a world. `openDraft` creates it, `closeDraft` turns it into a world again. */

import type { NodeId } from "../../raft/index.ts";
import { requireValue } from "../../../base/index.ts";
import type { Fact, FactListener } from "./fact.ts";
import type { Host } from "./host.ts";
import type { Network, NetworkPacket } from "./network.ts";
import type { Client } from "../clients/operation.ts";
import type { Autopilot } from "./autopilot-state.ts";
import { RandomGenerator } from "./random-generator.ts";
import { type World, indexOfHost } from "./world.ts";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** A host of the draft, which can be changed. */
export type HostDraft = Mutable<Host>;

export interface WorldDraft extends Mutable<Omit<World, "hosts" | "network" | "clients">> {
  hosts: Host[];
  /** Which hosts are already copies, by index. */
  owned: (true | undefined)[];
  network: Mutable<Omit<Network, "inFlight">> & { inFlight: NetworkPacket[] };
  clients: Client[];
  autopilot?: Autopilot;
  /** The network's random generator. Its state goes back into the world. */
  readonly random: RandomGenerator;
  readonly onFact: FactListener | undefined;
}

export function openDraft(world: World, onFact: FactListener | undefined): WorldDraft {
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

export function closeDraft(draft: WorldDraft): World {
  const { random, onFact: _onFact, owned: _owned, ...world } = draft;
  return { ...world, randomState: random.state };
}

type WithoutTime<T> = T extends unknown ? Omit<T, "at"> : never;

/** Passes a fact to the listener, with the current time. */
export function emitFact(draft: WorldDraft, fact: WithoutTime<Fact>): void {
  draft.onFact?.({ at: draft.now, ...fact }, draft);
}

/** The host at this index, copied before its first change so that the old world stays intact. */
export function hostAt(draft: WorldDraft, index: number): HostDraft {
  const host = requireValue(draft.hosts[index], "a place among the hosts");
  if (draft.owned[index] === true) return host;
  const copy = { ...host };
  draft.hosts[index] = copy;
  draft.owned[index] = true;
  return copy;
}

export function hostIndex(draft: WorldDraft, id: NodeId): number {
  return indexOfHost(draft.hosts, id);
}

export function replaceClient(draft: WorldDraft, client: Client, after: Client | undefined): void {
  const index = draft.clients.findIndex(({ id }) => id === client.id);
  if (after === undefined) draft.clients.splice(index, 1);
  else draft.clients[index] = after;
}
