/** `raftglass bridge rabbitmq URL… --queue NAME`: a quorum queue, over the management HTTP API. */
import { type BridgeKind, addTlsOptions } from "../bridge.ts";
import type { RabbitFlags } from "./open-rabbitmq.ts";

export const RABBITMQ_BRIDGE: BridgeKind<RabbitFlags> = {
  name: "rabbitmq",
  description: "watch a RabbitMQ quorum queue, 3.10 or newer; one node is enough",
  urls: "a node's management URL: http://host:15672, or host:port",
  marks: { port: 15_672, option: "queue", path: "/", text: /RabbitMQ Management/ },
  addOptions(command) {
    command
      .requiredOption("--queue <name>", "the quorum queue to watch")
      .option("--vhost <name>", "the queue's virtual host", "/");
    addTlsOptions(command).option(
      "--password-file <file>",
      "a file whose first line is user:password",
    );
  },
  help: `
The cluster is polled 10 times a second for the leader, the members and who is online. Terms and
indexes come from each member, if the rabbitmq_prometheus plugin is enabled. Votes are not shown.
List several nodes: a partition only shows when their views are compared.

User and password come from --password-file, or from the environment: RAFTGLASS_RABBITMQ_USER and
RAFTGLASS_RABBITMQ_PASSWORD. The user needs the tag "monitoring", and access to the virtual host.

Examples:
  raftglass bridge rabbitmq http://10.0.0.1:15672 --queue orders --password-file secret
  raftglass bridge rabbitmq 10.0.0.1:15672 10.0.0.2:15672 --queue orders   in case the first is down
  raftglass bridge rabbitmq https://mq-1:15671 --cacert ca.pem --vhost shop --queue orders`,
  open: async (options) => (await import("./open-rabbitmq.ts")).openRabbit(options),
};
