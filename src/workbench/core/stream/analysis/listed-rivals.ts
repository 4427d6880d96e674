/** The doubt about leaders that a new connection finds listed together. One of them may be dead. */
import { type Instant, START, listOf } from "../../../../viewer/core/base/index.ts";
import { type Cluster, type ClusterNode, nameOf } from "../../../../viewer/core/cluster/index.ts";
import { FIRST_CALLS_MS, listsLate } from "../../../../viewer/core/protocol/index.ts";
import type { MissingEvidence } from "./cluster-health.ts";

/** From the opening of the connection to the instant in view. */
export interface WatchedTime {
  readonly from: Instant | undefined;
  readonly until: Instant;
}

/** Undefined once their calls have had time to show who leads, or if their terms say so. */
export function doubtOfRivals(
  claimants: readonly ClusterNode[],
  { origin }: Cluster,
  { from = START, until }: WatchedTime,
): MissingEvidence | undefined {
  if (claimants.length < 2 || until - from >= FIRST_CALLS_MS || !listsLate(origin)) {
    return undefined;
  }

  const news = claimants.filter(({ changedAt = from }) => changedAt >= from);
  const hasWin = news.some(
    ({ changedAt, isFirstSight }) => changedAt !== undefined && !isFirstSight,
  );
  if (news.length === 0 || hasWin || claimants.every(({ raft }) => raft?.term)) return undefined;

  const names = claimants.length > 3 ? "several members" : listOf(claimants.map(nameOf));
  return { clause: `${names} are listed as leaders, and calls have yet to show who leads` };
}
