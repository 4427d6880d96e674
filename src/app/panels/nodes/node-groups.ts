/** Groups of the node table: who needs attention, leader and voters, learners, the undescribed. */
import {
  isCutOff,
  isLeading,
  isLearner,
  isTakingPart,
} from "../../../core/stream/cluster/index.ts";
import { nodesText } from "./nodes.text.ts";
import type { NodeRow } from "./node-rows.ts";

export type NodeGroup = "down" | "cutOff" | "voters" | "learners" | "undescribed";
export interface GroupHead {
  readonly group: NodeGroup;
  readonly title: string;
}
export type TableLine = NodeRow | GroupHead;

const ORDER = [
  "down",
  "cutOff",
  "voters",
  "learners",
  "undescribed",
] as const satisfies readonly NodeGroup[];

/** The rows come by name, and stay so in each group. Few nodes that are all well need no groups. */
export function groupedLines(rows: readonly NodeRow[]): readonly TableLine[] {
  const groups = new Map<NodeGroup, NodeRow[]>(ORDER.map((group) => [group, []]));
  for (const row of rows) groups.get(groupOf(row))?.push(row);
  const voters = groups.get("voters") ?? [];
  groups.set(
    "voters",
    voters.toSorted((a, b) => Number(isLed(b)) - Number(isLed(a))),
  );
  const used = ORDER.filter((group) => groups.get(group)?.length !== 0);
  return used.flatMap((group) => {
    const members = groups.get(group) ?? [];
    const head = { group, title: nodesText.groups[group](members.length) };
    return used.length === 1 ? members : [head, ...members];
  });
}

/** “2 nodes, and 1 not described”: a node that only events name may be no member. */
export function captionOf(rows: readonly NodeRow[]): string {
  const described = rows.filter(({ node }) => node.isDescribed).length;
  return nodesText.caption(described, rows.length - described);
}

function isLed({ node }: NodeRow): boolean {
  return isLeading(node);
}

function groupOf({ node }: NodeRow): NodeGroup {
  if (!node.isDescribed) return "undescribed";
  if (isTakingPart(node) === "no") return isCutOff(node) ? "cutOff" : "down";
  return isLearner(node) ? "learners" : "voters";
}
