export { Graph } from "./Graph.tsx";
export type { GraphModel, GraphSelection, Stage, StageControls } from "./graph-model.ts";
export { type PointerIntents, listenToPointer } from "./pointer.ts";
export { watchPage } from "./page-environment.ts";
export { type Ticker, createTicker } from "./ticker.ts";
