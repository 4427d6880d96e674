/** The measures that the live graph shares with the rings of the classroom. */
import { clamp } from "../../base/index.ts";

/** How strongly a `tint` covers the surface below it. */
export const TINT_ALPHA = 0.2;

/** A link at rest, in the palette's `border`. */
export const RESTING_LINK = { strokeAlpha: 0.7, width: 1.5 } as const;

/** The size of an arrow's head beside nodes of this radius: 1 for large ones. */
export function headScaleOf(radius: number): number {
  return clamp(radius / 42, 0.4, 1.3);
}

/** How far the cross of a lost message reaches from its middle, beside nodes of this radius. */
export function crossReachOf(radius: number): number {
  return clamp(Math.round(radius / 6), 4, 7);
}

export function crossStroke(reach: number): number {
  return Math.max(2, reach / 2);
}
