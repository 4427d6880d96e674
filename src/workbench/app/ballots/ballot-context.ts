/** What the cells and the verdicts of the ballot table are worded with. */
import { type Cluster, isLeading } from "#viewer/core/cluster/index.ts";
import type { Leadership, NameOfUuid } from "#workbench/core/history/detect/incidents/index.ts";
import type { Session } from "../store/index.ts";
import { isDrawnAsLeader } from "../store/wins-in-view.ts";

export interface BallotContext {
  readonly session: Session;
  /** The members as they are drawn. */
  readonly cluster: Cluster;
  /** The lead that the table's last round has begun. */
  readonly newest: Leadership | undefined;
  readonly nameOf: NameOfUuid;
  /** The names of the rows, which are cut to fit. */
  readonly shortNameOf: NameOfUuid;
}

/** Without terms, only a later win of the same member tells its leads apart. */
export function isStillLeading(won: Leadership, { cluster, newest }: BallotContext): boolean {
  if (newest !== won && newest?.uuid === won.uuid) return false;
  const node = cluster.nodes.get(won.uuid);
  return node !== undefined && isLeading(node) && isDrawnAsLeader(won, cluster);
}
