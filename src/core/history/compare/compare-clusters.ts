/** Shows where several exporters of one cluster disagree. None of them is right by itself. */
import { compareNames } from "../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  assess,
  nameOf,
  statusOf,
} from "../../stream/cluster/index.ts";

/** One node's status and term, as an exporter reports them. */
export interface ReportedStatus {
  /** `missing`: the exporter describes its members, and the node is none. */
  readonly status: Exclude<NodeStatus, "unknown" | "ghost"> | "missing";
  readonly term?: number;
}

export interface NodeComparison {
  readonly uuid: string;
  /** Safe to display. */
  readonly name: string;
  /** By exporter; undefined if it reports nothing of the node. */
  readonly reports: readonly (ReportedStatus | undefined)[];
  readonly differs: boolean;
}

export interface ClusterComparison {
  /** Sorted by name, as people count; limited. */
  readonly nodes: readonly NodeComparison[];
  readonly omittedNodes: number;
  /** The names of the leaders, by exporter; undefined if it does not know who leads. */
  readonly leaders: readonly (readonly string[] | undefined)[];
  readonly leadersDiffer: boolean;
}

/** `clusters`: by exporter; undefined for one without a current state. */
export function compareClusters(
  clusters: readonly (Cluster | undefined)[],
  most: number,
): ClusterComparison {
  const nodes = new Map<string, ClusterNode>();
  for (const cluster of clusters) {
    for (const node of cluster?.nodes.values() ?? []) {
      // The first exporter that names a node decides its name.
      const isNamed = (nodes.get(node.uuid)?.commonName ?? "") !== "";
      if (node.isDescribed && !isNamed) nodes.set(node.uuid, node);
    }
  }
  const lines = [...nodes.values()]
    .map((node) => lineOf(node, clusters))
    .toSorted((a, b) => compareNames(a.name, b.name));
  const leaders = clusters.map((cluster) => cluster && leaderUuidsOf(cluster));
  return {
    nodes: lines.slice(0, most),
    omittedNodes: Math.max(0, lines.length - most),
    leaders: leaders.map((all) => all?.map((uuid) => nameIn(nodes, uuid))),
    leadersDiffer: haveDifferences(leaders.map((all) => all?.join(" "))),
  };
}

/** True if both may be the same cluster: they share a node, or one has none yet. */
export function hasCommonNodes(a: Cluster, b: Cluster): boolean {
  if (a.nodes.size === 0 || b.nodes.size === 0) return true;
  return [...b.nodes.keys()].some((uuid) => a.nodes.has(uuid));
}

function lineOf(node: ClusterNode, clusters: readonly (Cluster | undefined)[]): NodeComparison {
  const { uuid } = node;
  const reports = clusters.map(
    (cluster) => cluster && reportedStatusOf(cluster.nodes.get(uuid), cluster.isDescribed),
  );
  const statuses = reports.map((report) => report?.status);
  const terms = reports.map((report) => report?.term);
  return {
    uuid,
    name: nameOf(node),
    reports,
    differs: haveDifferences(statuses) || haveDifferences(terms),
  };
}

/** `isDescribed`: the exporter has described its members, so others are missing. */
export function reportedStatusOf(
  node: ClusterNode | undefined,
  isDescribed: boolean,
): ReportedStatus | undefined {
  if (node === undefined) return isDescribed ? { status: "missing" } : undefined;
  if (node.isStale) return undefined;
  const status = statusOf(node);
  if (status === "ghost" || status === "unknown") return undefined;
  const term = node.raft?.term;
  // An inactive node's term is out of date.
  return term === undefined || status === "inactive" ? { status } : { status, term };
}

function leaderUuidsOf(cluster: Cluster): readonly string[] | undefined {
  const { leadership, claimants } = assess(cluster);
  if (leadership === "unknown") return undefined;
  return leadership === "none" ? [] : claimants.map(({ uuid }) => uuid).toSorted();
}

function nameIn(nodes: ReadonlyMap<string, ClusterNode>, uuid: string): string {
  const node = nodes.get(uuid);
  return node === undefined ? nameOf({ uuid, commonName: "" }) : nameOf(node);
}

/** An exporter that reports nothing contradicts nobody. */
function haveDifferences(words: readonly (string | number | undefined)[]): boolean {
  return new Set(words.filter((word) => word !== undefined)).size > 1;
}
