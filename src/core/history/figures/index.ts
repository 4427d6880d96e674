export { type PlotData, type PlotKind, plotDataOf } from "./plot-data.ts";
export { FiguresReader, readFigures } from "./read-figures.ts";
export { type Share, type Shares, edgeShares, kindShares } from "./shares.ts";
export { OTHER_KINDS, MIN_SPAN_MS, SPANS_LIMIT, type Series } from "./series.ts";
export { type Tenure, type TenureFigures, coveredDuration, tenureFigures } from "./tenures.ts";
