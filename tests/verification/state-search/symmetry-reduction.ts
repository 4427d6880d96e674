/**
 * Nodes 2 and 3 are interchangeable, because the first candidate is always called node 1. So a
 * world and the same one with the two ids swapped count as one.
 */

import type { CheckHistory } from "#classroom/core/invariants/history.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import type { Disk, RaftMessage, NodeId, RaftNode } from "#classroom/core/raft/index.ts";
import type { CheckedNode } from "#classroom/core/invariants/index.ts";

export function mirroredId(id: NodeId): NodeId {
  if (id === 2) return 3;
  return id === 3 ? 2 : id;
}

export function mirroredMessage(message: RaftMessage): RaftMessage {
  return { ...message, from: mirroredId(message.from), to: mirroredId(message.to) };
}

export function mirroredSeen({ id, node, disk, hasLostDisk }: CheckedNode): CheckedNode {
  const mirrored = mirroredNode(requireValue(node, `node ${id}`));
  return { id: mirroredId(id), node: mirrored, disk: mirroredDisk(disk), hasLostDisk };
}

/** Entries contain no ids, because the members never change here. */
function mirroredNode(node: RaftNode): RaftNode {
  const id = mirroredId(node.id);
  return {
    ...node,
    id,
    options: { ...node.options, id },
    vote: mirroredId(node.vote),
    leader: mirroredId(node.leader),
    votes: node.votes.map((ballot) => ({ ...ballot, node: mirroredId(ballot.node) })),
    progress: node.progress
      .map((known) => ({ ...known, node: mirroredId(known.node) }))
      .toSorted((one, other) => one.node - other.node),
  };
}

function mirroredDisk(disk: Disk): Disk {
  return { ...disk, vote: mirroredId(disk.vote) };
}

export function mirroredHistory({
  leaders,
  entries,
  committed,
  lastCommitted,
}: CheckHistory): CheckHistory {
  return {
    leaders: new Map([...leaders].map(([term, node]) => [term, mirroredId(node)])),
    entries: withMirroredNodes(entries),
    committed: withMirroredNodes(committed),
    lastCommitted,
  };
}

function withMirroredNodes<T extends { readonly node: NodeId }>(
  map: ReadonlyMap<number, T>,
): Map<number, T> {
  return new Map([...map].map(([key, value]) => [key, { ...value, node: mirroredId(value.node) }]));
}
