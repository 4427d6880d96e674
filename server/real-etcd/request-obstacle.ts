/** Says what keeps a member from answering a client. */
import { majorityOf } from "#viewer/core/cluster/index.ts";
import type { RequestObstacle } from "#viewer/core/protocol/index.ts";
import type { DemoCluster } from "../demo/demo-script.ts";
import { linkedTo, memberOf } from "../demo/plan.ts";

/** Undefined if nothing is known to be in the way. */
export function obstacleAt(
  cluster: DemoCluster,
  node: number,
  asksOthers: boolean,
): RequestObstacle | undefined {
  const member = memberOf(cluster, node);
  if (member === undefined || member.isDown) return "down";
  if (member.isFrozen) return "frozen";
  if (!asksOthers) return undefined;

  const runningPeersOf = (id: number): readonly number[] =>
    linkedTo(cluster, id).filter((peer) => memberOf(cluster, peer)?.isRunning);
  const hasMajority = (id: number): boolean =>
    runningPeersOf(id).length + 1 >= majorityOf({ voters: cluster.voters.length });
  const reached = member.isLeading ? [node] : runningPeersOf(node);
  if (reached.some((id) => memberOf(cluster, id)?.isLeading && hasMajority(id))) return undefined;
  if (!hasMajority(node)) return "no-majority";

  return reached.some((id) => memberOf(cluster, id)?.isLeading) ? undefined : "no-leader";
}
