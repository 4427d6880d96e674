/** The network: messages in flight, cuts, and the latency and reliability of its paths. */

import type { RaftMessage, NodeId } from "../../raft/index.ts";
import type { Microseconds } from "../inputs/time.ts";

/** A message in flight. */
export interface NetworkPacket {
  /** Unique, in the order of sending. */
  readonly id: number;
  readonly message: RaftMessage;
  readonly sentAt: Microseconds;
  readonly arrivesAt: Microseconds;
  /**
   * The packet keeps its order among those on its path. If false, it can overtake or be overtaken.
   */
  readonly inOrder: boolean;
  /** The packet that this one duplicates. */
  readonly duplicateOf?: number;
}

export type LossReason =
  /** Random loss. */
  | "loss"
  /** The path is cut, or one of its ends is isolated. */
  | "cut"
  /** The receiver is not running. */
  | "stopped"
  /** An action dropped this message. */
  | "dropped"
  /** The receiver's inbox, or the network, is full. */
  | "overflow"
  /** There is no such receiver. */
  | "nobody";

/** One direction of a connection. */
export interface NetworkPath {
  readonly from: NodeId;
  readonly to: NodeId;
}

interface SlowPath extends NetworkPath {
  readonly latency: Microseconds;
  readonly jitter: Microseconds;
}

export interface Network {
  /** Sorted by arrival, the next one last, so that it can be popped. */
  readonly inFlight: readonly NetworkPacket[];
  readonly nextId: number;
  readonly latency: Microseconds;
  readonly jitter: Microseconds;
  readonly loss: number;
  readonly duplication: number;
  readonly reordering: number;
  /** The groups of a partition; empty without one. Nodes in no group form one more. */
  readonly groups: readonly (readonly NodeId[])[];
  /** Hosts without any connection. */
  readonly isolated: readonly NodeId[];
  readonly cuts: readonly NetworkPath[];
  readonly slow: readonly SlowPath[];
}

/** The most messages that can be in flight. More are dropped, to limit the page's memory. */
export const NETWORK_CAPACITY = 20_000;

export function isCut(
  { groups, isolated, cuts }: Pick<Network, "groups" | "isolated" | "cuts">,
  from: NodeId,
  to: NodeId,
): boolean {
  if (isolated.length > 0 && (isolated.includes(from) || isolated.includes(to))) return true;
  if (cuts.some((cut) => cut.from === from && cut.to === to)) return true;
  return groups.length > 0 && groupOf(groups, from) !== groupOf(groups, to);
}

export function areLinked(network: Network, one: NodeId, other: NodeId): boolean {
  return one === other || (!isCut(network, one, other) && !isCut(network, other, one));
}

function groupOf(groups: readonly (readonly NodeId[])[], node: NodeId): number {
  return groups.findIndex((group) => group.includes(node));
}
