/** Actions on network paths and on messages in flight. */
import type { ActionRefusal } from "../inputs/action.ts";
import type { WorldDraft } from "../world/draft.ts";
import type { NetworkPacket, NetworkPath } from "../world/network.ts";

export function cutPath({ network }: WorldDraft, { from, to }: NetworkPath): ActionRefusal {
  if (from === to) return "A node needs no path to itself.";
  if (!network.cuts.some((cut) => cut.from === from && cut.to === to)) {
    network.cuts = [...network.cuts, { from, to }];
  }
  return undefined;
}

export function setRate(
  { network }: WorldDraft,
  { type, permille }: { type: "loss" | "duplication" | "reordering"; permille: number },
): ActionRefusal {
  network[type] = permille;
  return undefined;
}

/** Takes the message with this id out of the network, and passes it to `handle`. */
export function withMessage(
  { network }: WorldDraft,
  id: number,
  handle: (packet: NetworkPacket) => void,
): ActionRefusal {
  const index = network.inFlight.findIndex((packet) => packet.id === id);
  const [packet] = index === -1 ? [] : network.inFlight.splice(index, 1);
  if (packet === undefined) return `Message ${id} is not on its way.`;
  handle(packet);
  return undefined;
}
