/** A ring of votes in the page's SVG, and its symbol for legends. */
import {
  COPY_SIGN,
  RING_SIGN,
  type RingPart,
  cssColor,
  ringColor,
} from "#viewer/core/picture/theme/index.ts";

export function RingPaths({
  parts,
  isOfEntry = false,
}: {
  parts: readonly RingPart[];
  isOfEntry?: boolean;
}) {
  const paint = (color: RingPart["fill"]): string => {
    if (color === undefined) return "none";
    return color === "vote" ? cssColor(ringColor(isOfEntry)) : `var(--${color})`;
  };

  return parts.map(({ name, d, fill, fillAlpha, stroke, width, dash }) => (
    <path
      key={name + d}
      data-part={name}
      d={d}
      style={{ fill: paint(fill), stroke: paint(stroke) }}
      fillOpacity={fillAlpha}
      strokeWidth={width}
      strokeDasharray={dash?.join(" ")}
      strokeLinecap="round"
      strokeLinejoin="round"
    />
  ));
}

export function RingSign({ isOfEntry = false }: { isOfEntry?: boolean }) {
  return (
    <svg className="glyph" viewBox="-14 -14 28 28" aria-hidden="true" focusable="false">
      <RingPaths parts={isOfEntry ? COPY_SIGN : RING_SIGN} isOfEntry={isOfEntry} />
    </svg>
  );
}
