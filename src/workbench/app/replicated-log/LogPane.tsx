/** The replicated log beside the graph: heading, cells or bars, caption, legend and requests. */
import type { CSSProperties, ReactNode } from "react";
import { drawnState } from "../store/drawing.ts";
import type { AppState } from "../store/index.ts";
import { pageText } from "../ui/page.text.ts";
import { useAppStore, useSampled } from "../ui/page/index.ts";
import { Bars } from "./Bars.tsx";
import { Cells } from "./Cells.tsx";
import { type LogInView, logInView } from "./log-in-view.ts";
import { logText as text } from "./replicated-log.text.ts";
import { Requests, hasRequests } from "./Requests.tsx";
import "./log-pane.css";
import "./log-alone.css";

const SIGNS: Readonly<Record<keyof typeof text.legend, ReactNode>> = {
  committed: <i className="entry-cell committed t1" />,
  open: <i className="entry-cell open t1" />,
  overwritten: <s className="log-badge t1" data-term="1" />,
  stored: <i className="entry-cell stored t1" />,
  bar: <i className="key-stored" />,
  missing: <i className="log-lack warning" />,
  commit: <i className="key-commit" />,
};

function readDrawnLog(state: AppState): LogInView | undefined {
  return logInView(drawnState(state));
}

function looksSame(a: LogInView | undefined, b: LogInView | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

interface LogPaneProps {
  /**
   * Something else in the place of the cells. All around them keeps its room, so that no row moves.
   * `sideEnds` are the members below whose rows the log has its remark on a side of a split.
   */
  readonly standIn:
    | { readonly title: string; readonly render: (sideEnds: readonly string[]) => ReactNode }
    | undefined;
  /** It gets the room that is left below the caption. */
  readonly children: ReactNode;
}

export function LogPane({ standIn, children }: LogPaneProps) {
  const picture = useSampled(readDrawnLog, looksSame);
  const showsRequests = useAppStore(hasRequests);
  const isBesideThePoint = useAppStore(
    ({ slowMotion }) => slowMotion?.replay.type === "election" && !slowMotion.replay.turnsOnLogs,
  );
  const rows = picture?.rows ?? [];
  const sideEnds = rows.filter((row) => "endsSide" in row).map(({ uuid }) => uuid);
  const braces = sideEnds.length;
  const wholeName = picture?.type === "cells" ? picture.wholeName : undefined;

  const sizes = {
    "--rows": rows.length,
    "--braces": braces,
    "--letters": Math.max(6, ...rows.map(({ name }) => name.length)),
  };

  return (
    <div
      className="log-pane"
      style={sizes as CSSProperties}
      data-crowded={rows.length > 6}
      data-beside-the-point={isBesideThePoint && !standIn}
      data-requests={showsRequests}
    >
      <div className="log-title">
        <h2>{standIn?.title ?? pageText.replicatedLog}</h2>
        <span>{!standIn && picture?.numbers}</span>
      </div>
      {standIn ? standIn.render(sideEnds) : <Entries picture={picture} />}
      <p className="log-caption" data-brief={braces > 0}>
        <b>{picture?.caption?.lead}</b> {picture?.caption?.rest}
        <small>{picture?.note}</small>
      </p>
      {children}
      <p className="log-legend">
        {wholeName !== undefined && <b translate="no">{wholeName}</b>}
        {picture?.type === "cells" && <span className="log-number-key">{text.numberKey}</span>}
        {picture?.legend.map((name) => (
          <span key={name}>
            {SIGNS[name]} {text.legend[name]}
          </span>
        ))}
      </p>
      {showsRequests && <Requests />}
    </div>
  );
}

function Entries({ picture }: { picture: LogInView | undefined }) {
  if (picture === undefined) return <p className="muted">{text.nothing}</p>;
  return picture.type === "cells" ? <Cells picture={picture} /> : <Bars picture={picture} />;
}
