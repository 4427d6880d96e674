/** The order of the node table: in groups, or by a column. */
import { isCutOff, isLeading, isLearner, isTakingPart } from "#viewer/core/cluster/index.ts";
import { NODE_COLUMNS, type NodeColumn } from "./node-columns.tsx";
import type { NodeRow } from "./node-rows.ts";
import { nodesText } from "./nodes.text.ts";

export interface NodeOrder {
  readonly column: NodeColumn;
  readonly descending: boolean;
}

/** The order after a click on a column's head: a second click reverses it, a third one ends it. */
export function nextOrder(order: NodeOrder | undefined, column: NodeColumn): NodeOrder | undefined {
  const first = NODE_COLUMNS[column].isFigure === true;
  if (order?.column !== column) return { column, descending: first };
  return order.descending === first ? { column, descending: !first } : undefined;
}

/**
 * Sorts the rows by a column, or groups them if no column is chosen. The rows arrive sorted by name
 * and the sort is stable, so ties stay in name order.
 */
export function sortedLines(
  rows: readonly NodeRow[],
  order: NodeOrder | undefined,
): readonly TableLine[] {
  if (order === undefined) return groupedLines(rows);
  const { column, descending } = order;
  const { compare } = NODE_COLUMNS[column];
  if (compare === undefined) return descending ? rows.toReversed() : rows;
  return rows.toSorted((a, b) => (descending ? compare(b, a) : compare(a, b)));
}

/** The groups of the table, in their order: nodes that need attention come first. */
type NodeGroup = "down" | "cutOff" | "voters" | "learners" | "undescribed";
interface GroupHead {
  readonly group: NodeGroup;
  readonly title: string;
}
type TableLine = NodeRow | GroupHead;

const ORDER = [
  "down",
  "cutOff",
  "voters",
  "learners",
  "undescribed",
] as const satisfies readonly NodeGroup[];

/**
 * Puts the rows into groups, each with a heading. Within a group they stay in name order, except
 * that leaders come first. If all nodes are in one group, it gets no heading.
 */
function groupedLines(rows: readonly NodeRow[]): readonly TableLine[] {
  const groups = new Map<NodeGroup, NodeRow[]>(ORDER.map((group) => [group, []]));
  for (const row of rows) groups.get(groupOf(row))?.push(row);
  const voters = groups.get("voters") ?? [];

  groups.set(
    "voters",
    voters.toSorted((a, b) => Number(isLeading(b.node)) - Number(isLeading(a.node))),
  );

  const used = ORDER.filter((group) => groups.get(group)?.length !== 0);
  return used.flatMap((group) => {
    const members = groups.get(group) ?? [];
    const head = { group, title: nodesText.groups[group](members.length) };
    return used.length === 1 ? members : [head, ...members];
  });
}

/**
 * The table's caption, such as “2 nodes, and 1 not described”. Nodes that only events mention are
 * counted separately, because they may not be members.
 */
export function nodeCountText(rows: readonly NodeRow[]): string {
  const described = rows.filter(({ node }) => node.isDescribed).length;
  return nodesText.caption(described, rows.length - described);
}

function groupOf({ node }: NodeRow): NodeGroup {
  if (!node.isDescribed) return "undescribed";
  if (isTakingPart(node) === "no") return isCutOff(node) ? "cutOff" : "down";
  return isLearner(node) ? "learners" : "voters";
}
