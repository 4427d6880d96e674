/**
 * The doubt about leaders that are listed together, as a new connection finds them or a stall has
 * left them. One of them may be dead.
 */
import { type Instant, START, groupDigits, listOf } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  JUDGED_NODES_LIMIT,
  nameOf,
} from "#viewer/core/cluster/index.ts";
import { FIRST_CALLS_MS, listsLate } from "#viewer/core/protocol/index.ts";
import type { MissingEvidence } from "./cluster-health.ts";

/** From the opening of the connection to the instant in view. */
export interface WatchedTime {
  readonly from: Instant | undefined;
  readonly until: Instant;
}

export const TOO_MANY_MEMBERS = `health is judged only up to ${groupDigits(JUDGED_NODES_LIMIT)} members`;

/** Undefined once their calls have had time to show who leads, or if their terms say so. */
export function doubtOfRivals(
  claimants: readonly ClusterNode[],
  { origin, nodes }: Cluster,
  { from = START, until }: WatchedTime,
): MissingEvidence | undefined {
  if (claimants.length < 2) return undefined;

  const names = claimants.length > 3 ? "several members" : listOf(claimants.map(nameOf));
  const listed = `${names} are listed as leaders`;
  const doubt = { clause: `${listed}, and calls have yet to show who leads` };
  if (claimants.some(({ inferred }) => inferred.isUnheard)) return doubt;

  if (!listsLate(origin) || claimants.every(({ raft }) => raft?.term)) return undefined;
  if (nodes.size > JUDGED_NODES_LIMIT) return { clause: `${listed}, and ${TOO_MANY_MEMBERS}` };
  if (until - from >= FIRST_CALLS_MS) return undefined;

  const news = claimants.filter(({ changedAt = from }) => changedAt >= from);
  const hasWin = news.some(
    ({ changedAt, isFirstSight }) => changedAt !== undefined && !isFirstSight,
  );
  return news.length === 0 || hasWin ? undefined : doubt;
}
