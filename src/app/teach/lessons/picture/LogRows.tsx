/** The logs of the servers: a row for each, and a column for each index. */
import type { ReactNode } from "react";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { lessonText } from "../lessons.text.ts";
import { type LogCell, type LogRow, progressMarks } from "./log-cells.ts";
import { ServerIcon } from "./ServerShape.tsx";
import {
  type DrawnCluster,
  type DrawnServer,
  groupsOf,
  serverText,
  statusOfServer,
  termClass,
} from "./server-status.ts";

export const CONFLICT = <i className="numeral conflict">≠</i>;

export function LogRows(props: {
  state: SimulationState;
  rows: readonly LogRow[];
  indexes: readonly number[];
  /** The heading of a column after the last index. */
  lastColumn?: string | undefined;
  hasConflicts?: boolean;
  /** Follows the server's shape. */
  headOf: (node: SimulatedNode) => ReactNode;
  /** Follows the entries. */
  marksOf?: (node: SimulatedNode, row: number) => ReactNode;
  /** The marks in words. */
  noteOf?: (node: SimulatedNode) => string | undefined;
  onHead?: (node: SimulatedNode) => void;
}) {
  const { rows, indexes, hasConflicts = false } = props;
  const headings = indexes.map((index) => (
    <span key={index} data-index={index}>
      {index}
    </span>
  ));
  if (props.lastColumn !== undefined) headings.push(<span key="last">{props.lastColumn}</span>);
  const textOf = (node: SimulatedNode, at: number): string =>
    [rows[at]?.cells.map(({ term }) => term).join(", "), props.noteOf?.(node)]
      .filter(Boolean)
      .join("; ");
  const cellsOf = (node: SimulatedNode, at: number) => (
    <>
      {rows[at] && <Entries row={rows[at]} indexes={indexes} hasConflicts={hasConflicts} />}
      {props.marksOf?.(node, at)}
    </>
  );
  return <LogTable {...props} {...{ headings, textOf, cellsOf }} />;
}

/** The rows with their heads and the cuts between them, whatever the cells are. */
export function LogTable<Server extends DrawnServer>(props: {
  state: DrawnCluster<Server>;
  headings: ReactNode;
  /** The cells in words. */
  textOf: (node: Server, row: number) => string;
  headOf: (node: Server) => ReactNode;
  cellsOf: (node: Server, row: number) => ReactNode;
  onHead?: (node: Server) => void;
}) {
  const groups = groupsOf(props.state);
  return (
    <>
      <div className="log-row" aria-hidden="true">
        <span className="log-head">{lessonText.index}</span>
        {props.headings}
      </div>
      {props.state.nodes.map((node, at) => (
        <div
          key={node.id}
          className="log-row"
          role="img"
          aria-label={`${serverText(node, ",")}: ${props.textOf(node, at)}`}
        >
          {at > 0 && groups[at] !== groups[at - 1] && (
            <b className="log-cut">
              <span>{lessonText.networkCut}</span>
            </b>
          )}
          <span className="log-head" onPointerDown={() => props.onHead?.(node)}>
            <ServerIcon status={statusOfServer(node)} />
            {props.headOf(node)}
          </span>
          {props.cellsOf(node, at)}
        </div>
      ))}
    </>
  );
}

/** What the leader knows of a follower's log, and what it sends next. */
export function ProgressMarks(props: {
  node: SimulatedNode;
  leader: SimulatedNode | undefined;
  /** The index of the first column. */
  first: number;
}) {
  const { node, leader, first } = props;
  return progressMarks(node, leader)
    .filter(([, index]) => index >= first)
    .map(([sign, index]) => (
      <div
        key={sign}
        className="log-progress"
        style={{ gridColumn: `${index - first + 2} / span 1` }}
      >
        {sign}
      </div>
    ));
}

/** Keeps the column of that index at the right edge, until the returned function is called. */
export function keepInView(scroller: HTMLElement | null, index: number | undefined): () => void {
  const observer = new ResizeObserver(() => {
    if (scroller === null) return;
    const cell = scroller.querySelector<HTMLElement>(`[data-index="${index}"]`);
    const gap = Number.parseFloat(getComputedStyle(cell?.parentElement ?? scroller).columnGap);
    scroller.scrollLeft = cell
      ? cell.offsetLeft + cell.offsetWidth + gap - scroller.clientWidth
      : 0;
  });
  for (const box of [scroller, scroller?.querySelector(".log-head")]) {
    if (box) observer.observe(box);
  }
  return () => observer.disconnect();
}

function Entries(props: { row: LogRow; indexes: readonly number[]; hasConflicts: boolean }) {
  const { node, cells, coming } = props.row;
  const first = cells[0]?.index ?? 0;
  return props.indexes.map((index, column) => {
    const cell = cells[index - first];
    if (cell !== undefined)
      return <Cell key={index} cell={cell} hasConflicts={props.hasConflicts} />;
    if (index > node.snapshotIndex) {
      return <span key={index} className={coming.includes(index) ? "slot log-coming" : "slot"} />;
    }
    return (
      index === node.snapshotIndex && (
        <span key={index} className="entry-snapshot" style={{ gridColumn: `span ${column + 1}` }}>
          <span>{lessonText.snapshot(index)}</span>
        </span>
      )
    );
  });
}

function Cell({ cell, hasConflicts }: { cell: LogCell; hasConflicts: boolean }) {
  const { term, text, state, replaced } = cell;
  const [key, value] = text.split(" = ");
  return (
    <span className={`entry-cell ${state} ${termClass(term)}`}>
      <b>{term}</b>
      <small>
        {value !== undefined && <span className="log-key">{key} = </span>}
        <span>{value ?? text}</span>
      </small>
      {replaced !== undefined && <s className={termClass(replaced)}>{replaced}</s>}
      {hasConflicts && cell.conflicting && CONFLICT}
    </span>
  );
}
