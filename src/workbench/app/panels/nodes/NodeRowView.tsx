/** A row of the node table. */
import { type KeyboardEvent, memo } from "react";
import { shallow } from "zustand/shallow";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { instantFormat } from "../../store/index.ts";
import { useActions, useAppStore } from "../../ui/page/index.ts";
import { NODE_COLUMNS, type NodeColumn, type NodeRowState, cellClass } from "./node-columns.tsx";
import type { NodeRow } from "./node-rows.ts";

interface NodeRowProps extends NodeRowState {
  readonly row: NodeRow;
  readonly rowIndex: number;
  readonly columns: readonly NodeColumn[];
}

/**
 * A table row that renders only when its content changes. The row objects are compared by their
 * fields, because every message creates new ones, mostly with the same content.
 */
export const NodeRowView = memo(
  NodeTableRow,
  ({ row: before, ...oldState }, { row, ...state }) =>
    shallow(before, row) && shallow(oldState, state),
);

function NodeTableRow({ row, rowIndex, columns, ...state }: NodeRowProps) {
  const { node } = row;
  const { isSelected, isOld } = state;
  const actions = useActions();
  const format = useAppStore(instantFormat);
  const looks = `${isSelected ? " selected" : ""}${node.isStale ? " stale" : ""}`;

  return (
    <tr
      role="row"
      aria-rowindex={rowIndex}
      aria-current={isSelected ? "true" : undefined}
      className={`node-row${looks}${isOld ? " old" : ""}`}
      onClick={({ detail }) => detail < 2 && actions.select(isSelected ? undefined : node.uuid)}
      onKeyDown={walk}
    >
      {columns.map((name) => {
        const { content, tooltip } = NODE_COLUMNS[name];
        const cell = { className: cellClass(name), title: tooltip?.(row, format) };

        return name === "name" ? (
          <th key={name} role="rowheader" scope="row" {...cell}>
            {content(row, state)}
          </th>
        ) : (
          <td key={name} role="cell" {...cell}>
            {content(row, state)}
          </td>
        );
      })}
    </tr>
  );
}

/** Moves the focus to the previous or next row when the up or down arrow key is pressed. */
function walk(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const rows = event.currentTarget.closest("tbody");
  if (step === undefined || rows === null) return;
  const all = [...rows.querySelectorAll<HTMLElement>(".node-row")];
  event.preventDefault();
  const next = all[all.indexOf(event.currentTarget) + step];
  moveFocus(next?.querySelector<HTMLElement>(".node-select"));
}
