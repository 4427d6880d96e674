export { type PlotData, plotDataOf } from "./plot-data.ts";
export { type Shares, edgeShares, kindShares } from "./shares.ts";
export {
  type SummaryFigures,
  findSilenceAt,
  incidentFigures,
  summaryOf,
  leadershipFigures,
} from "./summary.ts";
