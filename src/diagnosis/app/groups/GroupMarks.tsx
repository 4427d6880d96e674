/**
 * A table cell with a count of Raft groups. It draws a square for each, or a bar if there are many.
 */
import type { CSSProperties } from "react";
import { displayText, groupBy } from "#viewer/core/base/index.ts";
import type { GroupChange } from "#diagnosis/core/logs/index.ts";
import { formatNumber } from "#workbench/app/ui/page/index.ts";
import { groupsText as text } from "./groups.text.ts";
import "./group-marks.css";

const MOST_SQUARES = 100;
const COLUMNS = 16;
const LOOKS = ["kept", "moved", "none", "unknown"] as const;

/** `moves` has the groups that changed their leader. `most` is the largest count in any cell. */
export function GroupMarks(props: {
  changes: readonly GroupChange[];
  moves: ReadonlyMap<string, string> | undefined;
  most: number;
  total: number;
}) {
  const { changes, moves, most, total } = props;
  const byLook = groupBy(changes, ({ state, group }) =>
    state === "led" ? (moves?.has(group) ? "moved" : "kept") : state,
  );

  const parts = LOOKS.flatMap((look) => {
    const own = byLook.get(look);
    return own === undefined ? [] : { look, own };
  });

  const moved = byLook.get("moved")?.length;
  const rows = Math.max(2, Math.ceil(most / COLUMNS));

  return (
    <td>
      <div className="group-marks">
        <span className={`group-count${changes.length === 0 ? " muted" : ""}`}>
          {formatNumber(changes.length)}
          {moved !== undefined && <span className="hidden">{text.moved(moved)}</span>}
        </span>
        {total <= MOST_SQUARES && (
          <span
            className="group-squares"
            style={{ "--rows": rows } as CSSProperties}
            aria-hidden="true"
          >
            {parts.flatMap(({ look, own }) =>
              own.map(({ group }) => (
                <span
                  key={group}
                  className={`group-mark ${look}`}
                  title={displayText(group, 200)}
                />
              )),
            )}
          </span>
        )}
        <span className="group-bar" aria-hidden="true">
          {parts.map(({ look, own }) => (
            <span
              key={look}
              className={`group-mark ${look}`}
              style={{ width: `${(100 * own.length) / most}%` }}
            />
          ))}
        </span>
      </div>
    </td>
  );
}
