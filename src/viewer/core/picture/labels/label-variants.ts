/** The ways in which a label may shrink, shift or be cut in order to find a place. */

export const SMALLEST_FONT = 0.7;
export const NARROWEST = 56;

export interface Variant {
  /** The name's largest width, in pixels. */
  readonly width: number;
  readonly hasDetail?: boolean;
  /** The font size, as a fraction of the requested one; `SMALLEST_FONT` by default. */
  readonly font?: number;
  /**
   * The name must not be cut. Such variants come first, and try only the node's two outer sides.
   */
  readonly isWhole?: boolean;
  /** The variant is tried only for labels that are required. */
  readonly isRequired?: boolean;
  /** Which other nodes the label may cover. It never covers one whose own name is required. */
  readonly covers?: "small" | "all";
  /** How many lines of text the label is moved up or down from its usual place. */
  readonly lines?: number;
  /** How far the label slides along the side of its node, from -1 to 1. */
  readonly aside?: number;
}

/** Offsets in lines of text, for stacking the names of nodes that lie side by side. */
const LINES = [0, 1, -1, 2, -2, 3, -3, 4, -4];

/**
 * The ways to fit a label, from the most complete to the most cramped. They are tried in this
 * order.
 */
export const VARIANTS: readonly Variant[] = [
  ...[1, 0.85].map((font) => ({ width: Infinity, hasDetail: true, isWhole: true, font })),
  { width: Infinity, hasDetail: true, isWhole: true },
  { width: Infinity, hasDetail: true },
  { width: 110, hasDetail: true },
  { width: Infinity, isWhole: true },
  { width: Infinity },
  { width: 110 },
  ...[-0.6, 0.6, -1, 1].map((aside) => ({ width: 72, aside })),
  { width: 72, isRequired: true },
  ...LINES.map((lines) => ({ width: 72, isRequired: true, covers: "small", lines }) as const),
  ...LINES.map(
    (lines) => ({ width: NARROWEST, isRequired: true, covers: "small", lines }) as const,
  ),
  ...LINES.map((lines) => ({ width: 110, isRequired: true, covers: "all", lines }) as const),
];

/** The ways to shrink a name on the side where the layout has kept room for it. */
export const ON_KEPT_SIDE: readonly Variant[] = [
  { width: Infinity, hasDetail: true, isWhole: true, font: 0.85 },
  ...[Infinity, 130].map((width) => ({ width, hasDetail: true, font: 0.85 })),
];

/** A label above its node slides away from that of the top node, rather than shrinking. */
export const SLIDING: readonly Variant[] = [0, 0.5, 1, 1.5].map((aside) => ({
  width: Infinity,
  hasDetail: true,
  isWhole: true,
  font: 1,
  aside,
}));

/** The variants for a name that is left over. A small step often clears its neighbour's corner. */
export const IN_GAPS: readonly Variant[] = [0, 0.25, 0.5, 1].map((lines) => ({
  width: Infinity,
  isWhole: true,
  lines,
}));
