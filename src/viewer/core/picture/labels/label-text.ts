/** Builds the texts of a node's label: its name, and a second line with its role or state. */
import { type Instant, displayText } from "../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isDeposed,
  isFrozen,
  isLearner,
  obstacleOf,
  statusOf,
  isSilentLeader,
} from "../../cluster/index.ts";
import { statusText } from "../theme/index.ts";

const SECOND = 1_000;

/**
 * Returns the line under a node's name, such as “leader, no majority”, “inactive for 3 s”, “cut
 * off” or “follower, last known”. In slow motion no clock runs, so `at` is undefined and no
 * duration is given: “inactive, was leader”.
 */
export function detailOf(
  node: ClusterNode,
  cluster: Cluster,
  at: Instant | undefined,
  isOld: boolean,
): string {
  const status = statusOf(node);
  if (status === "inactive") return inactiveDetail(node, at, isOld);
  if (isOld || status === "leader") return nodeStatusText(node, cluster, isOld);
  // The node's shape already shows its role, so “cut off” or “learner” may replace that word.
  const isLearning = status === "follower" && isLearner(node);
  return obstacleOf(node, cluster) ?? (isLearning ? "learner" : statusWord(node));
}

/** “inactive” is the Export API's word that the exporter sent, although our sentences say “down”. */
export function inactiveWord(node: ClusterNode): string {
  return isFrozen(node) ? "frozen" : "inactive";
}

/** Returns the line under the name of a node that is down. */
function inactiveDetail(node: ClusterNode, at: Instant | undefined, isOld: boolean): string {
  const text = inactiveWord(node);
  if (isOld) return `${text}, last known`;
  if (at === undefined) return node.role === "leader" ? `${text}, was leader` : text;
  const { changedAt } = node;
  if (changedAt === undefined || changedAt > at) return text;
  // If we didn't see the node go down, it may have been down for longer. “≥” says so; the words “or
  // longer” would cover arrows on a phone.
  return `${text} for ${node.isFirstSight === true ? "≥\u00a0" : ""}${ageOf(changedAt, at)}`;
}

/**
 * Describes a node's status where no shape shows its role, as in a tooltip: “follower”, “leader,
 * cut off”, “leader, last known”.
 */
export function nodeStatusText(node: ClusterNode, cluster: Cluster, isLastKnown: boolean): string {
  const isOld = isLastKnown || node.isStale;
  const text = isOld ? statusText(statusOf(node), true) : statusWord(node);
  const obstacle = isOld ? undefined : obstacleOf(node, cluster);
  return obstacle === undefined ? text : `${text}, ${obstacle}`;
}

/**
 * Returns the word for a node's status. If the source has said why the role is unknown, the word is
 * “removed”, “silent” or “unreachable”.
 */
function statusWord(node: ClusterNode): string {
  const status = statusOf(node);
  if (isDeposed(node)) return "deposed";
  if (isSilentLeader(node)) return "silent";
  // Only a former member has a name without being described.
  if (status === "ghost" && node.commonName !== "") return "removed";
  const isAbsent =
    status === "unknown" && node.inferred.absence && node.flags.includes("unreachable");
  return isAbsent ? "unreachable" : statusText(status);
}

/**
 * Returns the milliseconds until the duration in “inactive for 3 s” may change; Infinity if the
 * node's label has none.
 */
export function nextDetailIn(node: ClusterNode, at: Instant): number {
  if (!node.isInactive || node.changedAt === undefined) return Infinity;
  return SECOND - ((((at - node.changedAt) % SECOND) + SECOND) % SECOND);
}

/**
 * Formats the time between two instants in whole units, so that a running count doesn't flicker.
 */
function ageOf(since: Instant, at: Instant): string {
  const seconds = Math.floor((at - since) / SECOND);
  if (seconds < 60) return `${seconds}\u00a0s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)}\u00a0min`;
  return `${Math.floor(seconds / 3_600)}\u00a0h`;
}

/** The node's name without shortening, or its uuid if it has none. The tooltip shows it. */
export function fullName(node: ClusterNode): string {
  if (node.distinctName !== undefined) return node.distinctName;
  return displayText(node.commonName.trim() === "" ? node.uuid : node.commonName.trim(), 200);
}
