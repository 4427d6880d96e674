export {
  hostAndPort,
  isLoopbackUrl,
  parseExporter,
  parseExporters,
  validExporters,
  exportersIn,
  withToken,
  withoutToken,
  isUrl,
} from "../../../viewer/app/socket/address.ts";
export { createServedEnvironment } from "./served-environment.ts";
export type { BrowserEnvironment } from "../../../viewer/app/socket/environment.ts";
export { ClusterConnection } from "./cluster-source.ts";
export { liveSource } from "../../../viewer/app/socket/live.ts";
export {
  type Admission,
  type TokenStorage,
  admitToken,
  fetchFromServer,
  hasNewToken,
  isServedFile,
  meetServer,
  recheckToken,
  serverAccess,
  serverFacts,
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
