/** Texts of the plots below the timeline. */
import { formatRate } from "../../store/format.text.ts";

type PlotValues = readonly (number | null)[];

/** Formats the value at the index `step`, or the last value if no index is given. */
function valueText(
  values: PlotValues,
  step: number | undefined,
  format: (value: number) => string,
): string {
  const value = step === undefined ? values.at(-1) : values[step];
  return value === undefined || value === null ? "not known" : format(value);
}

export const plotsText = {
  label: "Plots",
  rates: "Messages a second",
  activeNodes: "Nodes up",
  rate: (values: PlotValues, step?: number) => valueText(values, step, formatRate),
  totalRate: (values: PlotValues, step?: number) => `all ${valueText(values, step, formatRate)}`,
  active: (values: PlotValues, step?: number) =>
    valueText(values, step, (value) => `at least ${value}`),
  /** For screen readers: the highest and the last rate. */
  ratesSummary(rates: PlotValues): string {
    const known = rates.filter((value) => value !== null);
    if (known.length === 0) return `${plotsText.rates}: none so far.`;
    const highest = formatRate(Math.max(...known));
    return `${plotsText.rates}: at most ${highest}, last ${plotsText.rate(rates)}.`;
  },
  activeSummary: (active: PlotValues) => `${plotsText.activeNodes}: ${plotsText.active(active)}`,
};
