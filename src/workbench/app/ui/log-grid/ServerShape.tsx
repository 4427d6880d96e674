/** Draws a server in SVG. Its shape shows its role, as in the live graph. */
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import {
  GOLD,
  STATUS_STYLES,
  TINT_ALPHA,
  shapeStroke,
  statusCssColor,
} from "#viewer/core/picture/theme/index.ts";

export function ServerShape(props: {
  status: NodeStatus;
  radius: number;
  x?: number;
  y?: number;
  /** The width of the outline. The default is the width that the live graph uses. */
  stroke?: number;
}) {
  const { status, radius, x = 0, y = 0, stroke = shapeStroke(radius) } = props;
  const color = statusCssColor(status);

  const fills = {
    color,
    gold: GOLD,
    tint: color,
    surface: "var(--surface)",
    background: "var(--background)",
  };

  return STATUS_STYLES[status]
    .shape(radius, stroke)
    .map((part) => (
      <path
        key={`${part.d ?? ""}${part.fill ?? ""}`}
        d={part.d}
        transform={`translate(${x} ${y})`}
        fill={part.fill === undefined ? "none" : fills[part.fill]}
        fillOpacity={part.fill === "tint" ? TINT_ALPHA : undefined}
        stroke={part.stroke === undefined ? "none" : color}
        strokeWidth={part.stroke}
        strokeLinejoin="round"
        strokeDasharray={part.dash?.join(" ")}
      />
    ));
}

/** A server's shape as a standalone icon, such as at the start of a log's row. */
export function ServerIcon({ status }: { status: NodeStatus }) {
  return (
    <svg className="server-icon" viewBox="-22 -22 44 44" aria-hidden="true" focusable="false">
      <ServerShape status={status} radius={status === "leader" ? 16 : 19} stroke={3} />
    </svg>
  );
}
