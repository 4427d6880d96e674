/** The logs as a grid of entries. A click or Enter replays an entry's write. */
import {
  type CSSProperties,
  type KeyboardEvent,
  type MouseEvent,
  useEffect,
  useRef,
  useState,
} from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { clamp } from "#viewer/core/base/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { LOG_KEYS } from "../keys/keys.ts";
import { watchWrite } from "../slow-motion/index.ts";
import { CellName, LogCell, LogTable } from "../ui/log-grid/index.ts";
import { pageText } from "../ui/page.text.ts";
import { usePage } from "../ui/page/index.ts";
import { type Brace, type Cell, type CellsPicture, drawnCell } from "./cells-picture.ts";
import { COLUMNS, headingOf } from "./columns.ts";
import { memberRow } from "./member-row.tsx";
import { logText as text } from "./replicated-log.text.ts";

const MOVES = { left: [0, -1], right: [0, 1], up: [-1, 0], down: [1, 0] } as const;

export function Cells({ picture }: { picture: CellsPicture }) {
  const { rows, columns, followed } = picture;
  const propsOf = useCellControls(picture);
  const digits = Math.max(...columns.map((column) => headingOf(column).length));

  // Cells are keyed by column, not by log index, so that the focus stays put when the log grows.
  const positions = [...columns.keys()];
  return (
    <div
      className="log-grid"
      role="grid"
      aria-label={pageText.replicatedLog}
      style={{ "--columns": COLUMNS, "--digits": digits } as CSSProperties}
    >
      <LogTable
        isGrid
        corner={text.index}
        headings={columns.map((column, at) => (
          <span
            key={positions[at]}
            className={column.first === followed ? "log-index followed" : "log-index"}
            data-after-gap={column.first > (columns[at - 1]?.last ?? Infinity) + 1 || undefined}
          >
            {headingOf(column)}
          </span>
        ))}
        rows={rows.map((row, line) => ({
          ...memberRow(row),
          label: [row.label, row.behind].filter(Boolean).join(", "),
          cells: row.cells.map((cell, at) => (
            <LogCell
              key={positions[at]}
              look={drawnCell(cell, row.behind)}
              {...propsOf(cell, line, at)}
            >
              {cell.name !== undefined && (
                <>
                  {" "}
                  <CellName text={cell.name} />
                </>
              )}
              {at === 0 && row.behind !== undefined && <em>{row.behind}</em>}
              {at === 0 && cell.state === "snapshot" && <small>{text.snapshot}</small>}
            </LogCell>
          )),
          below: row.endsSide && <BraceRow brace={row.brace} />,
        }))}
      />
    </div>
  );
}

/**
 * Returns a function that gives each cell its attributes and listeners. The grid is one tab stop,
 * and the arrow keys move within it.
 */
function useCellControls({ rows, followed }: CellsPicture) {
  const { store } = usePage();
  const [stop, setStop] = useState(0);

  // Slow motion takes the focus. Afterwards it returns to the cell that started the replay.
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    if (followed !== undefined) return;
    if (opener.current instanceof HTMLElement) moveFocus(opener.current, { preventScroll: true });
    opener.current = null;
  }, [followed]);

  const watch = (entry: EntryId | undefined): void => {
    if (entry === undefined) return;
    opener.current = document.activeElement;
    watchWrite(store, entry);
  };

  return (cell: Cell, line: number, column: number) => {
    const position = line * COLUMNS + column;
    // A click on an empty cell replays another member's entry in the same column, because a finger
    // easily misses a row.
    const entry =
      cell.entry ?? cell.overwritten ?? rows.map(({ cells }) => cells[column]?.entry).find(Boolean);

    return {
      role: "gridcell",
      "aria-label": cellText(cell, column === 0 ? rows[line]?.behind : undefined),
      title: cell.name,
      style: { "--name-letters": cell.name?.replaceAll(" ", "").length } as CSSProperties,
      className: entry && "playable",
      tabIndex: position === Math.min(stop, rows.length * COLUMNS - 1) ? 0 : -1,
      onFocus: () => setStop(position),
      onClick({ target }: MouseEvent) {
        const isBadge = target instanceof Element && target.matches(".log-badge");
        watch(isBadge ? cell.overwritten : entry);
      },
      onKeyDown(event: KeyboardEvent) {
        const action = actionOf(LOG_KEYS, event);
        if (action === undefined) return;
        event.preventDefault();
        if (action === "watch") return watch(entry);
        if (action === "watchOverwritten") return watch(cell.overwritten);
        const [down, right] = MOVES[action];
        const next = (line + down) * COLUMNS + clamp(column + right, 0, COLUMNS - 1);
        const grid = event.currentTarget.closest("[role=grid]");
        moveFocus(grid?.querySelectorAll<HTMLElement>("[role=gridcell]")[next]);
      },
    };
  };
}

/**
 * The cell's accessible name. It contains the visible text in the same order, so that users of
 * voice control can say what they see.
 */
function cellText(cell: Cell, behind: string | undefined): string {
  const { first, last, state, term, name, replaced, isDoomed, isCommitIndex } = cell;
  return [
    text.entries(first, last),
    ["committed", "open", "stored"].includes(state) && text.term(term),
    name,
    text.states[state],
    cell.serial !== undefined && text.serial(cell.serial),
    cell.isSkipped && text.skipped,
    behind,
    isDoomed && text.braces.doomed.rest,
    replaced !== undefined && text.overwrote(replaced, cell.replacedLetter),
    isCommitIndex && text.legend.commit,
  ]
    .filter(Boolean)
    .join(", ");
}

/**
 * The row with the brace and remark below one side of a partition. It keeps its height when empty, so
 * that nothing jumps. Screen readers skip it, because the cells' labels say the same.
 */
function BraceRow({ brace }: { brace: Brace | undefined }) {
  return (
    <div className="log-row log-brace" data-kind={brace?.kind} aria-hidden="true">
      {brace && (
        <>
          <i style={{ gridColumn: `${brace.from + 2} / ${brace.to + 3}` }} />
          <span
            style={{
              gridColumn: `2 / ${Math.max(brace.to + 3, COLUMNS + 1)}`,
              justifySelf: brace.from === 0 ? "start" : "end",
            }}
          >
            <b>{text.braces[brace.kind].lead}</b> {text.braces[brace.kind].rest}
          </span>
        </>
      )}
    </div>
  );
}
