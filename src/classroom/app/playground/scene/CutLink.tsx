/** A link that is cut, in both directions or in one, and the link under the pointer. */
import { distance } from "#viewer/core/base/index.ts";
import { Cross, type Segment, arrowPath, pathOf, pointBetween } from "../../picture/index.ts";
import type { DrawnWay } from "./links.ts";

/**
 * How far to the right a one-way cut is drawn, to keep it clear of messages going the other way.
 */
const LANE = 13;

function laneOf([start, end]: Segment): Segment {
  const share = LANE / distance(start, end);
  const x = (start.y - end.y) * share;
  const y = (end.x - start.x) * share;
  return [
    { x: start.x + x, y: start.y + y },
    { x: end.x + x, y: end.y + y },
  ];
}

/**
 * Draws a cut link as a dashed line with a cross. A one-way cut also gets an arrow for the
 * direction that still works.
 */
export function CutLink({ way: { line, both } }: { way: DrawnWay }) {
  const [start, end] = both ? line : laneOf(line);
  const middle = pointBetween(start, end, 0.5);
  return (
    <g className="cut-link">
      {!both && <path className="open-way" d={arrowPath([line[1], line[0]])} />}
      <path d={pathOf([[start, both ? end : middle]])} strokeDasharray="4 4" />
      <Cross at={middle} reach={6} />
    </g>
  );
}

/** An arrow for each direction that is selected, or that a click would select. */
export function AimedLink({ way: { line, both } }: { way: DrawnWay }) {
  const back = both ? arrowPath([line[1], line[0]]) : "";
  return <path className="aimed-link" d={arrowPath(line) + back} />;
}
