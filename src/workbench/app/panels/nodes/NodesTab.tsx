/** The table of nodes. It gives what the graph shows in a form that screen readers can read. */
import { type CSSProperties, useCallback, useMemo, useRef, useState } from "react";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { Button, Icon, SearchField } from "../../ui/controls/index.ts";
import { MenuButton } from "../../ui/MenuButton.tsx";
import {
  formatColumnAge,
  useEventLogValue,
  useRowWindow,
  useSampled,
  useAppStore,
} from "../../ui/page/index.ts";
import { NodeRowView } from "./NodeRowView.tsx";
import { COLUMN_NAMES, NODE_COLUMNS, type NodeColumn, cellClass, gridOf } from "./node-columns.tsx";
import { type NodeOrder, nodeCountText, nextOrder, sortedLines } from "./node-order.ts";
import { type NodeRow, rowsMatching, nodeRates, nodeRows, nodesByName } from "./node-rows.ts";
import { nodesText } from "./nodes.text.ts";
import { useFittedTexts } from "./use-fitted-texts.ts";
import "./nodes.css";

/** The search field appears once the cluster has this many nodes. */
const SEARCHED = 10;
/** Up to this many rows are all rendered. In a longer table, only the visible ones are. */
const WHOLE_LIMIT = 200;
const USUAL = COLUMN_NAMES.filter((name) => NODE_COLUMNS[name].isExtra !== true);

export function NodesTab() {
  const [order, setOrder] = useState<NodeOrder | undefined>(undefined);
  const [search, setSearch] = useState("");
  const [columns, setColumns] = useState<readonly NodeColumn[]>(USUAL);
  const now = useSampled(wholeSecond);
  const rows = useNodeRows(now);
  const hasSearch = rows.length >= SEARCHED;

  const lines = useMemo(
    () => sortedLines(rowsMatching(rows, hasSearch ? search : ""), order),
    [rows, hasSearch, search, order],
  );
  if (rows.length === 0) return <p className="blank muted">{nodesText.none}</p>;

  return (
    <>
      <div className="node-tools">
        {hasSearch && <Search count={rows.length} text={search} onText={setSearch} />}
        <ColumnMenu columns={columns} onColumns={setColumns} />
      </div>
      <NodeTable
        {...{ lines, columns, order, now }}
        caption={nodeCountText(rows)}
        onOrder={(column) => setOrder(nextOrder(order, column))}
      />
      {lines.length === 0 && <p className="blank muted">{nodesText.notFound}</p>}
    </>
  );
}

function useNodeRows(now: Instant): readonly NodeRow[] {
  const cluster = useAppStore((state) => state.tableCluster);
  const eventLog = useAppStore((state) => state.session?.eventLog);
  const nodes = useMemo(() => nodesByName(cluster), [cluster]);

  return useEventLogValue(
    useCallback(
      () => nodeRows(cluster, nodes, eventLog, eventLog && nodeRates(eventLog, now)),
      [cluster, nodes, eventLog, now],
    ),
  );
}

function Search(props: { count: number; text: string; onText: (text: string) => void }) {
  const { count, text, onText } = props;
  return (
    <div className="node-search">
      <Icon name="search" />
      <SearchField label={nodesText.search(count)} text={text} onText={onText} />
    </div>
  );
}

function ColumnMenu(props: {
  columns: readonly NodeColumn[];
  onColumns: (columns: readonly NodeColumn[]) => void;
}) {
  const { columns, onColumns } = props;
  const items = COLUMN_NAMES.filter((name) => name !== "name").map((name) => ({
    id: name,
    label: NODE_COLUMNS[name].title,
    hint: NODE_COLUMNS[name].hint,
    isChecked: columns.includes(name),
    onChoose: () =>
      onColumns(COLUMN_NAMES.filter((other) => columns.includes(other) !== (other === name))),
  }));

  return (
    <MenuButton name={nodesText.columns} className="icon-button" groups={[{ items }]}>
      <Icon name="more" />
    </MenuButton>
  );
}

function NodeTable(props: {
  lines: ReturnType<typeof sortedLines>;
  columns: readonly NodeColumn[];
  order: NodeOrder | undefined;
  now: Instant;
  caption: string;
  onOrder: (column: NodeColumn) => void;
}) {
  const { lines, columns, order, now, caption, onOrder } = props;
  const selected = useAppStore((state) => state.selected);
  const isLastKnown = useAppStore((state) => state.isLastKnown);
  const scroller = useRef<HTMLDivElement>(null);
  const part = useRowWindow(scroller, lines.length, "--node-row");
  const fittedTexts = useFittedTexts(scroller, columns);
  const all = lines.length <= WHOLE_LIMIT;
  const { from, to } = all ? { from: 0, to: lines.length } : part;
  const inView = lines.slice(from, to);
  const uuids = inView.flatMap((line) => ("node" in line ? [line.node.uuid] : []));
  const tabStop = uuids.find((uuid) => uuid === selected) ?? uuids[0];
  const grid = { "--node-columns": gridOf(columns) } as CSSProperties;

  return (
    <div ref={scroller} className="pane nodes" onScroll={part.measure}>
      <table role="table" aria-rowcount={lines.length + 1} className="node-table" style={grid}>
        <caption className="hidden">{caption}</caption>
        <thead role="rowgroup">
          <tr role="row" aria-rowindex={1}>
            {columns.map((column) => (
              <ColumnHead
                key={column}
                column={column}
                order={order}
                onOrder={() => onOrder(column)}
              />
            ))}
          </tr>
        </thead>
        <tbody role="rowgroup">
          <Gap rows={from} />
          {inView.map((line, index) =>
            "node" in line ? (
              <NodeRowView
                key={line.node.uuid}
                row={line}
                {...fittedTexts(line)}
                rowIndex={from + index + 2}
                columns={columns}
                age={ageOf(line, now)}
                isOld={isLastKnown || line.node.isStale}
                isSelected={line.node.uuid === selected}
                isTabStop={line.node.uuid === tabStop}
              />
            ) : (
              <tr
                key={line.group}
                role="row"
                className="node-group muted"
                aria-rowindex={from + index + 2}
              >
                <td role="cell" colSpan={columns.length}>
                  {line.title}
                </td>
              </tr>
            ),
          )}
          <Gap rows={lines.length - to} />
        </tbody>
      </table>
    </div>
  );
}

function ageOf({ changedAt }: NodeRow, now: Instant): string {
  return changedAt === undefined ? "–" : formatColumnAge(changedAt, now);
}

/** Rounds the time up to the end of its second, so that the ages in the table don't flicker. */
function wholeSecond(_view: unknown, now: Instant): Instant {
  return instant(Math.floor(now / 1_000) * 1_000 + 999);
}

/** An empty row that is as high as the rows that are not rendered, to keep the scrollbar right. */
function Gap({ rows }: { rows: number }) {
  if (rows <= 0) return null;
  const height = `calc(var(--node-row) * ${rows})`;
  return <tr className="node-gap" aria-hidden="true" style={{ height }} />;
}

/** The head of a column of the node table; a click sorts by it. */
function ColumnHead(props: {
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
