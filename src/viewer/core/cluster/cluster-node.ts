/**
 * A node as the stream shows it, which may differ from the truth, with its status and name. Its own
 * fields say what was reported, and when. What we conclude from that is kept apart, in `inferred`.
 */
import { type Instant, displayText } from "../base/index.ts";
import {
  type NodeFlag,
  type NodeRole,
  type RaftFacts,
  NODE_FIELDS,
  VALUE_LIMIT,
  type NodeFields,
  isCampaigning,
  lacksVote,
} from "../protocol/index.ts";
import type { Hearsay, HigherTerm, View } from "./interpreted-message.ts";
import type { SeenRequest } from "./seen-requests.ts";

/**
 * The *absence* of a member that normally reports its own state, but is now unreachable or silent.
 * `absences.ts` decides whether it may still lead.
 */
export interface MemberAbsence {
  readonly since: Instant;
  /** The node led until `since`. No successor was seen, and none can have been elected unseen. */
  readonly isLastLeader: boolean;
  /** The majority has gone on without it, so it doesn't lead. */
  readonly isLeftBehind: boolean;
}

/**
 * What the reports on a node have said. A *verdict* of the workbench, such as that a leader is
 * silent, comes as a report too. The reducer itself only corrects a `role` that can no longer be true,
 * and adds the flag `running` where a report implies it.
 */
interface ReportedFields extends NodeFields {
  readonly uuid: string;
  /**
   * The node's name as the exporter wrote it. It may be empty or hostile, so display it with
   * `nameOf`.
   */
  readonly commonName: string;
  readonly addr: string;
  /** The last reported role. An inactive node still has one. */
  readonly role: NodeRole | "unknown";
  readonly isInactive: boolean;
  /** Its state has the word `current`: it runs the exporter that we are connected to. */
  readonly isExporter: boolean;
  readonly flags: readonly NodeFlag[];
  /**
   * The words of its state that are neither roles nor flags. The inspector shows them as remarks.
   */
  readonly otherWords: readonly string[];
  /** Its state claimed several roles at once. */
  readonly hasSeveralRoles: boolean;
  readonly raft?: RaftFacts | undefined;
  /** The newest requests that clients have made of it. */
  readonly requests?: readonly SeenRequest[] | undefined;
}

/**
 * How and when those reports came. A ghost has had none, so it is neither listed nor stateless.
 * Otherwise any of these flags can go together.
 */
interface ArrivalFields {
  /** Its number in order of appearance: decides where it is first drawn, and never changes. */
  readonly order: number;
  /** The name to show if another member has the same one; see `distinct-names.ts`. */
  readonly distinctName?: string | undefined;
  /** False for a *ghost*: a node that appears in events but was never described. */
  readonly isDescribed: boolean;
  /** When an event first named a ghost. */
  readonly namedAt?: Instant | undefined;
  /** The node is in a complete member list: a `state` listed it, or it was added after one. */
  readonly isListed: boolean;
  /** Its exporter has listed it, but has given it no state; see `stateless-peers.ts`. */
  readonly isStateless?: true | undefined;
  /** The node was last reported before the connection was lost, so its state may be out of date. */
  readonly isStale: boolean;
  /** When its role or activity last changed while we watched; absent if it never did. */
  readonly changedAt?: Instant | undefined;
  /** The role was unknown before `changedAt`, so the node may have taken it earlier. */
  readonly isFirstSight?: boolean | undefined;
}

/**
 * What we take a node for, where no report settles its role:
 * - `unlisted peer`: a ghost that takes part in replication. It counts as a voter whose state is
 *   unknown.
 * - `doubted leader`: a leader that was later reported as `unknown`. It keeps its role until another
 *   node seems to lead.
 * - `acting leader`: a member without a role that has sent a leader's calls, and so is no blank
 *   follower.
 * - `restarted`: its process has just been started, and has shown no role yet. So it has won no
 *   election.
 */
type TakenFor = "unlisted peer" | "doubted leader" | "acting leader" | "restarted";

/** What we conclude about a node, though no exporter has said it. */
export interface Inferred {
  readonly takenFor: TakenFor | undefined;
  readonly absence: MemberAbsence | undefined;
  /** Set on the node whose own view the stream is, and on all nodes if such views are merged. */
  readonly view: View | undefined;
  /**
   * The reply with a higher term that deposed this leader. It is kept until the node's status
   * changes again.
   */
  readonly deposedBy: HigherTerm | undefined;
  /** Set if only another member has reported the end of its leadership. It led until `since`. */
  readonly hearsay: { readonly kind: Hearsay; readonly since: Instant } | undefined;
  /**
   * Only a list speaks of this former leader: it has sent nothing since its demotion, or ever. If
   * it is still a leader, it has not called since a win that was read after a stall.
   */
  readonly isUnheard: true | undefined;
}

export interface ClusterNode extends ReportedFields, ArrivalFields {
  /** A node's copies share this object until a conclusion changes. */
  readonly inferred: Inferred;
}

export const NOTHING_INFERRED: Inferred = {
  takenFor: undefined,
  absence: undefined,
  view: undefined,
  deposedBy: undefined,
  hearsay: undefined,
  isUnheard: undefined,
};

/**
 * Copies a node, and gives the copy every field in one order. Nodes that gain their fields one by
 * one have many hidden classes, which slows down all code that reads them.
 */
export function copyNode(node: ClusterNode): {
  -readonly [Name in keyof Required<ClusterNode>]: ClusterNode[Name];
} {
  return {
    uuid: node.uuid,
    commonName: node.commonName,
    addr: node.addr,
    role: node.role,
    isInactive: node.isInactive,
    isExporter: node.isExporter,
    flags: node.flags,
    otherWords: node.otherWords,
    hasSeveralRoles: node.hasSeveralRoles,
    raft: node.raft,
    requests: node.requests,

    order: node.order,
    distinctName: node.distinctName,
    isDescribed: node.isDescribed,
    namedAt: node.namedAt,
    isListed: node.isListed,
    isStateless: node.isStateless,
    isStale: node.isStale,
    changedAt: node.changedAt,
    isFirstSight: node.isFirstSight,

    inferred: node.inferred,
  };
}

/** Returns a copy of the node with these conclusions changed. */
export function withInferred(node: ClusterNode, changes: Partial<Inferred>): ClusterNode {
  const copy = copyNode(node);
  copy.inferred = { ...node.inferred, ...changes };
  return copy;
}

/** The estimated size of a node, excluding its strings. */
const NODE_BYTES = 250;

/** The estimated size of one entry in `raft.lastEntries`, as a number of characters. */
const ENTRY_CHARACTERS = 128;

export function bytesOfNode(node: ClusterNode): number {
  const { uuid, otherWords, raft } = node;
  let characters = uuid.length + (raft?.votedFor?.length ?? 0);
  characters += node.distinctName?.length ?? 0;
  characters += ENTRY_CHARACTERS * (raft?.lastEntries?.length ?? 0);
  characters += (raft?.stored?.length ?? 0) + 3 * VALUE_LIMIT * (node.requests?.length ?? 0);

  for (const name of NODE_FIELDS) {
    const value = node[name];
    if (typeof value === "string") characters += value.length;
  }

  for (const word of otherWords) characters += word.length;
  return NODE_BYTES + 2 * characters;
}

const NAME_LENGTH = 48;
const UUID_LENGTH = 8;

/** A node's status for people: its role, unless the node is inactive or nobody described it. */
export type NodeStatus = NodeRole | "inactive" | "unknown" | "ghost";

export function statusOf(node: ClusterNode): NodeStatus {
  if (!node.isDescribed) return "ghost";
  if (node.isInactive) return "inactive";
  return isUnreachable(node) && node.role !== "leader" ? "unknown" : node.role;
}

export type NamedNode = Pick<ClusterNode, "uuid" | "commonName" | "distinctName">;

/** The node's name, or the beginning of its uuid. Safe to display. */
export function nameOf(node: NamedNode): string {
  if (node.distinctName !== undefined) return node.distinctName;
  return node.commonName.trim() === ""
    ? displayText(node.uuid, UUID_LENGTH)
    : displayText(node.commonName, NAME_LENGTH);
}

/** The node was reported as leader on this connection, and is not inactive. */
export function isLeading(node: ClusterNode): boolean {
  return node.role === "leader" && !node.isInactive && !node.isStale;
}

/** The node is taken for a member: it was described, or it is a ghost that replicates. */
export function isMember({ isDescribed, inferred }: ClusterNode): boolean {
  return isDescribed || inferred.takenFor === "unlisted peer";
}

export function isDoubted({ inferred }: ClusterNode): boolean {
  return inferred.takenFor === "doubted leader";
}

export function actsAsLeader({ inferred }: ClusterNode): boolean {
  return inferred.takenFor === "acting leader";
}

/** A reply has deposed this leader, and it has yet to report the higher term itself. */
export function isDeposed({ role, raft, inferred: { deposedBy } }: ClusterNode): boolean {
  return (
    role === "follower" && deposedBy !== undefined && (raft?.term ?? Infinity) < deposedBy.term
  );
}

/** Only the demos know that a member is frozen, and say so beside `inactive`. */
export function isFrozen({ isInactive, otherWords }: ClusterNode): boolean {
  return isInactive && otherWords.some((word) => word === "paused" || word === "frozen");
}

/** Whether the node is a candidate, or a pre-candidate, which first asks whether it could win. */
export function isCandidate({ role }: Pick<ClusterNode, "role">): boolean {
  return isCampaigning(role);
}

/** The node has no vote: a flag says so, or its role has none. */
export function isLearner(node: Pick<ClusterNode, "flags"> & { role?: NodeStatus }): boolean {
  return node.flags.includes("learner") || lacksVote(node.role);
}

/** The node was last reported as cut off from the others. */
export function isIsolated(node: Pick<ClusterNode, "flags">): boolean {
  return node.flags.includes("isolated");
}

/** The node is known to run, and to be cut off from the others. */
export function isCutOff(node: ClusterNode): boolean {
  return !node.isInactive && !node.isStale && isIsolated(node);
}

/** The source can't reach the node: whether it is up is not known. */
export function isUnreachable(node: Pick<ClusterNode, "flags">): boolean {
  return node.flags.includes("unreachable");
}

/** The source lists it as leader, but its messages have stopped. Only printed lines miss others. */
export function isSilentLeader(node: Pick<ClusterNode, "flags">): boolean {
  return node.flags.includes("silent") && !isUnreachable(node);
}

/** Since when a leader that fell silent has sent nothing. It may be listed as a follower by now. */
export function silentSince(node: ClusterNode): Instant | undefined {
  const { absence, hearsay, isUnheard } = node.inferred;
  if (isSilentLeader(node)) return absence?.since;
  return isUnheard && hearsay?.kind === "silent" ? hearsay.since : undefined;
}

/** Whether the source lacks this node's view of which peers it can reach. */
export function isUnasked(node: Pick<ClusterNode, "flags">): boolean {
  return isUnreachable(node) || node.flags.includes("unasked");
}

/** Whether this node's own log is missing from the analysed logs. */
export function lacksLog(node: Pick<ClusterNode, "flags">): boolean {
  return node.flags.includes("no log of its own");
}

export function saysLeaderless(node: Pick<ClusterNode, "flags">): boolean {
  return node.flags.includes("leaderless");
}
