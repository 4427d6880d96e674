/** The shape of an arrow as points, for canvas and SVG. */
import { ARROW_FLAG, type Arrows, type SequenceOrientation } from "./sequence-scene.ts";

const HEAD_PX = 7;
const HEAD_HALF = 3.2;
/** The shaft of a reply is dashed. */
export const REPLY_DASH = [4, 3] as const;
/**
 * An arrow's tip ends this many pixels before the receiver's line, which is thick while that node
 * leads.
 */
const LINE_EDGE = 5;
/** Height and length of the loop of a message to itself. */
const LOOP_PX = 15;
const LOOP_LONG = 14;

interface ArrowShape {
  /** The two ends of the shaft, without the part that the head covers. */
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The head's triangle: x and y of the tip, and of the two corners behind it. */
  readonly head: readonly [number, number, number, number, number, number];
  /** The unit vector along the arrow. */
  readonly ux: number;
  readonly uy: number;
}

export function arrowShape(arrows: Arrows, n: number): ArrowShape {
  const x1 = arrows.x1[n] ?? 0;
  const y1 = arrows.y1[n] ?? 0;
  const x2 = arrows.x2[n] ?? 0;
  const y2 = arrows.y2[n] ?? 0;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const ux = (x2 - x1) / length;
  const uy = (y2 - y1) / length;
  const isLost = ((arrows.flags[n] ?? 0) & ARROW_FLAG.lost) !== 0;
  const edge = isLost ? 0 : Math.min(LINE_EDGE, length / 4);
  const tipX = x2 - ux * edge;
  const tipY = y2 - uy * edge;
  const size = Math.min(HEAD_PX, length / 2);
  const backX = tipX - ux * size;
  const backY = tipY - uy * size;
  const half = (HEAD_HALF * size) / HEAD_PX;

  return {
    x1,
    y1,
    x2: isLost ? x2 : backX,
    y2: isLost ? y2 : backY,
    head: [tipX, tipY, backX - uy * half, backY + ux * half, backX + uy * half, backY - ux * half],
    ux,
    uy,
  };
}

/** The loop of a message from a node to itself: two control points and the end of a curve. */
export function loopCurve(
  arrows: Arrows,
  n: number,
  orientation: SequenceOrientation,
): readonly [number, number, number, number, number, number] {
  const x = arrows.x1[n] ?? 0;
  const y = arrows.y1[n] ?? 0;
  if (orientation === "across") {
    return [x, y - LOOP_PX, x + LOOP_LONG, y - LOOP_PX, x + LOOP_LONG, y - LINE_EDGE];
  }
  return [x + LOOP_PX, y, x + LOOP_PX, y + LOOP_LONG, x + LINE_EDGE, y + LOOP_LONG];
}

/** The strokes at an arrow's end: a cross for a lost message, a bar for a refused vote. */
export function outcomeStrokes(
  shape: ArrowShape,
  flags: number,
): readonly (readonly [number, number, number, number])[] {
  const { x2, y2, ux, uy, head } = shape;
  const arm = 4.5;
  if ((flags & ARROW_FLAG.lost) !== 0) {
    return [
      [x2 - arm, y2 - arm, x2 + arm, y2 + arm],
      [x2 - arm, y2 + arm, x2 + arm, y2 - arm],
    ];
  }

  if ((flags & ARROW_FLAG.refused) === 0) return [];
  const x = head[0] - ux * (HEAD_PX + 3);
  const y = head[1] - uy * (HEAD_PX + 3);
  return [[x - uy * arm * 1.5, y + ux * arm * 1.5, x + uy * arm * 1.5, y - ux * arm * 1.5]];
}

/** The small ring near an arrow's start that marks its latency as unknown. */
export function noLatencyRing({ x1, y1, ux, uy }: ArrowShape): {
  x: number;
  y: number;
  radius: number;
} {
  return { x: x1 + ux * 6, y: y1 + uy * 6, radius: 2.6 };
}
