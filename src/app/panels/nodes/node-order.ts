/** The order of the node table: in groups, or by a column. */
import { NODE_COLUMNS, type NodeColumn } from "./node-columns.tsx";
import { type TableLine, groupedLines } from "./node-groups.ts";
import type { NodeRow } from "./node-rows.ts";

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

/** The rows come by name; sorting is stable, so that equal rows stay by name. */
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
