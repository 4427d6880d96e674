/** Compares the cluster after a gap with the one before it: who leads, and who came or went. */
import { type ClusterNode, isLeading } from "#viewer/core/cluster/index.ts";
import type { GapChanges, MemberRoles } from "../incidents/index.ts";

/** Returns undefined if no such change is known. */
export function findGapChanges(
  before: ReadonlyMap<string, ClusterNode>,
  { nodes, leaders, counts }: MemberRoles,
): GapChanges | undefined {
  const members = [...before.values()].filter(({ isDescribed }) => isDescribed);
  const [sole = ""] = leaders;
  const hadLed = members.some((node) => node.uuid === sole && isLeading(node));
  const leader = leaders.size === 1 && !hadLed ? sole : undefined;

  // Only a complete list shows that somebody is no member.
  const wasListed = members.some(({ isListed }) => isListed);
  const isNew = ({ uuid, isDescribed }: ClusterNode): boolean =>
    isDescribed && before.get(uuid)?.isDescribed !== true;
  const joined = wasListed ? [...nodes.values()].filter(isNew) : [];
  const left = counts.listed > 0 ? members.filter(({ uuid }) => !nodes.has(uuid)) : [];

  const isSame = leader === undefined && joined.length + left.length === 0;
  return isSame ? undefined : { leader, joined, left };
}
