/** One node of a RabbitMQ cluster on this machine: its configuration, and its start. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ServerProcess, startServer } from "./servers.ts";

export interface RabbitNode {
  /** `r1@localhost`: its id, too. */
  readonly name: string;
  /** Of its management API. */
  readonly url: string;
  readonly clientUrl: string;
  /** Where it serves its figures. */
  readonly figuresUrl: string;
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  server: ServerProcess | undefined;
}

/**
 * The scripts themselves: those of /usr/sbin change the user, and know one node a machine. The
 * variable leads to those of another version.
 */
export const SCRIPTS = process.env["RAFTGLASS_RABBITMQ_SCRIPTS"] ?? "/usr/lib/rabbitmq/bin";

/**
 * One scheduler that does not spin, since several nodes share this machine. It must be unbound
 * (`+stbt u`): by default RabbitMQ pins it, and all nodes would compete for the first core.
 */
const SCHEDULERS = "+S 1:1 +stbt u +sbwt none +sbwtdcpu none +sbwtdio none";

/** Keeps the nodes apart from other tests, and from a RabbitMQ that runs on this machine. */
export async function commonEnvironment(
  folder: string,
  epmdPort: number,
): Promise<Readonly<Record<string, string>>> {
  const cookie = join(folder, ".erlang.cookie");
  await writeFile(cookie, "RAFTGLASSTESTS", { mode: 0o400 });
  const plugins = join(folder, "enabled_plugins");
  await writeFile(plugins, "[rabbitmq_management,rabbitmq_prometheus].\n");

  return {
    HOME: folder,
    ERL_EPMD_PORT: `${epmdPort}`,
    ERL_EPMD_ADDRESS: "127.0.0.1",
    RABBITMQ_CONF_ENV_FILE: "/dev/null",
    RABBITMQ_ENABLED_PLUGINS_FILE: plugins,
    RABBITMQ_CTL_ERL_ARGS: SCHEDULERS,
    // Any free port. By default, all calls of rabbitmqctl on a machine share the same eleven.
    RABBITMQ_CTL_DIST_PORT_MIN: "0",
    RABBITMQ_CTL_DIST_PORT_MAX: "0",
  };
}

interface NodePlan {
  readonly name: string;
  readonly names: readonly string[];
  readonly folder: string;
  /** For clients, for the other nodes, for management, for figures. */
  readonly own: readonly number[];
  readonly environment: Readonly<Record<string, string>>;
  readonly config: readonly string[];
}

export async function plan(node: NodePlan): Promise<RabbitNode> {
  const { name, names, folder, own, environment, config } = node;
  const [clients = 0, nodes = 0, management = 0, figures = 0] = own;
  const base = join(folder, name);
  await mkdir(base);
  const file = join(base, "rabbitmq.conf");

  const lines = [
    "management.tcp.ip = 127.0.0.1",
    `management.tcp.port = ${management}`,
    "prometheus.tcp.ip = 127.0.0.1",
    `prometheus.tcp.port = ${figures}`,
    "cluster_formation.peer_discovery_backend = classic_config",
    ...names.map((each, index) => `cluster_formation.classic_config.nodes.${index + 1} = ${each}`),
    ...config,
  ];

  await writeFile(file, `${lines.join("\n")}\n`);
  return {
    name,
    url: `http://127.0.0.1:${management}`,
    clientUrl: `amqp://127.0.0.1:${clients}`,
    figuresUrl: `http://127.0.0.1:${figures}`,
    folder: base,
    environment: {
      ...environment,
      RABBITMQ_NODENAME: name,
      RABBITMQ_NODE_IP_ADDRESS: "127.0.0.1",
      RABBITMQ_NODE_PORT: `${clients}`,
      RABBITMQ_DIST_PORT: `${nodes}`,
      RABBITMQ_MNESIA_BASE: base,
      RABBITMQ_LOG_BASE: base,
      RABBITMQ_PID_FILE: join(base, "pid"),
      RABBITMQ_CONFIG_FILE: file,
      RABBITMQ_ADVANCED_CONFIG_FILE: join(base, "none.config"),
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: SCHEDULERS,
      // The script becomes the server, whose process is then the one that we started.
      RABBITMQ_ALLOW_INPUT: "1",
    },
    server: undefined,
  };
}

export function launch(node: RabbitNode): void {
  const { environment, folder } = node;
  const program = join(SCRIPTS, "rabbitmq-server");
  const logFile = join(folder, "out.log");
  node.server = startServer({ program, words: ["-noinput"], logFile, environment });
}
