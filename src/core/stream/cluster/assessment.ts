/**
 * Says what is known of a cluster: who leads, is there a majority, how many more may fail. Header,
 * graph, tables, exports, the history and the checks of their truth all ask here.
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
  seesOnlyMinority,
} from "./voter-counts.ts";

export interface Assessment {
  /** `none`: it is known that nobody leads. */
  readonly leadership: "one" | "several" | "none" | "unknown";
  /** The nodes that claim to lead, also where that does not make them leaders. */
  readonly claimants: readonly ClusterNode[];
  /** Whether nobody leads; nodes that are cut off may still claim to. */
  readonly leaderless: Answer;
  readonly majority: Answer;
  /** How many more voters may fail; negative without a majority, undefined if it is not known. */
  readonly spare: number | undefined;
}

export function assess(cluster: Cluster): Assessment {
  const claimants = leadersOf(cluster);
  return { ...assessCounts(cluster.counts, claimants.length), claimants };
}

export type CountsAssessment = Omit<Assessment, "claimants">;

/** For readers that keep counts instead of a cluster. `claimants`: how many nodes claim to lead. */
export function assessCounts(counts: VoterCounts, claimants: number): CountsAssessment {
  const [leaderless, majority] = [isLeaderless(counts), hasMajority(counts)];
  const leadership = leadershipOf(
    claimants,
    leaderless,
    seesOnlyMinority(counts) ? "no" : majority,
  );
  return { leadership, leaderless, majority, spare: tolerableFailures(counts) };
}

function leadershipOf(
  claimants: number,
  leaderless: Answer,
  majority: Answer,
): Assessment["leadership"] {
  if (claimants > 1) return "several";
  if (leaderless === "yes") return "none";
  // Without a majority a leader only claims to lead, or is one of the past.
  return leaderless === "no" && majority !== "no" ? "one" : "unknown";
}

/** The reason why a node that runs can't do the work of its role. */
export type Obstacle = "cut off" | "no majority";

export function obstacleOf(node: ClusterNode, { counts }: Cluster): Obstacle | undefined {
  if (isCutOff(node)) return "cut off";
  // A single exporter knows only whether it reaches a majority itself.
  const isAboutIt = counts.exporters === 0 || node.isExporter;
  return isAboutIt && isLeading(node) && hasMajority(counts) === "no" ? "no majority" : undefined;
}
