export {
  ADDRESS_LIMIT,
  DEFAULT_PORT,
  hostOf,
  isLoopback,
  parseExporter,
  parseExporters,
  validExporters,
  exportersIn,
  withoutToken,
} from "./address.ts";
export type { PageLocation, AddressSpace } from "./address-space.ts";
export { browserEnvironment } from "./browser-environment.ts";
export type {
  BrowserEnvironment,
  LocalNetworkPermission,
  SocketClosed,
  SocketHandlers,
} from "./environment.ts";
export { ClusterConnection } from "./cluster-source.ts";
export { liveSource } from "./live.ts";
export { hasPast, sourceWithPast } from "./source-with-past.ts";
export type {
  BlockedReason,
  Close,
  ClusterExporters,
  OfflineReason,
  OpenSource,
  Sink,
  Source,
  SourceStatus,
  Tap,
} from "./source.ts";

/** For checks outside the browser. A plain export would move it into the page's first script. */
export const loadRelayedSocket = () => import("./relayed-socket.ts");
