/**
 * How large the benchmarks are. The tiny form only shows that each of them still runs. A round is
 * what `--against` repeats.
 */
export const FORM =
  (["tiny", "short", "round"] as const).find((form) => process.argv.includes(`--${form}`)) ??
  "full";

interface Sizes<T> {
  readonly tiny: T;
  /** By default like the short form. */
  readonly round?: T;
  /** By default like the full form. */
  readonly short?: T;
  readonly full: T;
}

/** The value for this run's form. */
export function sized<T>({ tiny, full, short = full, round = short }: Sizes<T>): T {
  return { tiny, round, short, full }[FORM];
}
