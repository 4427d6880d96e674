/** How large the benchmarks are. The tiny form only shows that each of them still runs. */
export const FORM =
  (["tiny", "short"] as const).find((form) => process.argv.includes(`--${form}`)) ?? "full";

/** The value for this run's form. The short form is like the full one unless it has its own. */
export function sized<T>(values: { readonly tiny: T; readonly short?: T; readonly full: T }): T {
  return values[FORM] ?? values.full;
}
