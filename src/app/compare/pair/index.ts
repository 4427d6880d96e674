export type { PaneMarker } from "./shared-markers.ts";
export { RecordingPair } from "./pair.ts";
export type { PairView } from "./pair-view.ts";
export type { DivergenceView } from "./divergence-navigator.ts";
