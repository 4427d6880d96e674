/** The viewer's public parts, in the order in which a message passes them. */
export {
  type SourceStatus,
  createBrowserEnvironment,
  liveSource,
  parseExporter,
} from "./app/socket/index.ts";
export { type Frame, decode } from "./core/protocol/index.ts";
export { type Cluster, EMPTY_CLUSTER, reduce } from "./core/cluster/index.ts";
export { createEventLog } from "./core/event-log/index.ts";
export { Graph, type GraphModel } from "./app/graph/index.ts";
