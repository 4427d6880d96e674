/** The head of a column of the node table; a click sorts by it. */
import { nodesText } from "./nodes.text.ts";
import { Button, Icon } from "../../parts/controls/index.ts";
import { NODE_COLUMNS, type NodeColumn, cellClass } from "./node-columns.tsx";
import type { NodeOrder } from "./node-order.ts";

export function ColumnHead(props: {
  column: NodeColumn;
  order: NodeOrder | undefined;
  onOrder: () => void;
}) {
  const { column, order, onOrder } = props;
  const { title, hint } = NODE_COLUMNS[column];
  const isSorted = order?.column === column;
  const direction = order?.descending === true ? "descending" : "ascending";
  return (
    <th
      role="columnheader"
      scope="col"
      className={cellClass(column)}
      aria-sort={isSorted ? direction : "none"}
    >
      <Button
        className={isSorted ? `sort small muted sort-${direction}` : "sort small muted"}
        title={hint ?? nodesText.sortBy(title)}
        onClick={onOrder}
      >
        {title}
        {isSorted && <Icon name="down" />}
      </Button>
    </th>
  );
}
