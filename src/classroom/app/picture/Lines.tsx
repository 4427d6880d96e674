/** The lines between servers, drawn like those of the live graph: links, arrows and crosses. */
import { type Point, distance } from "#viewer/core/base/index.ts";
import { arrowPolygons } from "#viewer/core/picture/scene/index.ts";
import {
  RESTING_LINK,
  crossPath,
  crossReachOf,
  crossStroke,
  headScaleOf,
} from "#viewer/core/picture/theme/index.ts";
import { type Segment, type RingLayout, curveOf, pointBetween } from "./ring-layout.ts";

/** The gaps between a server's timer ring and the end of an arrow, or the centre of a cross. */
const ARROW_GAP = 6;
const CROSS_GAP = 18;

export function pathOf(lines: readonly Segment[]): string {
  return lines.map(([start, end]) => `M${start.x} ${start.y}L${end.x} ${end.y}`).join("");
}

export function RestingLinks({ lines }: { lines: readonly Segment[] }) {
  const { strokeAlpha, width } = RESTING_LINK;
  return (
    <path
      d={pathOf(lines)}
      stroke="var(--border)"
      strokeOpacity={strokeAlpha}
      strokeWidth={width}
    />
  );
}

/** The outline of a straight arrow. A reply is dashed, with an open head. */
export function arrowPath(line: Segment, isReply = false, scale = 0.9): string {
  const curve = curveOf(line);
  return arrowPolygons({ curve, isReply, width: 2, state: "used" }, scale)
    .map((corners) => `M${corners.map(({ x, y }) => `${x} ${y}`).join("L")}Z`)
    .join("");
}

/** The point at distance `length` from `from` towards `to`, but never beyond the midpoint. */
function pointAfter(from: Point, to: Point, length: number): Point {
  return pointBetween(from, to, Math.min(0.49, length / Math.max(1, distance(from, to))));
}

/** The outline of an arrow between the servers at the ends of the line. */
export function arrowBetween([from, to]: Segment, layout: RingLayout, isReply = false): string {
  const edge = layout.timerRadius + ARROW_GAP;
  const line = [pointAfter(from, to, edge), pointAfter(to, from, edge)] as const;
  return arrowPath(line, isReply, headScaleOf(layout.timerRadius));
}

/** The way of a message to a crashed server: from the sender's edge to just before the receiver. */
export function wayToCrashed([from, to]: Segment, { timerRadius }: RingLayout): Segment {
  return [
    pointAfter(from, to, timerRadius + ARROW_GAP),
    pointAfter(to, from, timerRadius + CROSS_GAP),
  ];
}

export function Cross({ at, reach }: { at: Point; reach: number }) {
  return (
    <path
      className="lost-cross"
      d={crossPath(reach)}
      transform={`translate(${at.x} ${at.y})`}
      stroke="var(--alarm)"
      strokeWidth={crossStroke(reach)}
      strokeLinecap="round"
    />
  );
}

/** A message that is not delivered: a grey line, and a cross at its end. */
export function LostMessage({ line: [start, end], layout }: { line: Segment; layout: RingLayout }) {
  const reach = crossReachOf(layout.timerRadius);
  const share = Math.max(0, 1 - (2 * reach) / Math.max(1, distance(start, end)));

  return (
    <>
      <path
        d={pathOf([[start, pointBetween(start, end, share)]])}
        stroke="var(--edge)"
        strokeWidth={1.25}
      />
      <Cross at={end} reach={reach} />
    </>
  );
}

/** The cross of a lost message, as a symbol for legends. */
export const CROSS = (
  <svg viewBox="-10 -10 20 20" aria-hidden="true">
    <Cross at={{ x: 0, y: 0 }} reach={5} />
  </svg>
);
