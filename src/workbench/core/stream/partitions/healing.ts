/** Tells from the newest messages whether the sides of a partition reach each other again. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { type Sides, originTraits } from "#viewer/core/protocol/index.ts";
import { readContacts } from "./contacts.ts";
import { pathsAcross } from "./observed-groups.ts";
import { isReachFinal } from "./reach.ts";

/** This is asked in every animation frame of a partition, so only the newest records are read. */
const RECORDS_LIMIT = 1_000;

/**
 * Counts the groups that the sides form, once those are joined that had contact from `since` to
 * `until`. A daemon's own events don't say whether they arrived, and so join none.
 */
export function countSidesApart(
  eventLog: EventLog,
  cluster: Cluster,
  sides: Sides,
  { since, until }: { readonly since: number; readonly until: Instant },
): number {
  const members = [...cluster.nodes.values()];
  const isOwnView =
    isReachFinal(cluster) || members.some(({ inferred }) => inferred.view !== undefined);
  if (isOwnView || !originTraits(cluster.origin).isDirect) return sides.length;

  const groups = sides.map((side) =>
    members.flatMap(({ uuid }, index) => (side.includes(uuid) ? index : [])),
  );
  const { paths } = readContacts(eventLog, members, since, until, RECORDS_LIMIT);

  let apart = groups;
  for (const { from, to, contactAt } of pathsAcross(groups, paths)) {
    if (contactAt === -Infinity) continue;
    const met = apart.filter((group) => group.includes(from) || group.includes(to));
    apart = [...apart.filter((group) => !met.includes(group)), met.flat()];
  }

  return apart.length;
}
