export {
  type Alignment,
  type RecordingSpan,
  type LocatedInstant,
  alignmentOf,
  alignmentText,
  locateInstant,
} from "./alignment.ts";
export {
  type NodeComparison,
  type ClusterComparison,
  type ReportedStatus,
  compareClusters,
  hasCommonNodes,
  type Difference,
  OngoingDifferences,
} from "./compare-clusters.ts";
export {
  DifferenceSearch,
  DIVERGENCES_LIMIT,
  type ComparedRecording,
  type Divergence,
} from "./difference-search.ts";
export { describeDifferences, describeDivergence } from "./difference-text.ts";
