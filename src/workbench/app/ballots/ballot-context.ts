/** What the cells and the verdicts of the ballot table are worded with. */
import { type Cluster, isLeading } from "#viewer/core/cluster/index.ts";
import type { Leadership, NameOfUuid } from "#workbench/core/history/detect/incidents/index.ts";
import type { Session } from "../store/index.ts";
import { isDrawnAsLeader } from "../store/wins-in-view.ts";

export interface BallotContext {
  readonly session: Session;
  /** The members as they are drawn. */
  readonly cluster: Cluster;
  readonly nameOf: NameOfUuid;
  /** The names of the rows, which are cut to fit. */
  readonly shortNameOf: NameOfUuid;
}

export function isStillLeading(won: Leadership, cluster: Cluster): boolean {
  const node = cluster.nodes.get(won.uuid);
  return node !== undefined && isLeading(node) && isDrawnAsLeader(won, cluster);
}
