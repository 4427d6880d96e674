/** The logs side by side, as in the paper: a row for each node, a column for each index. */
import { logsText } from "../../simulation.text.ts";
import { memo, useEffect, useRef, useState } from "react";
import { displayText } from "../../../../core/base/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { useActions, useView } from "../../../parts/page/index.ts";
import { type LogCell, type LogRow, entryText, logTable } from "./log-table.ts";
import { Button } from "../../../parts/controls/index.ts";

const COLUMNS = 40;
const TEXT_LENGTH = 24;

export function LogView({ state }: { state: SimulationState }) {
  /** The last column; undefined to stay with the newest entries. */
  const [to, setTo] = useState<number | undefined>(undefined);
  const scroller = useRef<HTMLDivElement>(null);
  const table = logTable(state, COLUMNS, to);
  const { last, indexes } = table;
  const first = indexes[0] ?? 1;
  useEffect(() => {
    // Follows the newest entry.
    if (to !== undefined || last === 0) return;
    scroller.current?.scrollTo({ left: scroller.current.scrollWidth });
  }, [to, last]);
  return (
    <section className="section">
      <div className="section-head row">
        <h2>{logsText.title}</h2>
        <div className="buttons">
          <Button
            className="button small quiet"
            disabled={first <= 1}
            onClick={() => setTo(Math.max(COLUMNS, first - 1))}
          >
            {logsText.earlier}
          </Button>
          <Button
            className="button small quiet"
            disabled={to === undefined}
            onClick={() => setTo(undefined)}
          >
            {logsText.newest}
          </Button>
        </div>
      </div>
      <div
        ref={scroller}
        className="log-scroller"
        role="region"
        aria-label={logsText.title}
        tabIndex={0}
      >
        <table className="logs small">
          <caption className="hidden">{logsText.caption(first, last === 0)}</caption>
          <thead>
            <tr>
              <th scope="col">{logsText.index}</th>
              {indexes.map((index) => (
                <th key={index} scope="col" className="number">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.rows.map((row) => (
              <Row key={row.node.uuid} row={row} />
            ))}
          </tbody>
        </table>
      </div>
      <LogLegend />
    </section>
  );
}

const Row = memo(
  ({ row }: { row: LogRow }) => {
    const actions = useActions();
    const isSelected = useView((view) => view.selected === row.node.uuid);
    const { node, snapshotColumns } = row;
    return (
      <tr className={`log-row${isSelected ? " selected" : ""}`}>
        <th scope="row">
          <Button className="link" onClick={() => actions.select(node.uuid)}>
            <bdi>{node.name}</bdi>
          </Button>
          {node.status !== "running" && <small>{node.status}</small>}
          {node.status === "running" && node.role !== "follower" && <small>{node.role}</small>}
        </th>
        {snapshotColumns > 0 && (
          <td colSpan={snapshotColumns} className="log-snapshot">
            <span title={logsText.snapshotHint(node.snapshotIndex)}>
              {logsText.snapshot(node.snapshotIndex)}
            </span>
          </td>
        )}
        {row.cells.map((cell) => (
          <Cell key={cell.index} cell={cell} />
        ))}
      </tr>
    );
  },
  // The key changes with anything that the row shows.
  (before, after) => before.row.key === after.row.key,
);

function Cell({ cell }: { cell: LogCell }) {
  const { entry, isCommitIndex, isMatchIndex, isNextIndex } = cell;
  return (
    <td className={isCommitIndex ? "log-cell commit-line" : "log-cell"}>
      {entry !== undefined && (
        <span
          className={`entry ${entry.committed ? "committed" : "open"}${
            entry.conflicting ? " conflicting" : ""
          }`}
          title={logsText.entry(cell.index, entryText(entry))}
        >
          <b aria-hidden="true">
            {entry.term}
            {entry.conflicting && " ≠"}
          </b>
          <span aria-hidden="true" className="ellipsis">
            {displayText(entry.text, TEXT_LENGTH)}
          </span>
          <span className="hidden">{entryText(entry)}</span>
        </span>
      )}
      {(isMatchIndex || isNextIndex) && (
        <span className="log-marks muted">
          {isMatchIndex && <span title={logsText.matchHint}>{logsText.match}</span>}
          {isNextIndex && <span title={logsText.nextHint}>{logsText.next}</span>}
        </span>
      )}
    </td>
  );
}

const SAMPLES = [
  ["committed", "2", logsText.committed],
  ["open", "2", logsText.notCommitted],
  ["open conflicting", "2 ≠", logsText.conflicting],
] as const;

function LogLegend() {
  return (
    <ul className="log-legend row muted small">
      {SAMPLES.map(([look, figure, text]) => (
        <li key={text}>
          <span className={`entry ${look}`}>
            <b>{figure}</b>
          </span>
          {text}
        </li>
      ))}
      <li>
        <span className="commit-sample" /> {logsText.commitIndex}
      </li>
      <li>{logsText.figureIsTerm}</li>
    </ul>
  );
}
