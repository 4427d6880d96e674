export { type RelayFlags, relay } from "./relay.ts";
export { RelayFeed } from "./feed.ts";
export { RelayHub } from "./relay-hub.ts";
export { createRelayLog } from "./relay-log.ts";
export { PACKET_FORMAT } from "./stream-format.ts";
export { Upstream, type UpstreamHandlers } from "./upstream.ts";
