/** Chooses the one problem that explains and dates the trouble of a cluster that has a leader. */
import type { Cluster } from "../cluster/index.ts";
import type { Problem } from "../protocol/index.ts";
import { causesFirst } from "./problem-order.ts";
import type { ClusterState } from "./standing.ts";

/** `lasting` are the ongoing problems. Undefined unless writes fail or the cluster is degraded. */
export function mainProblemOf(
  state: ClusterState,
  cluster: Cluster,
  lasting: readonly Problem[],
): Problem | undefined {
  if (state !== "no-writes" && state !== "degraded") return undefined;
  const sorted = causesFirst(lasting);
  if (state === "no-writes")
    return sorted.find(({ effect }) => effect === "no-writes" || effect === "no-leader");
  // Slow commits come first: they delay every client, and a lost member doesn't.
  return (
    sorted.find(({ kind }) => kind === "no-commit") ??
    sorted.find(({ effect }) => effect === "no-vote") ??
    sorted.find((problem) => isOfAbsentMember(problem, cluster)) ??
    sorted[0]
  );
}

/** Whether the problem concerns a member that is unreachable or silent. */
export function isOfAbsentMember({ members }: Problem, { nodes }: Cluster): boolean {
  return members.some((uuid) => nodes.get(uuid)?.absence);
}
