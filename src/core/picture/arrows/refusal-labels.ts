/** Writes beside each voter that refuses in a step of slow motion why it does. */
import { type Point, type Size, clamp, distance } from "../../base/index.ts";
import {
  type ReplayStep,
  type StepMessage,
  drawnRefusals,
} from "../../history/tell/election-replay/index.ts";
import { detailSizeOf } from "../labels/index.ts";
import type { Box } from "../layout/index.ts";
import type { Arrow } from "./arrow.ts";
import { type Board, arrowColor, boxAround } from "./board.ts";
import { headingOn } from "./curve.ts";
import { edgeText, refusalNote } from "./plates.ts";

/** How many directions around a voter are tried. */
const DIRECTIONS = 36;
/** The gap between a voter and its note, in pixels. */
const GAP = 7;
/** Any other member is at least this many pixels further from a note than its voter. */
const NEARER = 14;

export function labelRefusals(
  board: Board,
  step: ReplayStep,
  arrows: readonly (Arrow & { readonly message: StepMessage })[],
): void {
  for (const { record, text } of drawnRefusals(step)) {
    const arrow = arrows.find(({ message }) => message.record === record);
    if (arrow !== undefined) putAtSender(board, arrow, edgeText(text));
  }
}

/**
 * Puts the note as near to the arrow as there is room, and clearly nearer to its voter than to any
 * other member. Only if it must does it cover a cut, or even another arrow.
 */
function putAtSender(board: Board, { from, curve, kind }: Arrow, text: string): void {
  const { nodes, arrows, divide } = board.ground;
  const centres = Array.from({ length: nodes.count }, (_, node) => ({
    x: nodes.x[node] ?? 0,
    y: nodes.y[node] ?? 0,
  }));
  const voter = centres[from];
  if (voter === undefined) return;

  const curves = arrows.map((arrow) => arrow.curve);
  const gapTo = (node: number, { left, top, right, bottom }: Box): number => {
    const { x, y } = centres[node] ?? voter;
    const nearest = { x: clamp(x, left, right), y: clamp(y, top, bottom) };
    return distance({ x, y }, nearest) - (nodes.reach[node] ?? 0);
  };

  const isNearest = (box: Box): boolean =>
    centres.every((_, node) => node === from || gapTo(node, box) >= gapTo(from, box) + NEARER);
  const color = arrowColor({ kind, state: "used" }, board.ground);

  for (const avoided of [[...curves, ...(divide?.curves ?? [])], curves, [curve]]) {
    for (const ink of board.inks(color, detailSizeOf(board.size))) {
      const plate = refusalNote(text, ink);
      const spots = spotsAround(voter, (nodes.reach[from] ?? 0) + GAP, plate, headingOn(curve, 0));
      const spot = spots.find(
        (at) => isNearest(boxAround(plate, at)) && board.isFree(plate, at, avoided),
      );
      if (spot !== undefined) return board.put(plate, spot);
    }
  }
}

/** The centres at which a plate touches a circle, beginning with those nearest to `heading`. */
function spotsAround(centre: Point, radius: number, plate: Size, heading: Point): Point[] {
  const start = Math.atan2(heading.y, heading.x);
  const shift = (share: number, length: number): number =>
    radius * share + (clamp(3 * share, -1, 1) * length) / 2;

  return Array.from({ length: DIRECTIONS }, (_, n) => {
    const angle = start + ((n % 2 === 0 ? n : -n - 1) * Math.PI) / DIRECTIONS;
    return {
      x: centre.x + shift(Math.cos(angle), plate.width),
      y: centre.y + shift(Math.sin(angle), plate.height),
    };
  });
}
