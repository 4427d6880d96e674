/** The limits and aims of the laws. */
import { DEFAULT_SEED } from "../../support/core/seed.ts";
import { type Figure, NONE, atMost } from "../limits.ts";

export interface Outcome {
  /** Undefined for a law that draws nothing. */
  readonly seed: number | undefined;
  readonly hasFailed: boolean;
}

export function figuresOf(trials: readonly Outcome[]): readonly Figure[] {
  const fixed = trials.filter(({ seed = DEFAULT_SEED }) => seed === DEFAULT_SEED);
  const others = trials.filter(({ seed = DEFAULT_SEED }) => seed !== DEFAULT_SEED);
  return [
    { what: "failing trials, with the default seed or none", ...failing(fixed), limit: NONE },
    { what: "failing trials, with other seeds", ...failing(others), limit: atMost(0.3), aim: NONE },
  ];
}

function failing(trials: readonly Outcome[]): Pick<Figure, "part" | "whole"> {
  return { part: trials.filter(({ hasFailed }) => hasFailed).length, whole: trials.length };
}
