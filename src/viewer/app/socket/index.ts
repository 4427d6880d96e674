/** One WebSocket to an exporter, opened again when it breaks. Begin at live.ts. */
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
} from "./address.ts";
export { createBrowserEnvironment } from "./browser-environment.ts";
export {
  type BlockedReason,
  type Close,
  type OfflineReason,
  type SourceStatus,
  isFailedAttempt,
} from "./connection.ts";
export type { BrowserEnvironment } from "./environment.ts";
export { liveSource } from "./live.ts";
