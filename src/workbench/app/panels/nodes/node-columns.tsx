/** The columns of the node table, in their order. To add a column, add one entry here. */
import { keepUnits } from "../../store/format.text.ts";
import type { ReactNode } from "react";
import { compareNames, displayText } from "#viewer/core/base/index.ts";
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import { NODE_STATUSES, statusText } from "#viewer/core/picture/theme/index.ts";
import type { FormatInstant } from "../../store/index.ts";
import { nodesText } from "./nodes.text.ts";
import { formatNumber, formatShortNumber } from "../../ui/page/index.ts";
import { DataSourceMark, StatusGlyph } from "../../ui/controls/index.ts";
import type { NodeRow } from "./node-rows.ts";

const ADDRESS_LENGTH = 120;
/** An address can be of any length, so sorting compares only this many characters. */
const SORTED_LENGTH = 200;

/** What a row's cells need to know besides the node's own data. */
export interface NodeRowState {
  /** The name and the address, each cut to the width of its column. */
  readonly fittedName: string;
  readonly fittedAddress: string;
  /** How long ago the node's status changed. */
  readonly age: string;
  readonly isSelected: boolean;
  /** Whether this is the one row that Tab reaches. The arrow keys lead to the others. */
  readonly isTabStop: boolean;
  /** The row may be out of date. */
  readonly isOld: boolean;
}

interface NodeTableColumn {
  readonly title: string;
  /** The head's tooltip, where the title alone is too short. */
  readonly hint?: string;
  readonly width: string;
  /** Shown only if the viewer chooses it. */
  readonly isExtra?: true;
  /** The column holds numbers: it is right-aligned, and a first click sorts the largest first. */
  readonly isFigure?: true;
  /** Sorts by this column. The name column needs none, as the rows are already sorted by name. */
  readonly compare?: (a: NodeRow, b: NodeRow) => number;
  readonly content: (row: NodeRow, state: NodeRowState) => ReactNode;
  readonly tooltip?: (row: NodeRow, format: FormatInstant) => string;
}

const COLUMNS = {
  name: {
    title: "Node",
    width: "minmax(5.25rem, 0.9fr)",
    content: ({ node, name, fullName, status }, { isSelected, isTabStop, fittedName }) => (
      <>
        <StatusGlyph status={status} />
        <button
          type="button"
          className="node-select ellipsis"
          aria-pressed={isSelected}
          tabIndex={isTabStop ? 0 : -1}
          title={fullName}
        >
          <bdi translate="no" className="name" aria-hidden={fittedName !== name}>
            {fittedName}
          </bdi>
          {fittedName !== name && (
            <bdi translate="no" className="hidden">
              {name}
            </bdi>
          )}
        </button>
        {node.isExporter && <DataSourceMark label={nodesText.isExporter} />}
      </>
    ),
  },
  role: {
    title: "Role",
    width: "4.25rem",
    compare: (a, b) => NODE_STATUSES.indexOf(a.status) - NODE_STATUSES.indexOf(b.status),
    content({ status, obstacle, changedAt }, { isOld, age }) {
      if (isOld) return statusText(status, true);
      // What keeps a running node from its role, "cut off" or "no majority", is shown in its place.
      if (obstacle !== undefined) return <span className="cell-bad cell-words">{obstacle}</span>;
      if (status !== "inactive") return statusText(status);
      const since = changedAt === undefined ? "" : ` ${keepUnits(age)}`;
      return <span className="cell-bad cell-words">{`${statusText(status)}${since}`}</span>;
    },
    tooltip: ({ node, status, obstacle }) =>
      [statusText(status, node.isStale), ...(obstacle === undefined ? [] : [obstacle])].join(", "),
  },
  address: {
    title: "Address",
    width: "minmax(0, 1.1fr)",
    compare: (a, b) =>
      compareNames(a.node.addr.slice(0, SORTED_LENGTH), b.node.addr.slice(0, SORTED_LENGTH)),
    content: ({ node }, { fittedAddress }) =>
      node.addr === "" ? (
        <span className="hidden">{nodesText.noAddress}</span>
      ) : fittedAddress === addressOf(node) ? (
        <bdi translate="no">{fittedAddress}</bdi>
      ) : (
        <>
          <bdi translate="no" aria-hidden="true">
            {fittedAddress}
          </bdi>
          <span className="hidden">{addressOf(node)}</span>
        </>
      ),
    tooltip: ({ node }) => addressOf(node),
  },
  receivedRate: {
    title: "In/s",
    hint: nodesText.receivedRate,
    width: "1.875rem",
    isFigure: true,
    compare: (a, b) => a.receivedRate - b.receivedRate,
    content: ({ receivedRate }) => rateText(receivedRate),
  },
  sentRate: {
    title: "Out/s",
    hint: nodesText.sentRate,
    width: "2.25rem",
    isFigure: true,
    compare: (a, b) => a.sentRate - b.sentRate,
    content: ({ sentRate }) => rateText(sentRate),
  },
  changed: {
    title: "Changed",
    isExtra: true,
    hint: nodesText.changed,
    width: "3.25rem",
    isFigure: true,
    // A node that never changed counts as the oldest change of all.
    compare: (a, b) => (a.changedAt ?? -1) - (b.changedAt ?? -1),
    content: (_, { age }) => age,
    tooltip: ({ changedAt }, format) =>
      changedAt === undefined ? nodesText.noChange : nodesText.changedAt(format(changedAt, 3)),
  },
  received: {
    title: "In",
    isExtra: true,
    hint: nodesText.received,
    width: "2.625rem",
    isFigure: true,
    compare: (a, b) => a.received - b.received,
    content: ({ received }) => formatShortNumber(received),
    tooltip: ({ received }) => formatNumber(received),
  },
  sent: {
    title: "Out",
    isExtra: true,
    hint: nodesText.sent,
    width: "2.625rem",
    isFigure: true,
    compare: (a, b) => a.sent - b.sent,
    content: ({ sent }) => formatShortNumber(sent),
    tooltip: ({ sent }) => formatNumber(sent),
  },
} satisfies Readonly<Record<string, NodeTableColumn>>;

export type NodeColumn = keyof typeof COLUMNS;
export const NODE_COLUMNS: Readonly<Record<NodeColumn, NodeTableColumn>> = COLUMNS;
export const COLUMN_NAMES = Object.keys(COLUMNS) as readonly NodeColumn[];

/** The value of `grid-template-columns` for a row with these columns. */
export function gridOf(columns: readonly NodeColumn[]): string {
  return columns.map((name) => NODE_COLUMNS[name].width).join(" ");
}

export function addressOf({ addr }: ClusterNode): string {
  return displayText(addr, ADDRESS_LENGTH);
}

function rateText(rate: number): string {
  return rate === 0 ? "–" : formatShortNumber(rate);
}

export function cellClass(column: NodeColumn): string {
  return `cell-${column}${NODE_COLUMNS[column].isFigure === true ? " cell-figure" : ""}`;
}
