/**
 * The copies of an entry around a leader. They are square, like the log's cells, and their count has
 * its word, so that nobody takes them for the votes that elected it.
 */
import { plural } from "../../base/index.ts";
import { majorityOf } from "../../cluster/index.ts";
import { circlePath, pointAtTurn } from "./paths.ts";
import {
  type Radii,
  type RingLine,
  type RingPart,
  type RingVotes,
  SMALLEST_FONT,
  notchOverhang,
  notchParts,
} from "./vote-ring.ts";

/** A cell for each voter, filled clockwise from the top, and a notch after the majority. */
export function copyParts(ring: Radii, copies: RingVotes): readonly RingPart[] {
  const { inner, outer } = ring;
  const { granted, voters = granted } = copies;
  const middle = (inner + outer) / 2;
  const side = Math.min((outer - inner) * 1.1, (4 * middle) / voters);

  const cells = Array.from({ length: voters }, (_, i): RingPart => {
    const { x, y } = pointAtTurn(middle, (i + 0.5) / voters);
    const d = `M${(x - side / 2).toFixed(2)} ${(y - side / 2).toFixed(2)}h${side}v${side}h${-side}z`;
    const width = Math.max(1, side * 0.12);
    return i < granted
      ? { name: "granted", d, fill: "vote", stroke: "vote", width }
      : { name: "open", d, fill: "surface", stroke: "edge", width };
  });

  return [
    { name: "ground", d: circlePath(middle), stroke: "background", width: outer - inner + 2 },
    ...cells,
    ...notchParts(ring, majorityOf({ voters }) / voters, notchOverhang(ring, copies)),
  ];
}

/** Such as “2” above “copies”. A bare number would say nothing, so a small ring has neither. */
export function copyCount({ inner }: Radii, { granted }: RingVotes): readonly RingLine[] {
  const size = Math.round(inner * 0.4);
  if (size < SMALLEST_FONT) return [];
  return [
    { text: `${granted}`, size: Math.round(inner * 0.75), y: 0 },
    { text: plural(granted, "copy", "copies"), size, y: inner * 0.44 },
  ];
}

/** The copies as a symbol for legends. It fills a box of 28 pixels. */
export const COPY_SIGN = copyParts(
  { inner: 6.5, outer: 12, reach: 14 },
  { granted: 2, refused: 0, voters: 5 },
).filter(({ name }) => name !== "ground");
