/** Describes a member's role and its problem in a few words, for tables of members. */
import {
  type ClusterNode,
  type NodeStatus,
  isCutOff,
  isLearner,
  isSilentLeader,
  isTakingPart,
  saysLeaderless,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import { type Problem, followsLeader } from "#viewer/core/protocol/index.ts";

const ROLES: Readonly<Record<NodeStatus, string>> = {
  leader: "leader",
  follower: "follower",
  candidate: "asking for votes",
  "pre-candidate": "asking for votes",
  inactive: "down",
  unknown: "not known",
  ghost: "not known",
};

/** Picks one problem to show for each member: a split brain, or else its first in the list. */
export function problemsByMember(ongoing: readonly Problem[]): ReadonlyMap<string, Problem> {
  const found = new Map<string, Problem>();
  for (const problem of ongoing) {
    for (const uuid of problem.members) {
      if (!found.has(uuid) || problem.effect === "split") found.set(uuid, problem);
    }
  }
  return found;
}

/**
 * Describes a member, such as “follower, slow disk”. `problem` is its entry in `problemsByMember`.
 * `isOfMetadata` says that the role is that in the metadata group of a cluster with many groups.
 */
export function memberState(
  node: ClusterNode,
  problem: Problem | undefined,
  isOfMetadata = false,
  hasNoLeader = false,
): string {
  if (isSilentLeader(node)) return `${problem?.label ?? "silent"}, still listed as leader`;
  const status = node.isStale ? "unknown" : statusOf(node);
  const isUp = isTakingPart(node) === "yes";
  const group = isOfMetadata && (status === "leader" || followsLeader(status)) ? "metadata " : "";

  const role =
    isLearner(node) && isUp
      ? "learner"
      : followsLeader(status) && isUp && (hasNoLeader || saysLeaderless(node))
        ? `running, no ${group}leader`
        : status === "unknown" && isUp
          ? "last seen running"
          : group + ROLES[status];
  if (problem === undefined) return isCutOff(node) ? `${role}, cut off` : role;

  const keepsRole =
    isUp && problem.effect !== "split" && (problem.effect !== "no-vote" || status === "leader");
  if (keepsRole && problem.kind === "crash") return `${role}, has crashed before`;

  return keepsRole ? `${role}, ${problem.label}` : problem.label;
}
