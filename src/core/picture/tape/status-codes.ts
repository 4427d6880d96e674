/** The statuses of a node as small numbers, for the tape's lanes. */
import {
  type ClusterNode,
  type NodeStatus,
  isCutOff,
  statusOf,
} from "../../stream/cluster/index.ts";
import { NODE_STATUSES, STATUS_STYLES } from "../theme/index.ts";

const priorityOf = (status: NodeStatus): number => STATUS_STYLES[status].tape?.priority ?? -1;

/** A status's code is its index: where several share a pixel, the lowest is drawn. */
export const STATUS_BY_PRIORITY: readonly NodeStatus[] = NODE_STATUSES.filter(
  (status) => priorityOf(status) >= 0,
).toSorted((a, b) => priorityOf(a) - priorityOf(b));

/** The node is not in the cluster. */
export const ABSENT: number = STATUS_BY_PRIORITY.length;

/** Added to the code of a node that is cut off. */
export const CUT_OFF = 8;

/** The code of the status alone. */
export function withoutCutOff(code: number): number {
  return code % CUT_OFF;
}

/** A node that only events have named has no lane, unless it takes part in Raft. */
export function statusCodeOf(node: ClusterNode | undefined): number {
  if (node?.isPeer === true && !node.isDescribed) return STATUS_BY_PRIORITY.indexOf("unknown");
  if (node === undefined || !node.isDescribed) return ABSENT;
  return STATUS_BY_PRIORITY.indexOf(statusOf(node)) + (isCutOff(node) ? CUT_OFF : 0);
}

/** The lowest status of several codes, given as bits; cut off if one of them is. */
export function firstCodeIn(bits: number): number {
  const cutOff = bits >> CUT_OFF;
  const all = bits | cutOff;
  return 31 - Math.clz32(all & -all) + (cutOff === 0 ? 0 : CUT_OFF);
}
