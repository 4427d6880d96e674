/** Runs a real RabbitMQ cluster on this machine, and breaks it on request. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { requireValue } from "#viewer/core/base/index.ts";
import { type BecameLeader, readNewLeaders } from "./rabbitmq-log.ts";
import { type RabbitNode, SCRIPTS, commonEnvironment, launch, plan } from "./rabbitmq-node.ts";
import { freePorts } from "./free-ports.ts";
import { TIMEOUT_MS, eventually, freeFolder, startServer } from "./servers.ts";
import { type QueueMemberStatus, readQueueStatus } from "./rabbitmq-status.ts";

export interface RabbitOptions {
  readonly size?: number;
  /** More lines for the configuration of each. */
  readonly config?: readonly string[];
}

/** A node starts within this time, even on a busy machine. */
const STARTING_MS = 240_000;
const USER = "guest:guest";
/** Two nodes can't connect if they expect different cookies. */
const REFUSE = "erlang:set_cookie(N, refused)";
const STOP_READING =
  "ok = inet:setopts(proplists:get_value(N, erlang:system_info(dist_ctrl)), [{active, false}])";

const run = promisify(execFile);

export class RabbitCluster {
  readonly nodes: RabbitNode[] = [];
  readonly queue = "orders";

  /** Resolves when every node has started, and knows that the others have. */
  static async start({ size = 3, config = [] }: RabbitOptions = {}): Promise<RabbitCluster> {
    const cluster = new RabbitCluster();
    const folder = await freeFolder();
    const [epmdPort = 0, ...ports] = await freePorts(1 + 4 * size);
    const environment = await commonEnvironment(folder, epmdPort);
    const names = Array.from({ length: size }, (_, index) => `r${index + 1}@localhost`);
    for (const [index, name] of names.entries()) {
      const own = ports.slice(4 * index, 4 * index + 4);
      cluster.nodes.push(await plan({ name, names, folder, own, environment, config }));
    }

    // In the foreground, so that it ends with the test.
    const words = ["-port", `${epmdPort}`, "-address", "127.0.0.1"];
    startServer({ program: "epmd", words, logFile: join(folder, "epmd.log") });

    // A node that finds no port mapper starts its own, which would outlive the test.
    await eventually("the port mapper", () =>
      run("epmd", ["-port", `${epmdPort}`, "-names"]).catch(() => undefined),
    );
    for (const node of cluster.nodes) launch(node);
    await Promise.all(cluster.nodes.map((node) => cluster.answering(node)));

    for (const { name, url } of cluster.nodes) {
      await eventually(`${name} to see that all nodes have started`, () => seesAll(url, size));
    }

    return cluster;
  }

  /** Its leader is the node that is asked. */
  async declare(name: string, type: "quorum" | "classic"): Promise<void> {
    const body = JSON.stringify({ durable: true, arguments: { "x-queue-type": type } });
    await this.send("PUT", `/api/queues/%2F/${name}`, body);
    if (name !== this.queue || type !== "quorum") return;

    // The logs are written a moment after the answer.
    await eventually("a leader by the logs", () => this.led().at(-1));
    for (const node of this.nodes) {
      await eventually(`${node.name} to see all members of the queue`, async () => {
        const queue = await askAt(node.url, `/api/queues/%2F/${name}?disable_stats=true`);
        const { online } = (queue ?? {}) as { readonly online?: readonly string[] };
        return online?.length === this.nodes.length || undefined;
      });
    }
  }

  async publish(count: number): Promise<void> {
    const message = { properties: {}, payload: "hello", payload_encoding: "string" };
    const body = JSON.stringify({ ...message, routing_key: this.queue });
    for (let number = 0; number < count; number += 1) {
      await this.send("POST", "/api/exchanges/%2F/amq.default/publish", body);
    }
  }

  /** At once, as by a crash. */
  async kill({ server }: RabbitNode): Promise<number> {
    const at = Date.now();
    server?.signal("SIGKILL");
    await server?.ended;
    return at;
  }

  freeze({ server }: RabbitNode): number {
    server?.signal("SIGSTOP");
    return Date.now();
  }

  thaw({ server }: RabbitNode): number {
    server?.signal("SIGCONT");
    return Date.now();
  }

  /** Resolves when it answers. */
  async restart(node: RabbitNode): Promise<void> {
    launch(node);
    await this.answering(node);
  }

  /** Ra's own function, by which `rabbitmq-queues rebalance` moves it too. */
  async transfer(from: RabbitNode, to: RabbitNode): Promise<void> {
    const id = ({ name }: RabbitNode): string => `{'%2F_${this.queue}', '${name}'}`;
    await this.run(from, "rabbitmqctl", "eval", `ra:transfer_leadership(${id(from)}, ${id(to)}).`);
  }

  /** Undoes `cutOff`. */
  async reconnect(node: RabbitNode): Promise<void> {
    await this.forOthers(node, "erlang:set_cookie(N, erlang:get_cookie())", "net_adm:ping(N)");
  }

  /**
   * It and the others refuse each other, and go on running. It stops reading from all of them
   * first: if one could still reach it after another has lost it, RabbitMQ would find a partial
   * partition, and disconnect those two from each other as well.
   */
  async cutOff(node: RabbitNode): Promise<void> {
    await this.forOthers(node, REFUSE, STOP_READING, "erlang:disconnect_node(N)");
  }

  /** A one-way cut: it reads nothing more of the others, and goes on sending to them. */
  async deafen(node: RabbitNode): Promise<void> {
    await this.forOthers(node, REFUSE, STOP_READING);
  }

  /** Closes its ports for management and figures. Its queues go on. */
  async closeHttpPorts(node: RabbitNode): Promise<void> {
    const stop = "[application:stop(A) || A <- [rabbitmq_prometheus, rabbitmq_management]].";
    await this.run(node, "rabbitmqctl", "eval", stop);
  }

  async status(by: RabbitNode): Promise<readonly QueueMemberStatus[]> {
    const words = ["quorum_status", this.queue, "--formatter", "json"];
    return readQueueStatus(await this.run(by, "rabbitmq-queues", ...words));
  }

  /** Who began to lead, by all logs, in the order of time. */
  led(): readonly BecameLeader[] {
    const all = this.nodes.flatMap(({ name, folder }) => {
      const file = join(folder, `${name}.log`);
      return existsSync(file) ? readNewLeaders(readFileSync(file, "utf8"), name, this.queue) : [];
    });
    return all.toSorted((a, b) => a.at - b.at);
  }

  /** Who leads by the logs. */
  leader(): RabbitNode {
    const last = this.led().at(-1);
    return requireValue(
      this.nodes.find(({ name }) => name === last?.node),
      "somebody has led",
    );
  }

  /** Who began to lead next after that time. */
  leadsAfter(since: number): Promise<BecameLeader> {
    return eventually("another leader", () => this.led().find(({ at }) => at >= since));
  }

  /** Fails at once, with the node's output, if it exits instead. */
  private answering({ name, url, server, folder }: RabbitNode): Promise<unknown> {
    const ask = (): Promise<unknown> => {
      if (server?.isRunning() === true) return askAt(url, "/api/whoami");
      throw new Error(`${name} exited: ${readFileSync(join(folder, "out.log"), "utf8")}`);
    };
    return eventually(`an answer of ${name}`, ask, STARTING_MS);
  }

  private async send(method: string, path: string, body: string): Promise<void> {
    const { url } = this.led().length === 0 ? firstOf(this) : this.leader();
    const headers = { ...HEADERS, "Content-Type": "application/json" };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const answer = await fetch(`${url}${path}`, { method, body, headers, signal });
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    await answer.text();
  }

  /** Runs each step on `node` for every other node `N`, before the next step begins. */
  private async forOthers(node: RabbitNode, ...steps: readonly string[]): Promise<void> {
    const others = this.nodes.filter((other) => other !== node).map(({ name }) => `'${name}'`);
    const loops = steps.map((step) => `[${step} || N <- [${others.join(", ")}]]`);
    await this.run(node, "rabbitmqctl", "eval", `${loops.join(", ")}.`);
  }

  private async run(
    node: RabbitNode,
    script: string,
    ...words: readonly string[]
  ): Promise<string> {
    const options = { env: { ...process.env, ...node.environment }, timeout: TIMEOUT_MS };
    return (await run(join(SCRIPTS, script), ["-n", node.name, ...words], options)).stdout;
  }
}

function firstOf({ nodes }: RabbitCluster): RabbitNode {
  return requireValue(nodes[0], "a node");
}

/** With the user that a new cluster has. */
export async function passwordFile(): Promise<string> {
  const file = join(await freeFolder(), "secret");
  await writeFile(file, `${USER}\n`, { mode: 0o600 });
  return file;
}

const HEADERS = { Authorization: `Basic ${btoa(USER)}` };

/** The management API answers before its node has started: the port for clients opens last. */
async function seesAll(url: string, size: number): Promise<true | undefined> {
  const { listeners = [] } = ((await askAt(url, "/api/overview")) ?? {}) as {
    readonly listeners?: readonly { readonly protocol: string }[];
  };
  const isOpenOnAll = (wanted: string): boolean =>
    listeners.filter(({ protocol }) => protocol === wanted).length === size;
  return ["amqp", "http/prometheus"].every(isOpenOnAll) || undefined;
}

async function askAt(url: string, path: string): Promise<unknown> {
  const answer = await fetch(`${url}${path}`, { headers: HEADERS }).catch(() => undefined);
  return answer?.ok === true ? answer.json() : undefined;
}
