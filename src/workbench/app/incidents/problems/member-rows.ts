/** Builds the rows of the first card's member list: each member's state and last sign of life. */
import { type Instant, compareNames, displayText, instant } from "#viewer/core/base/index.ts";
import { memberState, problemsByMember } from "#workbench/core/problems/index.ts";
import { explainsAbsence } from "#workbench/core/picture/problems/problem-look.ts";
import {
  type Cluster,
  type ClusterNode,
  type NodeStatus,
  isCandidate,
  isTakingPart,
  isConfirmedRunning,
  isUnreachable,
  nameOf,
  statusOf,
  isMember,
} from "#viewer/core/cluster/index.ts";
import { type LastSign, type Problem, originTraits } from "#viewer/core/protocol/index.ts";

interface MemberRow {
  readonly uuid: string;
  readonly status: NodeStatus;
  /** The member's state in words, such as “follower” or “crashed: disk full”. */
  readonly state: string;
  readonly hasProblem: boolean;
  /** Whether the member's role is unknown, and one of its problems explains why. */
  readonly isExplained: boolean;
  /** When the member was last seen alive. Undefined if the source doesn't say. */
  readonly lastSign: (LastSign & { readonly at: Instant }) | undefined;
}

interface MemberRows {
  readonly rows: readonly MemberRow[];
  /** The members without a row: `up` counts healthy ones, `more` affected ones that don't fit. */
  readonly up: number;
  readonly more: number;
}

interface SignsOfLife {
  /** The members' last signs of life, as found in the open logs. */
  readonly signs: readonly LastSign[];
  /**
   * When the source last sent a message, unless it reads logs. Members that are taking part count
   * as having been alive then.
   */
  readonly polledAt: Instant | undefined;
}

/** With more members than this, only the affected ones have a row. */
const ALL_LISTED = 5;
const ROWS_LIMIT = 12;

/** Returns the rows of the member list. `problems` are the ongoing ones, with causes first. */
export function memberRows(
  cluster: Cluster,
  problems: readonly Problem[],
  { signs, polledAt }: SignsOfLife,
  isOfMetadata = false,
): MemberRows {
  const all = [...signs, ...problems.flatMap(({ lastSigns }) => lastSigns)];
  const lastSigns = new Map(all.toSorted((a, b) => a.at - b.at).map((one) => [one.member, one]));
  const ownProblems = problemsByMember(problems);
  const members = [...cluster.nodes.values()].filter(isMember);
  const isOwnView = members.some(({ inferred }) => inferred.view?.isOwn);
  const isWell = (node: ClusterNode): boolean =>
    !ownProblems.has(node.uuid) && isTakingPart(node) === "yes" && !isCandidate(node);
  const listed = members.length > ALL_LISTED ? members.filter((node) => !isWell(node)) : members;

  const rows = listed
    .toSorted((a, b) => compareNames(nameOf(a), nameOf(b)))
    .slice(0, ROWS_LIMIT)
    .map((node): MemberRow => {
      const { uuid } = node;
      const problem = ownProblems.get(uuid);
      const told = lastSigns.get(uuid);
      const isAlive = polledAt !== undefined && isKnownAlive(node, cluster, problem, told);
      const sign = isAlive ? { member: uuid, at: polledAt } : told;

      // One daemon can't tell a peer that is down from one that is cut off.
      const isOnlyListed = isOwnView && node.isInactive && !node.isExporter && !node.isStale;
      const state =
        isOnlyListed && problem === undefined
          ? "listed as inactive"
          : memberState(node, problem, isOfMetadata);

      return {
        uuid,
        status: node.isStale ? "unknown" : statusOf(node),
        state: displayText(state, 120),
        hasProblem: problem !== undefined,
        isExplained:
          statusOf(node) === "unknown" && problem !== undefined && explainsAbsence(problem),
        lastSign: sign && { ...sign, at: instant(sign.at) },
      };
    });

  return { rows, up: members.length - listed.length, more: listed.length - rows.length };
}

/**
 * Whether the source's newest message shows that the member was alive then. `told` is the last sign
 * of life that the source or a problem gives for it.
 */
function isKnownAlive(
  node: ClusterNode,
  cluster: Cluster,
  problem: Problem | undefined,
  told: LastSign | undefined,
): boolean {
  if (isTakingPart(node) !== "yes" || isUnreachable(node)) return false;

  // Where members report themselves, a role shows that one lives, whoever else misses it.
  if (originTraits(cluster.origin).includesPeerReports) return true;

  const isMissed = problem?.kind === "unreachable" && "isObserved" in problem;
  return told === undefined && !isMissed && isConfirmedRunning(node, cluster);
}
