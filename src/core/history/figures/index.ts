export { type PlotData, type PlotKind, plotDataOf } from "./plot-data.ts";
export { type Share, type Shares, edgeShares, kindShares } from "./shares.ts";
export { type SummaryFigures, incidentFigures, summaryOf, leadershipFigures } from "./summary.ts";
