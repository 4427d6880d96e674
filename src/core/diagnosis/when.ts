/** How exactly a source dates a conclusion, and how firmly it supports it. */

/** A change happened within these limits. Either may be infinite; they are equal if it is exact. */
export interface When {
  readonly earliest: number;
  readonly latest: number;
}

/** A line says it, or it follows from several lines, or a line only fits it. */
export type Basis = "stated" | "inferred" | "hinted";
