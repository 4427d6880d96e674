export { createServedEnvironment } from "./served-environment.ts";
export { ClusterConnection } from "./cluster-source.ts";
export {
  type Admission,
  type LastAccess,
  type TokenStorage,
  admitToken,
  awaitsCommandOf,
  fetchFromServer,
  hasNewToken,
  isServedFile,
  isViewer,
  meetServer,
  recheckToken,
  serverAccess,
  serverFacts,
  serverKind,
  takesServerToken,
} from "./own-server.ts";
export { hasPast, sourceWithPast } from "./source-with-past.ts";
export type {
  ClusterExporters,
  OpenSource,
  ReplayEnd,
  SavedPast,
  Sink,
  Source,
  Tap,
} from "./source.ts";
export { keepExporterTokens, withKeptToken } from "./exporter-tokens.ts";
