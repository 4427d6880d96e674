/**
 * Says what is known of a cluster: who leads, is there a majority, how many more may fail. Health
 * line, exports and the checks of their truth all ask here.
 */
import type { ClusterNode } from "./cluster-node.ts";
import type { Cluster } from "./cluster.ts";
import { leadersOf } from "./cluster-status.ts";
import { type Answer, hasMajority, tolerableFailures } from "./voter-counts.ts";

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
  // A node that reaches no majority may take an old leader for the present one.
  const isMinority = counts.exporters > 0 && majority === "no";
  return { leadership: counts.leaders > 0 && !isMinority ? "one" : "unknown", ...about };
}
