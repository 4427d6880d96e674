/** Tells the losses of a crash or a cut that has ended from all others. They get no cross. */
import { type Cluster, isLinkCut } from "../../cluster/index.ts";
import type { Partition } from "../overlays/index.ts";
import type { IsLossOver, RecentTraffic } from "../arrows/index.ts";

export interface LossInput {
  readonly cluster: Cluster;
  readonly partition?: Partition | undefined;
  /** Whether a partition or a cut link lay between two members at an earlier instant. */
  readonly wasCut?: ((from: string, to: string, at: number) => boolean) | undefined;
}

/** Whether the two members are on different sides. One that is on no side is apart from nobody. */
export function areApart(sides: readonly (readonly string[])[], a: string, b: string): boolean {
  return sides.filter((side) => side.includes(a) || side.includes(b)).length > 1;
}

/** Returns the test for the instant in view. A loss without a known cause is never over. */
export function pastLosses(traffic: RecentTraffic, input: LossInput): IsLossOver {
  const { cluster, partition, wasCut } = input;
  const { uuids } = traffic.eventLog;
  const { source, target } = traffic.eventLog.traffic.edges;

  return (edge, lostAt) => {
    const receiver = target[edge] ?? 0;
    const from = uuids.textOf(source[edge] ?? 0);
    const to = uuids.textOf(receiver);
    const sides = partition?.sides.map(({ members }) => members) ?? [];
    const isCut = isLinkCut(cluster, from, to) || areApart(sides, from, to);
    if (isCut || cluster.nodes.get(to)?.isInactive === true) return false;

    return lostAt <= traffic.endings.cameBackAt(receiver) || wasCut?.(from, to, lostAt) === true;
  };
}
