/** The links between the members of a small cluster. They say "same cluster", not "reachable". */
import { type Cluster, isCutOff } from "../../cluster/index.ts";
import type { LayoutSides, NodePair } from "./plan.ts";

/**
 * A cluster with more nodes than this gets no links, which would form a mesh that hides the arrows.
 */
const MOST_NODES = 9;

/** Joins the members that are not known to be down or cut off, within each side of a split. */
export function memberLinks(nodes: Cluster["nodes"], sides: LayoutSides = []): readonly NodePair[] {
  if (nodes.size > MOST_NODES) return [];
  const linked = [...nodes.values()]
    .filter((node) => node.isDescribed && !node.isInactive && !isCutOff(node))
    .map(({ uuid }) => uuid);
  const areTogether = (a: string, b: string): boolean =>
    sides.length === 0 || sides.some(({ members }) => members.includes(a) && members.includes(b));
  return linked.flatMap((b, index) =>
    linked.slice(0, index).flatMap((a) => (areTogether(a, b) ? [[a, b] as const] : [])),
  );
}
