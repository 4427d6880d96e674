/** The grid of replicated logs: a row for each member, and a column for each index. */
import { Fragment, type ReactNode } from "react";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { ServerIcon } from "./ServerShape.tsx";
import "./log-grid.css";

export interface TableRow {
  readonly key: string | number;
  readonly status: NodeStatus;
  /** A description of the row for screen readers. */
  readonly label: string;
  /** The content of the row's header, after the member's icon. */
  readonly head: ReactNode;
  readonly cells: ReactNode;
  /** Draws a network cut above the row, with this text. */
  readonly cut?: string | undefined;
  readonly below?: ReactNode;
  readonly onHead?: () => void;
}

export function LogTable(props: {
  corner: ReactNode;
  headings: ReactNode;
  rows: readonly TableRow[];
  /**
   * Whether the parent is an ARIA grid, so that screen readers read the cells one by one. Otherwise
   * they treat each row as one image.
   */
  isGrid?: boolean;
  /** Whether screen readers get the headings too. Otherwise each cell's label names its column. */
  hasColumnHeaders?: boolean;
  /** The members are in different terms, so the heads of the rows show those in full colour. */
  termsDiffer?: boolean;
}) {
  const { isGrid = false, hasColumnHeaders = false } = props;
  return (
    <>
      <div
        className="log-row"
        role={hasColumnHeaders ? "row" : undefined}
        aria-hidden={!hasColumnHeaders}
      >
        <span className="log-head" role={hasColumnHeaders ? "columnheader" : undefined}>
          {props.corner}
        </span>
        {props.headings}
      </div>
      {props.rows.map((row) => (
        <Fragment key={row.key}>
          <div className="log-row" role={isGrid ? "row" : "img"} aria-label={row.label}>
            {row.cut !== undefined && (
              <b className="log-cut" aria-hidden="true">
                <span>{row.cut}</span>
              </b>
            )}
            <span
              className="log-head"
              role={isGrid ? "rowheader" : undefined}
              data-terms-differ={props.termsDiffer}
              onPointerDown={row.onHead}
            >
              <ServerIcon status={row.status} />
              {row.head}
            </span>
            {row.cells}
          </div>
          {row.below}
        </Fragment>
      ))}
    </>
  );
}
