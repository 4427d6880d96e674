/** `raftglass bridge nats URL…`: JetStream's Raft groups, over the monitoring endpoints. */
import { type BridgeFlags, type BridgeKind, addTlsOptions } from "../bridge.ts";
import type { NatsFlags } from "./open-nats.ts";

export const NATS_BRIDGE: BridgeKind<BridgeFlags & NatsFlags> = {
  name: "nats",
  description: "watch NATS JetStream: its meta group, or the group of a stream; list all servers",
  urls: "a server's monitoring URL: http://host:8222, or host:port",
  marks: { port: 8222, option: "stream", path: "/varz", text: /"server_id"/ },
  addOptions(command) {
    command
      .option("--stream <name>", "watch the group of this stream, not the meta group")
      .option("--account <name>", "the stream's account, by name or public key");
    addTlsOptions(command);
  },
  help: `
A server does not know the others' monitoring URLs, so list them all. For a server that is not
listed, only what the others report about it is shown.

Examples:
  raftglass bridge nats http://n1:8222 http://n2:8222 http://n3:8222    JetStream's meta group
  raftglass bridge nats n1:8222 n2:8222 n3:8222 --stream ORDERS         the group of a stream
  raftglass bridge nats n1:8222 n2:8222 --stream ORDERS --account APP   in that account
  raftglass bridge nats https://n1:8443 --cacert ca.pem                 monitoring with TLS`,
  open: async (options) => (await import("./open-nats.ts")).openNats(options),
};
