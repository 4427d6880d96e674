/** Actions on network paths and on messages in flight. */

import type { ActionHandlers, ActionRefusal } from "./host-actions.ts";
import type { WorldDraft } from "../world/draft.ts";
import type { NetworkPacket, NetworkPath } from "../world/network.ts";
import { putInFlight, losePacket } from "../world/send.ts";

export const NETWORK_ACTIONS = {
  isolate({ network }, { node }) {
    if (!network.isolated.includes(node)) {
      network.isolated = [...network.isolated, node].toSorted((a, b) => a - b);
    }
    return undefined;
  },

  reconnect({ network }, { node }) {
    network.isolated = network.isolated.filter((other) => other !== node);
    network.cuts = network.cuts.filter(({ from, to }) => from !== node && to !== node);
    return undefined;
  },

  partition({ network }, { groups }) {
    const named = groups.flat();
    if (new Set(named).size < named.length) return "A node can be in one group only.";
    network.groups = groups;
    return undefined;
  },

  cut: cutPath,

  "cut-link": (draft, { from, to }) =>
    cutPath(draft, { from, to }) ?? cutPath(draft, { from: to, to: from }),

  "heal-link"({ network }, { from, to, both }) {
    const left = network.cuts.filter(
      (cut) =>
        !(cut.from === from && cut.to === to) && !(both && cut.from === to && cut.to === from),
    );
    if (left.length === network.cuts.length) return "This link has no cut of its own.";
    network.cuts = left;
    return undefined;
  },

  /** A path with the network's own latency is no longer a slow path. */
  "slow-path"({ network }, { from, to, latency, jitter }) {
    const others = network.slow.filter((path) => path.from !== from || path.to !== to);
    const isUsual = latency === network.latency && jitter === network.jitter;
    network.slow = isUsual ? others : [...others, { from, to, latency, jitter }];
    return undefined;
  },

  latency({ network }, { latency, jitter }) {
    network.latency = latency;
    network.jitter = jitter;
    return undefined;
  },

  loss: setRate,
  duplication: setRate,
  reordering: setRate,

  heal({ network }) {
    network.groups = [];
    network.isolated = [];
    network.cuts = [];
    network.slow = [];
    return undefined;
  },

  "drop-message": (draft, { id }) =>
    withMessage(draft, id, (packet) => losePacket(draft, packet, "dropped")),

  /** A delayed message may be overtaken. Otherwise it would hold up everything behind it. */
  "delay-message": (draft, { id, by }) =>
    withMessage(draft, id, (packet) => {
      putInFlight(draft, { ...packet, arrivesAt: packet.arrivesAt + by, inOrder: false });
    }),
} satisfies ActionHandlers;

function cutPath({ network }: WorldDraft, { from, to }: NetworkPath): ActionRefusal {
  if (from === to) return "A node needs no path to itself.";
  if (!network.cuts.some((cut) => cut.from === from && cut.to === to)) {
    network.cuts = [...network.cuts, { from, to }];
  }
  return undefined;
}

function setRate(
  { network }: WorldDraft,
  { type, permille }: { type: "loss" | "duplication" | "reordering"; permille: number },
): ActionRefusal {
  network[type] = permille;
  return undefined;
}

/** Takes the message out of the network. */
function withMessage(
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
