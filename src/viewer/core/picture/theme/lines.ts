/** The measures that the live graph shares with the rings of the classroom. */
import { clamp } from "../../base/index.ts";

/** The opacity of a `tint`, the pale fill of a node in the colour of its status. */
export const TINT_ALPHA = 0.2;

/** The style of a link without traffic. Its colour is the palette's `border`. */
export const RESTING_LINK = { strokeAlpha: 0.7, width: 1.5 } as const;

/**
 * The factor by which an arrow's head is scaled for nodes of this radius. It is 1 for large nodes.
 */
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
