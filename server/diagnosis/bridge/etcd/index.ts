/** `raftglass bridge etcd URL…`: etcd 3.4 and newer, over HTTP and gRPC, without changes to it. */
import { type BridgeFlags, type BridgeKind, addTlsOptions } from "../bridge.ts";
import type { CredentialFlags } from "../client/credentials.ts";

export const ETCD_BRIDGE: BridgeKind<BridgeFlags & CredentialFlags> = {
  name: "etcd",
  description: "watch an etcd cluster, 3.4 or newer; one endpoint is enough",
  urls: "a member's client URL: http://host:2379, or host:port",
  marks: { port: 2379, path: "/version", text: /"etcdserver"/ },
  addOptions(command) {
    addTlsOptions(command).option(
      "--password-file <file>",
      "a file whose first line is user:password",
    );
  },
  help: `
User and password come from --password-file, or from the environment: RAFTGLASS_ETCD_USER and
RAFTGLASS_ETCD_PASSWORD. They are needed only where the cluster has authentication enabled.

Examples:
  raftglass bridge etcd http://10.0.0.1:2379             finds the other members
  raftglass bridge etcd 10.0.0.1:2379 10.0.0.2:2379      in case the first is down
  raftglass bridge etcd https://etcd-1:2379 --cacert ca.pem --cert me.pem --key me-key.pem
  raftglass bridge etcd http://10.0.0.1:2379 --every 1000   poll once a second`,
  open: async (options) => (await import("./open-etcd.ts")).openEtcd(options),
};
