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

export function LogPane() {
  const picture = useSampled(readDrawnLog, looksSame);
  const showsRequests = useAppStore(hasRequests);
  const isBesideThePoint = useAppStore(
    ({ slowMotion }) => slowMotion?.replay.type === "election" && !slowMotion.replay.turnsOnLogs,
  );
  const rows = picture?.rows ?? [];
  const braces = rows.filter((row) => "endsSide" in row).length;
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
      data-beside-the-point={isBesideThePoint}
      data-requests={showsRequests}
    >
      <div className="log-title">
        <h2>{pageText.replicatedLog}</h2>
        <span>{picture?.numbers}</span>
      </div>
      {picture === undefined && <p className="muted">{text.nothing}</p>}
      {picture?.type === "cells" && <Cells picture={picture} />}
      {picture?.type === "bars" && <Bars picture={picture} />}
      <p className="log-caption" data-brief={braces > 0}>
        <b>{picture?.caption?.lead}</b> {picture?.caption?.rest}
        <small>{picture?.note}</small>
      </p>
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
