/**
 * The look of an election timer: a ring around the node. Its dark part begins at the top, reaches
 * clockwise as far as there is time left, and lies on a pale track.
 */
import type { Palette } from "./palette.ts";

export interface TimerRing {
  /** The radius, measured to the middle of the ring's line. */
  readonly radius: number;
  readonly width: number;
}

/**
 * Returns the size of the timer ring around a node. It is about as large as a leader's ring, and
 * leaves room inside for the ring of a node that is cut off or selected. `reach` is how far the
 * node's shape extends, if that is more than its radius.
 */
export function timerRing(nodeRadius: number, reach = nodeRadius): TimerRing {
  const width = Math.max(2, nodeRadius * 0.085);
  return { radius: reach + Math.max(5.5, nodeRadius * 0.19) + width / 2, width };
}

/**
 * The colours of a timer's pale track and of the time that is left. In the page's styles these are
 * `--line` and `--inactive`.
 */
export function timerColors({ line, status }: Palette): { track: string; left: string } {
  return { track: line, left: status.inactive };
}

/** A whole ring would have this many dashes, and this share of each is a gap. */
const DASHES = { count: 24, gap: 0.4 };

/**
 * The gaps that make the last part of a ring dashed, in turns clockwise from the top. That is the
 * stretch in which the timer may run out, and `doubt` is its share of the ring.
 */
export function timerGaps(doubt: number): readonly (readonly [from: number, to: number])[] {
  const count = Math.ceil(doubt * DASHES.count - 1e-9);
  return Array.from({ length: count }, (_, n) => [
    ((n + 1 - DASHES.gap) * doubt) / count,
    ((n + 1) * doubt) / count,
  ]);
}
