/**
 * Says what is known of a cluster: who leads, is there a majority, how many more may fail. Header,
 * graph, tables, exports and the checks of their truth all ask here.
 */
import type { ClusterNode } from "./cluster-node.ts";
import type { Cluster } from "./cluster.ts";
import { isLeading, leadersOf } from "./cluster-status.ts";
import {
  type Answer,
  type VoterCounts,
  hasMajority,
  isCutOff,
  isLeaderless,
  tolerableFailures,
} from "./voter-counts.ts";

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
  const { counts } = cluster;
  const claimants = leadersOf(cluster);
  const leadership = leadershipOf(counts, claimants.length);
  return { leadership, claimants, majority: hasMajority(counts), spare: tolerableFailures(counts) };
}

/** `claimants`: how many nodes claim to lead. */
export function leadershipOf(counts: VoterCounts, claimants: number): Assessment["leadership"] {
  if (claimants > 1) return "several";
  if (isLeaderless(counts) === "yes") return "none";
  // Without a majority a leader only claims to lead, or is one of the past.
  return counts.leaders > 0 && hasMajority(counts) !== "no" ? "one" : "unknown";
}

/** The reason why a node that runs can't do the work of its role. */
export type Obstacle = "cut off" | "no majority";

export function obstacleOf(node: ClusterNode, { counts }: Cluster): Obstacle | undefined {
  if (isCutOff(node)) return "cut off";
  // A single exporter knows only whether it reaches a majority itself.
  const isAboutIt = counts.exporters === 0 || node.isExporter;
  return isAboutIt && isLeading(node) && hasMajority(counts) === "no" ? "no majority" : undefined;
}
