/** The logs as bars, for a busy or large cluster and for sources that give only indexes. */
import { LogTable } from "../ui/log-grid/index.ts";
import { type BarRow, type BarsPicture, MIN_LABELLED_GAP } from "./bars-picture.ts";
import { memberRow } from "./member-row.tsx";
import { logText as text } from "./replicated-log.text.ts";

const percent = (share: number): string => `${100 * share}%`;
const between = (from: number, to: number) => ({ left: percent(from), width: percent(to - from) });

export function Bars({ picture }: { picture: BarsPicture }) {
  return (
    <div className="log-grid log-bars">
      <LogTable
        corner={text.behindBy}
        headings={
          <span className="log-axis">
            {picture.ticks.map((tick) => (
              <span key={tick.text} style={{ left: percent(tick.at) }}>
                {tick.text}
              </span>
            ))}
          </span>
        }
        rows={picture.rows.map((row) => ({
          ...memberRow(row),
          label: [
            row.label,
            `${text.index} ${row.index}`,
            row.progress,
            row.lack?.lead,
            row.lack?.rest,
          ]
            .filter(Boolean)
            .join(", "),
          cells: <Bar row={row} zero={picture.zero} isStale={row.isStale} />,
        }))}
      />
    </div>
  );
}

function Bar({ row, zero, isStale }: { row: BarRow; zero: number; isStale: boolean }) {
  const { end, tail, commit, lack } = row;
  const tone = row.isWarning ? " warning" : "";

  return (
    <span className={isStale ? "log-bar faded" : "log-bar"} title={`${text.index} ${row.index}`}>
      <i className="log-extent" style={between(0, tail)} />
      {end > tail && <i className="log-tail" style={between(tail, end)} />}
      {commit !== undefined && <i className="key-commit" style={{ left: percent(commit) }} />}
      <span className="log-bar-text">{row.progress}</span>
      {lack && (
        <>
          <i className={`log-lack${tone}`} style={between(end, zero)} />
          <span
            className={`log-gap${tone}`}
            style={zero - end < MIN_LABELLED_GAP ? { left: "0.75em" } : between(end, zero)}
          >
            <b>{lack.lead}</b>
            <small>{lack.rest}</small>
          </span>
        </>
      )}
    </span>
  );
}
