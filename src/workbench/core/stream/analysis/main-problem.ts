/**
 * Chooses the problem that best explains why, and since when, a cluster with a leader is unhealthy.
 */
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { causesFirst } from "./problem-order.ts";
import type { ClusterState } from "./cluster-health.ts";

/** Returns undefined unless writes fail or the cluster is degraded. */
export function mainProblemOf(
  state: ClusterState,
  cluster: Cluster,
  ongoing: readonly Problem[],
): Problem | undefined {
  if (state !== "no-writes" && state !== "degraded") return undefined;
  const sorted = causesFirst(ongoing);
  if (state === "no-writes") {
    return sorted.find(({ effect }) => effect === "no-writes" || effect === "no-leader");
  }

  // Writes still succeed here, so `no-commit` means slow commits. They come first, because they
  // delay every client. Next come members that don't count towards a majority (`no-vote`).
  return (
    sorted.find(({ kind }) => kind === "no-commit") ??
    sorted.find(({ effect }) => effect === "no-vote") ??
    sorted.find((problem) => isOfAbsentMember(problem, cluster)) ??
    sorted[0]
  );
}

/** Whether the problem concerns a member that is unreachable or silent. */
export function isOfAbsentMember({ members }: Problem, { nodes }: Cluster): boolean {
  return members.some((uuid) => nodes.get(uuid)?.inferred.absence);
}
