/**
 * Advances virtual time, one event after the other. Events of the same instant have a fixed order:
 * hosts, then clients, the autopilot and arriving messages, each by ascending id.
 */

import { runAutopilot } from "../actions/autopilot.ts";
import { runClient } from "../clients/clients.ts";
import {
  type WorldDraft,
  closeWorldDraft,
  emitFact,
  openWorldDraft,
  editableHost,
} from "../world/draft.ts";
import type { FactListener } from "../world/fact.ts";
import { type NetworkPacket, isCut } from "../world/network.ts";
import { deliverInput, wake } from "../process/process.ts";
import { losePacket, reportSnapshot } from "../process/send.ts";
import { type Microseconds, NEVER } from "../inputs/time.ts";
import { type World, hostOf } from "../world/world.ts";
import { isAlive } from "../world/host.ts";

export interface AdvanceResult {
  readonly world: World;
  /** The number of events that happened. */
  readonly steps: number;
}

export interface AdvanceOptions {
  readonly onFact?: FactListener | undefined;
  /** Stops after this many events, at the time of the last one. */
  readonly maxSteps?: number;
}

/** The world at that time, after everything that happens until then. `world` is not changed. */
export function advance(
  world: World,
  until: Microseconds,
  options: AdvanceOptions = {},
): AdvanceResult {
  const { onFact, maxSteps = NEVER } = options;
  const draft = openWorldDraft(world, onFact);
  let steps = 0;
  while (steps < maxSteps && runNextEvent(draft, until)) steps++;
  if (steps < maxSteps) draft.now = Math.max(draft.now, until);
  return { world: closeWorldDraft(draft), steps };
}

/** Advances the world by one event, if any is scheduled. */
export function stepOne(world: World, onFact?: FactListener): AdvanceResult {
  return advance(world, NEVER - 1, { onFact, maxSteps: 1 });
}

/** The time of the next event; `NEVER` when there is none. */
export function nextEventAt(world: World): Microseconds {
  const { hosts, clients, network } = world;
  let at = world.autopilot?.dueAt ?? NEVER;
  for (const host of hosts) if (host.dueAt < at) at = host.dueAt;
  for (const client of clients) if (client.dueAt < at) at = client.dueAt;
  return Math.min(at, network.inFlight.at(-1)?.arrivesAt ?? NEVER);
}

/** Runs the next event if it is due by then; returns false when there is none. */
function runNextEvent(draft: WorldDraft, until: Microseconds): boolean {
  const at = nextEventAt(draft);
  if (at > until || at === NEVER) return false;

  draft.now = Math.max(draft.now, at);
  draft.steps++;
  const host = draft.hosts.find(({ dueAt }) => dueAt <= at);
  const client = host === undefined ? draft.clients.find(({ dueAt }) => dueAt <= at) : undefined;
  if (host !== undefined) {
    wake(draft, editableHost(draft, host.id));
  } else if (client !== undefined) {
    runClient(draft, client);
  } else if (draft.autopilot !== undefined && draft.autopilot.dueAt <= at) {
    runAutopilot(draft, draft.autopilot);
  } else {
    arrive(draft, draft.network.inFlight.pop());
  }

  return true;
}

function arrive(draft: WorldDraft, packet: NetworkPacket | undefined): void {
  if (packet === undefined) return;
  const { message } = packet;
  const host = hostOf(draft, message.to);
  if (host === undefined) return losePacket(draft, packet, "nobody");
  if (isCut(draft.network, message.from, message.to)) return losePacket(draft, packet, "cut");
  if (!isAlive(host)) return losePacket(draft, packet, "stopped");

  emitFact(draft, { type: "arrived", packet });
  if (!deliverInput(draft, editableHost(draft, host.id), { type: "message", message })) {
    return losePacket(draft, packet, "overflow");
  }

  reportSnapshot(draft, packet, true);
}
