/** The label of a node: its name, and in a second line what it is. */
import { type Instant, displayText } from "../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isLearner,
  obstacleOf,
  statusOf,
} from "../../stream/cluster/index.ts";
import { statusText } from "../theme/index.ts";

const SECOND = 1_000;

/**
 * “leader, no majority”, “inactive for 3 s”, “cut off”, “learner”, “follower, last known”. In slow
 * motion no clock runs, so there is no `at`: “inactive, was leader”.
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
  // The shape shows the role.
  const isLearning = status === "follower" && isLearner(node);
  return obstacleOf(node, cluster) ?? (isLearning ? "learner" : statusWord(node));
}

/** Sentences say “down”. The label has the Export API's word, as the exporter sent it. */
function inactiveDetail(node: ClusterNode, at: Instant | undefined, isOld: boolean): string {
  const text = "inactive";
  if (isOld) return `${text}, last known`;
  if (at === undefined) return node.role === "leader" ? `${text}, was leader` : text;
  const { changedAt } = node;
  if (changedAt === undefined || changedAt > at) return text;
  // A death that was not seen may be older. "Or longer" would cover arrows on a phone.
  return `${text} for ${node.isFirstSight === true ? "≥\u00a0" : ""}${ageOf(changedAt, at)}`;
}

/** “follower”, “leader, cut off”, “leader, last known”: where no shape shows the role. */
export function nodeStatusText(node: ClusterNode, cluster: Cluster, isLastKnown: boolean): string {
  const isOld = isLastKnown || node.isStale;
  const text = isOld ? statusText(statusOf(node), true) : statusWord(node);
  const obstacle = isOld ? undefined : obstacleOf(node, cluster);
  return obstacle === undefined ? text : `${text}, ${obstacle}`;
}

/** Says why a node has no known role, if the source has told. */
function statusWord(node: ClusterNode): string {
  const status = statusOf(node);
  // Only a former member has a name without being described.
  if (status === "ghost" && node.commonName !== "") return "removed";
  const isAbsent = status === "unknown" && node.absence && node.flags.includes("unreachable");
  return isAbsent ? "unreachable" : statusText(status);
}

/** The time until that line says something else. */
export function nextDetailIn(node: ClusterNode, at: Instant): number {
  if (!node.isInactive || node.changedAt === undefined) return Infinity;
  return SECOND - ((((at - node.changedAt) % SECOND) + SECOND) % SECOND);
}

/** In whole units, so that a running count does not flicker. */
function ageOf(since: Instant, at: Instant): string {
  const seconds = Math.floor((at - since) / SECOND);
  if (seconds < 60) return `${seconds}\u00a0s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)}\u00a0min`;
  return `${Math.floor(seconds / 3_600)}\u00a0h`;
}

/** For the tip that names the node under the pointer. */
export function fullName(node: ClusterNode): string {
  return displayText(node.commonName.trim() === "" ? node.uuid : node.commonName.trim(), 200);
}
