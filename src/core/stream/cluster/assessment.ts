/**
 * Says what is known of a cluster: who leads, is there a majority, how many more may fail. Header,
 * graph, tables, exports and the checks of their truth all ask here.
 */
import type { ClusterNode } from "./cluster-node.ts";
import type { Cluster } from "./cluster.ts";
import { isLeading, leadersOf } from "./cluster-status.ts";
import { type Answer, hasMajority, isCutOff, tolerableFailures } from "./voter-counts.ts";

export interface Assessment {
  /** `none`: it is known that nobody leads. */
  readonly leadership: "one" | "several" | "none" | "unknown";
  /** The nodes that claim to lead, also where that does not make them leaders. */
  readonly claimants: readonly ClusterNode[];
  readonly majority: Answer;
  /** How many more voters may fail; negative without a majority, undefined if it is not known. */
  readonly spare: number | undefined;
}

export function assess(cluster: Cluster): Assessment {
  const { counts, leaderlessSince } = cluster;
  const claimants = leadersOf(cluster);
  const majority = hasMajority(counts);
  const about = { claimants, majority, spare: tolerableFailures(counts) };
  if (claimants.length > 1) return { leadership: "several", ...about };
  if (leaderlessSince !== undefined) return { leadership: "none", ...about };
  // Without a majority a leader only claims to lead, or is one of the past.
  return { leadership: counts.leaders > 0 && majority !== "no" ? "one" : "unknown", ...about };
}

/** The reason why a node that runs can't do the work of its role. */
export type Obstacle = "cut off" | "no majority";

export function obstacleOf(node: ClusterNode, { counts }: Cluster): Obstacle | undefined {
  if (isCutOff(node)) return "cut off";
  // A single exporter knows only whether it reaches a majority itself.
  const isAboutIt = counts.exporters === 0 || node.isExporter;
  return isAboutIt && isLeading(node) && hasMajority(counts) === "no" ? "no majority" : undefined;
}
