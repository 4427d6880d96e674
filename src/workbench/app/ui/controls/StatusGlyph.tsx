/** The icon of a node's status, and the mark of the node that the page is connected to. */
import type { CSSProperties } from "react";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { GOLD, STATUS_STYLES, statusCssColor } from "#viewer/core/picture/theme/index.ts";

export function StatusGlyph({ status }: { status: NodeStatus }) {
  return (
    <svg
      className="glyph status-glyph"
      viewBox="-10 -10 20 20"
      aria-hidden="true"
      focusable="false"
      style={{ "--status": statusCssColor(status) } as CSSProperties}
    >
      {STATUS_STYLES[status].icon.map(({ d, fill, stroke, dash, isRound }) => (
        <path
          key={d}
          d={d}
          fill={fill === undefined ? "none" : fill === "gold" ? GOLD : "currentColor"}
          stroke={stroke === undefined ? "none" : "currentColor"}
          strokeWidth={stroke}
          strokeDasharray={dash?.join(" ")}
          strokeLinecap={isRound === true ? "round" : undefined}
        />
      ))}
    </svg>
  );
}

/** A small eye icon that marks the node whose exporter we are connected to. */
export function DataSourceMark({ label }: { label?: string }) {
  const said = label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label };
  return (
    <svg className="glyph eye" viewBox="0 0 20 20" focusable="false" {...said}>
      {label !== undefined && <title>{label}</title>}
      <path d="M2.5 10c1.9-3.3 4.4-5 7.5-5s5.6 1.7 7.5 5c-1.9 3.3-4.4 5-7.5 5s-5.6-1.7-7.5-5z" />
      <circle cx="10" cy="10" r="2.4" fill="currentColor" />
    </svg>
  );
}
