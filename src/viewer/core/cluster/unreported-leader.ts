/**
 * Infers unreported leaders and members from the messages that they send.
 *
 * For example, the leader went down 2 s ago, and b, which is still reported as a follower, sends
 * heartbeats. "No leader" would probably be false, so b's role becomes `unknown`: it may lead.
 *
 * A *doubted* leader is one that was later reported as `unknown`. Its own heartbeats end the doubt,
 * and another node's end its role. A *ghost* is a node that only events have named.
 */
import { type Instant, since } from "../base/index.ts";
import { type EventMessage, originTraits, requestKindOf, isLeaderKind } from "../protocol/index.ts";
import {
  type ClusterNode,
  actsAsLeader,
  isDeposed,
  isDoubted,
  isMember,
  withInferred,
} from "./cluster-node.ts";
import type { Cluster } from "./cluster.ts";
import { fallenSilent, isNewSignOfLife, keepsSending, removedMember } from "./removed-members.ts";

/** The parts of a cluster that are needed to interpret an event. */
type EventContext = Pick<Cluster, "nodes" | "counts" | "omitsBlanks"> & {
  readonly origin?: Cluster["origin"] | undefined;
  readonly removed?: Cluster["removed"] | undefined;
  readonly leaderlessSince?: Instant | undefined;
};

/** Wait this long before inferring, to ignore late messages of an old leader or removed node. */
export const UNREPORTED_MS = 2_000;
const NONE: readonly ClusterNode[] = [];

/** True if the event names no new node, and changes none. */
export function saysNothingNew(cluster: EventContext, event: EventMessage, at: Instant): boolean {
  const { nodes } = cluster;
  const sender = nodes.get(event.source);
  const former = sender?.isDescribed ? undefined : removedMember(cluster, event.source);
  const isSenderNews = former
    ? isNewSignOfLife(former, at) || (sender === undefined && keepsSending(former, event, at))
    : sender === undefined && event.source !== "";

  return (
    !isSenderNews &&
    (event.target === "" ||
      nodes.has(event.target) ||
      removedMember(cluster, event.target) !== undefined) &&
    fallenSilent(cluster, at).length === 0 &&
    nodesChangedBy(cluster, event, at, sender).length === 0
  );
}

/** Returns updated copies of the nodes that the event changes. */
export function nodesChangedBy(
  cluster: EventContext,
  event: EventMessage,
  at: Instant,
  node = cluster.nodes.get(event.source),
): readonly ClusterNode[] {
  if (node === undefined) return NONE;
  if (isNewPeer(cluster, node, event, at)) {
    return [withInferred(node, { takenFor: "unlisted peer" })];
  }

  // In merged local views, the members report their own roles.
  if (node.inferred.view?.isOwn === false) return NONE;
  if (node.isInactive || !isLeaderKind(event.details)) return NONE;

  // From here on, the sender acts as a leader.
  const mayPassForBlank =
    cluster.omitsBlanks === "maybe" && node.isStateless && !actsAsLeader(node);
  if (mayPassForBlank && node.role === "unknown") {
    return [asActingLeader(node), ...deposedLeaders(cluster, at)];
  }

  const endsAbsence = node.inferred.absence !== undefined || cluster.counts.lastLeaders > 0;
  if (endsAbsence && node.role === "unknown" && (event.outcome ?? "delivered") === "delivered") {
    return withHiddenLeader(cluster, node);
  }

  if (isDoubted(node)) return [withoutDoubt(node)];
  // A late call of the term in which it was deposed shows no hidden leader.
  if (isDeposed(node) && event.payload?.["term"] === node.raft?.term) return NONE;

  const deposed = deposedLeaders(cluster, at);
  const isHidden =
    node.role === "follower" && (deposed.length > 0 || isUnreportedLeader(cluster, node, at));
  return isHidden ? [...deposed, asActingLeader(withoutRole(node, at))] : deposed;
}

function asActingLeader(node: ClusterNode): ClusterNode {
  return withInferred(node, { takenFor: "acting leader" });
}

/**
 * Updates the absent nodes when `leader`, which has no reported role, sends a leader's message. It
 * is no longer absent, and no other absent node counts as the last leader.
 */
function withHiddenLeader({ nodes }: EventContext, leader: ClusterNode): readonly ClusterNode[] {
  return [...nodes.values()].flatMap((node): ClusterNode | [] => {
    const { absence } = node.inferred;
    if (absence === undefined) return [];
    if (node === leader) return withInferred(node, { absence: undefined });
    if (!absence.isLastLeader) return [];
    return withInferred(node, { absence: { ...absence, isLastLeader: false } });
  });
}

/** Returns updated copies of the doubted leaders, once another node seems to lead. */
export function deposedLeaders(
  { nodes, counts }: EventContext,
  at: Instant,
): readonly ClusterNode[] {
  if (counts.doubted === 0) return NONE;
  const doubted = [...nodes.values()].filter(isDoubted);
  return doubted.map((node) => withoutRole(node, at));
}

export function withoutDoubt(node: ClusterNode): ClusterNode {
  return isDoubted(node) ? withInferred(node, { takenFor: undefined }) : node;
}

/**
 * The listed followers that acted as leaders, once another member has won. Their exporter never saw
 * them lead, and so will not report them again.
 */
export function overtakenLeaders({ nodes }: EventContext, at: Instant): readonly ClusterNode[] {
  const follower = { role: "follower", changedAt: at, isFirstSight: true } as const;
  return [...nodes.values()]
    .filter((node) => actsAsLeader(node) && !node.isStateless)
    .map((node) => withInferred({ ...node, ...follower }, { takenFor: undefined }));
}

export function withoutRole(node: ClusterNode, at: Instant): ClusterNode {
  return { ...withoutDoubt(node), role: "unknown", hasSeveralRoles: false, changedAt: at };
}

/** Whether a ghost is a member. Clients don't keep exchanging heartbeats. */
function isNewPeer(
  cluster: EventContext,
  node: ClusterNode,
  { details, outcome = "delivered" }: EventMessage,
  at: Instant,
): boolean {
  const { counts, origin } = cluster;
  const { uuid, namedAt } = node;
  if (namedAt === undefined || isMember(node) || counts.listed === 0) return false;
  if (removedMember(cluster, uuid)?.isDeleted) return false;
  const replicates = outcome === "delivered" && isLeaderKind(requestKindOf(details));
  return replicates && since(namedAt, at) >= UNREPORTED_MS && originTraits(origin).mayOmitMembers;
}

/**
 * Whether a follower that sends a leader's messages has become leader without being reported, as
 * happens with some exporters. This is assumed once the cluster has had no leader for a while.
 * Candidates are not checked, because their win is reported soon.
 */
function isUnreportedLeader(
  { leaderlessSince }: EventContext,
  node: ClusterNode,
  at: Instant,
): boolean {
  // Every node starts as a follower in term 0, so this one has never reported a real role.
  if (node.raft?.term === 0) return true;
  return leaderlessSince !== undefined && since(leaderlessSince, at) >= UNREPORTED_MS;
}
