/** How many messages a node exchanged with each other node. */
import type { Timeline } from "../../../core/stream/timeline/index.ts";

export interface Peer {
  readonly uuid: string;
  /** From the node to this peer. */
  readonly sent: number;
  /** From this peer to the node. */
  readonly received: number;
}

/** The busiest first. A node that sends to itself is its own peer. */
export function peersOf({ uuids, traffic }: Timeline, uuid: string): readonly Peer[] {
  const number = uuids.find(uuid);
  const peers = new Map<number, Peer>();
  const add = (peer: number, sent: number, received: number): void => {
    const before = peers.get(peer) ?? { uuid: uuids.textOf(peer), sent: 0, received: 0 };
    peers.set(peer, {
      ...before,
      sent: before.sent + sent,
      received: before.received + received,
    });
  };
  const { source, target, count } = traffic.edges;
  for (const [edge, from] of source.entries()) {
    const to = target[edge] ?? 0;
    if (from === number) add(to, count[edge] ?? 0, 0);
    if (to === number) add(from, 0, count[edge] ?? 0);
  }
  return [...peers.values()].toSorted((a, b) => b.sent + b.received - (a.sent + a.received));
}
