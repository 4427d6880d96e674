/** Finds the leader that counts, when a partition has left a cluster with several. */
import { type Cluster, type ClusterNode, leadersOf } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { partitionLeaders } from "./partition-text.ts";
import { partitionAmong } from "./partition.ts";

/**
 * The one leader that can commit, if a lasting partition leaves every other without a majority. A
 * problem that has two working leaders outweighs that, since their lists of members may differ.
 */
export function findCommitter(
  ongoing: readonly Pick<Problem, "sides" | "confidence" | "from" | "beganUnseen" | "effect">[],
  cluster: Cluster,
): ClusterNode | undefined {
  const partition = ongoing.some(({ effect }) => effect === "split")
    ? undefined
    : partitionAmong(ongoing, cluster);
  if (partition === undefined) return undefined;

  const { working } = partitionLeaders(partition, cluster);
  const minorities = partition.sides.filter(({ share }) => share === "minority");
  const outvoted = new Set(minorities.flatMap(({ members }) => members));
  const rivals = leadersOf(cluster).filter((node) => node !== working);
  return rivals.every(({ uuid }) => outvoted.has(uuid)) ? working : undefined;
}
