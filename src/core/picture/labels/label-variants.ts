/** The ways in which a label can give in where room is short. */

export const NARROWEST = 56;

export interface Variant {
  /** The name's largest width, in pixels. */
  readonly width: number;
  readonly hasDetail?: boolean;
  /** Its share of the font size that was asked for; without it, the smallest that is tried. */
  readonly font?: number;
  /** Before a name is cut, both of its outer sides are tried with all of it. */
  readonly isWhole?: boolean;
  /** For required names only. */
  readonly isRequired?: boolean;
  /** The nodes that it may cover, unless their name is required. */
  readonly covers?: "small" | "all";
  /** How much higher or lower it is than usual, in lines of text. */
  readonly lines?: number;
  /** How far it moves along the side of its node, from -1 to 1. */
  readonly aside?: number;
}

/** Offsets in lines of text, for stacking the names of nodes that lie side by side. */
const LINES = [0, 1, -1, 2, -2, 3, -3, 4, -4];

/** What is tried for each label, the best first. */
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

/** What is tried first, on the side where the layout has kept room. */
export const ON_KEPT_SIDE: readonly Variant[] = [
  ...[1, 0.85].map((font) => ({ width: Infinity, hasDetail: true, isWhole: true, font })),
  ...[Infinity, 130].map((width) => ({ width, hasDetail: true, font: 0.85 })),
];
