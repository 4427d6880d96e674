export type { ExporterState, LinkHandlers } from "./connections.ts";
export { type Handover, Merger } from "./merger.ts";
export { KeptPast } from "./kept-past.ts";
export { outsidersAmong } from "./membership.ts";
export { DISAGREEMENT } from "./merged-cluster.ts";
