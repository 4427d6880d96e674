/** The current state of a cluster, built from messages. */
import type { Instant } from "../base/index.ts";
import { type LogPosition, type Origin, originTraits } from "../protocol/index.ts";
import { type ClusterNode, type NamedNode, isLeading } from "./cluster-node.ts";
import type { InterpretedChange } from "./interpreted-message.ts";
import type { KnownCut } from "./known-cuts.ts";
import { NO_VOTERS, type VoterCounts } from "./voter-counts.ts";

export interface Cluster {
  readonly nodes: ReadonlyMap<string, ClusterNode>;
  /** The system that the data comes from, if the source says so. */
  readonly origin?: Origin | undefined;
  /** All cut links, if the source lists them. */
  readonly cuts?: readonly KnownCut[] | undefined;
  /** Whether a `state` or `nodechange` has arrived on this connection. */
  readonly isDescribed: boolean;
  /** Whether a node without a state is a follower on this connection; see `omitted-blanks.ts`. */
  readonly omitsBlanks?: boolean | "maybe" | undefined;
  readonly counts: VoterCounts;
  /** When the current leaderless period began. Absent if there is, or may be, a leader. */
  readonly leaderlessSince?: Instant | undefined;
  /** When the cluster was first known to have lost its majority. */
  readonly noMajoritySince?: Instant | undefined;
  /** The end of the stream's abridged past, which has only votes and changes of role. */
  readonly abridgedUntil?: Instant | undefined;
  /** When `origin.reach` last ended: from then on, the exporters knew of no cut. */
  readonly reachEndedAt?: Instant | undefined;
  /** The `order` of the next node that appears. */
  readonly nextOrder: number;
  /** The last members that were removed. They may never learn of it, and go on asking for votes. */
  readonly removed?: readonly RemovedMember[] | undefined;
  readonly voterChange?: VoterChange | undefined;
}

/** The last change of the number of voters. */
export interface VoterChange {
  readonly at: Instant;
  /** The node that gained or lost its vote, if a `nodechange` named it. */
  readonly uuid: string | undefined;
  /** The end of the newest log at that time. */
  readonly log: LogPosition | undefined;
  /** The member that reported the change, and so knows of it. */
  readonly reporter: string | undefined;
}

export interface RemovedMember extends NamedNode, Pick<ClusterNode, "requests"> {
  /** A `delete` removed it. Otherwise a `state` left it out, perhaps by mistake. */
  readonly isDeleted: boolean;
  /** When it last sent an event after its removal, to within a second. */
  readonly sentAt?: Instant;
}

/** What a cluster and its draft have in common. */
export type KnownNodes = Pick<Cluster, "nodes" | "counts" | "omitsBlanks"> & {
  readonly origin?: Origin | undefined;
  readonly cuts?: readonly KnownCut[] | undefined;
  readonly abridgedUntil?: Instant | undefined;
  readonly voterChange?: VoterChange | undefined;
};

/** One node before and after a change. `before` is absent if it joined, `after` if it left. */
export interface ClusterChange extends Pick<InterpretedChange, "lastCallAt" | "ledUntil"> {
  readonly at: Instant;
  readonly before?: ClusterNode;
  readonly after?: ClusterNode;
  /** Set if an `add` or a `delete` said that the node joined or left. */
  readonly isAnnounced?: true;
  /** Set if the change comes from an abridged past, or from the `state` that ends that past. */
  readonly isPast?: true;
  /** Set if the change came right after a silence, at any time of which it may have happened. */
  readonly followsGap?: true;
}

export const EMPTY_CLUSTER: Cluster = {
  nodes: new Map(),
  isDescribed: false,
  nextOrder: 0,
  counts: NO_VOTERS,
};

/** The most nodes in a cluster, and the most ghosts: nodes that only events have named. */
export const CLUSTER_LIMIT = 20_000;
export const GHOST_LIMIT = 2_000;
export const REMOVED_LIMIT = 16;
/** Health and silence are not judged in larger clusters, because each check reads every node. */
export const JUDGED_NODES_LIMIT = 1_000;
/** Larger clusters are not read as daemons' own views: that work grows with the square of the nodes. */
export const LOCAL_VIEW_NODES_LIMIT = 64;

/** Whether the source covers many Raft groups without naming the one whose roles it reports. */
export function showsMetadata({ origin }: Cluster): boolean {
  return origin?.status?.headline !== undefined && origin.name === undefined;
}

/** Whether the cluster was reconstructed from its members' log files. */
export function isFromLogs({ origin }: Pick<KnownNodes, "origin">): boolean {
  return originTraits(origin).isLogs;
}

export function leadersOf(cluster: Cluster): readonly ClusterNode[] {
  return [...cluster.nodes.values()].filter(isLeading);
}
