/** Sorts the members by their part in the situation: who reports, campaigns or is missing. */
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  isCandidate,
  isIsolated,
  isLearner,
  isSingleExporter,
  isTakingPart,
  isUnreachable,
  majorityOf,
  seesOnlyMinority,
  isFromLogs,
} from "#viewer/core/cluster/index.ts";
import { habitsOf } from "#viewer/core/protocol/index.ts";

export interface Members {
  /** The one node that reports to us, if other nodes may see the cluster differently. */
  readonly viewer: ClusterNode | undefined;
  /** The voters that the viewer lists as inactive, if all others are up. */
  readonly minority: Minority | undefined;
  /** Those that are asking for votes. */
  readonly candidates: readonly ClusterNode[];
  /** Those that are known to take no part. */
  readonly out: readonly ClusterNode[];
  /** Those that are out, or out of sight. Logs have none, since a file that ends proves nothing. */
  readonly missing: readonly MissingMember[];
}

export interface MissingMember {
  readonly node: ClusterNode;
  readonly how: "down" | "cut off" | "unreachable" | "silent";
}

interface Minority {
  readonly inactive: readonly ClusterNode[];
  /**
   * The inactive voters are a majority, so they may be running out of sight with a leader of their
   * own.
   */
  readonly mayBeCutOff: boolean;
}

export function membersByPart(cluster: Cluster): Members {
  const nodes = [...cluster.nodes.values()];
  const viewer = cluster.counts.exporters === 1 ? nodes.find(isSingleExporter) : undefined;
  const missing: MissingMember[] = [];
  for (const node of isFromLogs(cluster) ? [] : nodes) {
    const how = absenceOf(node);
    if (how !== undefined) missing.push({ node, how });
  }

  return {
    viewer,
    minority: viewer?.isInactive === false ? minorityAmong(nodes, cluster) : undefined,
    candidates: candidatesAmong(nodes, cluster),
    out: nodes.filter((node) => isTakingPart(node) === "no"),
    missing,
  };
}

/** The node that reports to us, if it reaches too few voters to know whether the others are led. */
export function confinedViewerOf(
  { nodes, counts }: Cluster,
  majority: Assessment["majority"],
): ClusterNode | undefined {
  if (seesOnlyMinority(counts)) return [...nodes.values()].find(({ isExporter }) => isExporter);
  return majority === "no" ? [...nodes.values()].find(isSingleExporter) : undefined;
}

function minorityAmong(nodes: readonly ClusterNode[], { counts }: Cluster): Minority | undefined {
  const inactive = nodes.filter((node) => node.isInactive && !isLearner(node));
  if (counts.up + inactive.length !== counts.voters) return undefined;
  return { inactive, mayBeCutOff: inactive.length >= majorityOf(counts) };
}

/**
 * The members that are asking for votes. In some systems the loser of an election keeps the role of
 * candidate, so there a candidate is left out if its term has had a leader. In other systems such a
 * candidate may be asking for pre-votes.
 */
function candidatesAmong(
  nodes: readonly ClusterNode[],
  { origin }: Cluster,
): readonly ClusterNode[] {
  const candidates = nodes.filter((node) => isCandidate(node) && !node.isInactive && !node.isStale);
  if (!habitsOf(origin).staysCandidate) return candidates;
  const won = new Set(
    nodes.map(({ role, raft }) => (role === "leader" ? raft?.term : raft?.lastLogTerm)),
  );
  return candidates.filter(({ raft }) => raft?.term === undefined || !won.has(raft.term));
}

function absenceOf(node: ClusterNode): MissingMember["how"] | undefined {
  if (node.isStale) return undefined;
  if (node.isInactive) return "down";
  if (isIsolated(node)) return "cut off";
  // Don't call a member unreachable while the others know its role: then only the source has lost
  // sight of it.
  const { absence } = node.inferred;
  if (isUnreachable(node) && (absence || node.role === "unknown")) return "unreachable";
  return absence && "silent";
}
