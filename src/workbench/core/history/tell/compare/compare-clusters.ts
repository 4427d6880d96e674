/** Shows where several exporters of one cluster disagree. It does not decide which one is right. */
import { type Instant, compareNames, since } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  assess,
  nameOf,
  statusOf,
} from "#viewer/core/cluster/index.ts";

/** One node's status and term, as an exporter reports them. */
export interface ReportedStatus {
  /** `missing`: the exporter lists its members, and the node is not among them. */
  readonly status: Exclude<NodeStatus, "unknown" | "ghost"> | "missing";
  readonly term?: number;
}

export interface NodeComparison {
  readonly uuid: string;
  /** The node's name, safe to display. */
  readonly name: string;
  /** What each exporter reports of the node; undefined for one that reports nothing of it. */
  readonly reports: readonly (ReportedStatus | undefined)[];
  readonly differs: boolean;
}

export interface ClusterComparison {
  /** The compared nodes, sorted by name. Those beyond the limit are counted in `omittedNodes`. */
  readonly nodes: readonly NodeComparison[];
  readonly omittedNodes: number;
  /** For each exporter, the names of the leaders; undefined if it does not know who leads. */
  readonly leaders: readonly (readonly string[] | undefined)[];
  readonly leadersDiffer: boolean;
}

/**
 * Compares the clusters that several exporters report, listing at most `most` nodes. An item of
 * `clusters` is undefined if that exporter has no current state.
 */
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

/**
 * Returns a node's status and term for comparing, or undefined if they are not known. If the
 * exporter has listed its members (`isDescribed`), a node that it lacks counts as `missing`.
 */
export function reportedStatusOf(
  node: ClusterNode | undefined,
  isDescribed: boolean,
): ReportedStatus | undefined {
  if (node === undefined) return isDescribed ? { status: "missing" } : undefined;
  if (node.isStale) return undefined;
  const status = statusOf(node);
  if (status === "ghost" || status === "unknown") return undefined;
  const term = node.raft?.term;
  // Leave out the term of an inactive node, since it is out of date.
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

/** Whether the exporters' values differ. An exporter that reports nothing is ignored. */
function haveDifferences(words: readonly (string | number | undefined)[]): boolean {
  return new Set(words.filter((word) => word !== undefined)).size > 1;
}

/** A difference younger than this counts as settling: one exporter may just be lagging. */
export const SETTLING_MS = 500;

export interface Difference {
  readonly lastedMs: number;
  readonly isSettling: boolean;
}

const LEADERS = Symbol("who leads");

/** Measures how long exporters have disagreed: a short difference may just be settling. */
export class OngoingDifferences {
  readonly #since = new Map<string | typeof LEADERS, Instant>();

  /** Notes the current differences. `now` must not go backwards. */
  update({ nodes, leadersDiffer }: ClusterComparison, now: Instant): void {
    this.#note(LEADERS, leadersDiffer, now);
    const uuids = new Set<string>();
    for (const { uuid, differs } of nodes) {
      uuids.add(uuid);
      this.#note(uuid, differs, now);
    }
    for (const key of this.#since.keys()) {
      if (key !== LEADERS && !uuids.has(key)) this.#since.delete(key);
    }
  }

  /** The difference on that node; undefined if there is none. */
  onNode(uuid: string, now: Instant): Difference | undefined {
    return this.#of(uuid, now);
  }

  onLeaders(now: Instant): Difference | undefined {
    return this.#of(LEADERS, now);
  }

  #note(key: string | typeof LEADERS, differs: boolean, now: Instant): void {
    if (!differs) {
      this.#since.delete(key);
    } else if (!this.#since.has(key)) {
      this.#since.set(key, now);
    }
  }

  #of(key: string | typeof LEADERS, now: Instant): Difference | undefined {
    const began = this.#since.get(key);
    if (began === undefined) return undefined;
    const lastedMs = since(began, now);
    return { lastedMs, isSettling: lastedMs < SETTLING_MS };
  }
}
