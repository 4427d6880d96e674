/** Sends messages, and decides which of them are lost or duplicated. */

import { firstIndexWhere } from "#viewer/core/base/index.ts";
import type { RaftMessage } from "../../raft/index.ts";
import { type WorldDraft, emitFact, editableHost } from "../world/draft.ts";
import { type LossReason, NETWORK_CAPACITY, type NetworkPacket, isCut } from "../world/network.ts";
import { isAlive } from "../world/host.ts";
import { hostOf } from "../world/world.ts";

/** The largest factor by which a reordered message's latency is multiplied. */
const MAX_DELAY_FACTOR = 4;

export function send(draft: WorldDraft, message: RaftMessage): void {
  const { network, random } = draft;
  const packet = newPacket(draft, message);
  emitFact(draft, { type: "sent", packet });
  const reason = lostAtOnce(draft, message);
  if (reason !== undefined) return losePacket(draft, packet, reason);

  putInFlight(draft, packet);
  if (random.happens(network.duplication)) {
    const again = { ...newPacket(draft, message), inOrder: false, duplicateOf: packet.id };
    emitFact(draft, { type: "sent", packet: again });
    putInFlight(draft, again);
  }
}

/** Reports the loss. The sender of a snapshot is notified, or it would wait forever. */
export function losePacket(draft: WorldDraft, packet: NetworkPacket, reason: LossReason): void {
  emitFact(draft, { type: "lost", packet, reason });
  reportSnapshot(draft, packet, false);
}

/** Queues the packet by its arrival time. Of two that are due together, the older arrives first. */
export function putInFlight(draft: WorldDraft, packet: NetworkPacket): void {
  const { inFlight } = draft.network;
  const { arrivesAt, id } = packet;
  const place = firstIndexWhere(0, inFlight.length, (index) => {
    const other = inFlight[index];
    if (other === undefined || other.arrivesAt < arrivesAt) return true;
    return other.arrivesAt === arrivesAt && other.id <= id;
  });
  inFlight.splice(place, 0, packet);
}

/** As in etcd, the transport tells the sender whether its snapshot arrived. */
export function reportSnapshot(
  draft: WorldDraft,
  { message }: NetworkPacket,
  succeeded: boolean,
): void {
  if (message.type !== "install-snapshot" || !isAlive(hostOf(draft, message.from))) return;
  const host = editableHost(draft, message.from);
  host.inbox = [...host.inbox, { type: "report-snapshot", node: message.to, succeeded }];
  // The process handles the report once its current step is done.
  if (host.status === "running" && host.pendingWrite === undefined) host.dueAt = draft.now;
}

function newPacket(draft: WorldDraft, message: RaftMessage): NetworkPacket {
  const { network, random, now } = draft;
  const { from, to } = message;
  const { latency, jitter } =
    network.slow.find((path) => path.from === from && path.to === to) ?? network;
  const delay = random.between(latency, latency + jitter);
  const inOrder = !random.happens(network.reordering);

  // The newest packet on this path that must stay in order.
  const ahead = network.inFlight.find(
    (other) => other.inOrder && other.message.from === from && other.message.to === to,
  );
  const arrivesAt = inOrder
    ? Math.max(now + delay, ahead?.arrivesAt ?? 0)
    : now + delay * random.between(1, MAX_DELAY_FACTOR);
  const id = network.nextId;
  network.nextId += 1;

  return { id, message, sentAt: now, arrivesAt, inOrder };
}

function lostAtOnce(
  { network, random }: WorldDraft,
  { from, to }: RaftMessage,
): LossReason | undefined {
  if (isCut(network, from, to)) return "cut";
  if (random.happens(network.loss)) return "loss";
  return network.inFlight.length >= NETWORK_CAPACITY ? "overflow" : undefined;
}
