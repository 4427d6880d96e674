/** Runs a real NATS cluster with JetStream on this machine, and breaks it on request. */
import { existsSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Downtime } from "./etcd.ts";
import { type StreamLed, type LeaderView, streamsIn, viewsIn } from "./nats-log.ts";
import { ACCOUNT, ACCOUNTS_WITH_PASSWORDS, type NatsAccounts } from "./nats-accounts.ts";
import { requestOfNats } from "./nats-request.ts";
import type { RouteProxy } from "./route-proxy.ts";
import { freePorts } from "./free-ports.ts";
import { type ServerProcess, eventually, freeFolder, startServer } from "./servers.ts";

export interface NatsNode {
  readonly name: string;
  readonly clientPort: number;
  /** Where the others reach it, which may be a proxy. */
  readonly routePort: number;
  readonly ownRoutePort: number;
  readonly monitoringPort: number;
  readonly url: string;
  server: ServerProcess | undefined;
  /** When it was made unable to answer, and could again: Unix time in milliseconds. */
  readonly down: Downtime[];
}

export interface NatsOptions {
  readonly size?: number;
  /** Between the servers: one can be cut off from the others while it runs. */
  readonly proxy?: RouteProxy;
  readonly accounts?: NatsAccounts;
}

/** In the first seconds JetStream refuses (5xx), or knows no room for replicas yet. */
const NOT_READY = /"code":5|"err_code":10005\b/;

export class NatsCluster {
  readonly nodes: NatsNode[] = [];
  private readonly folder: string;
  private readonly proxy: RouteProxy | undefined;
  private readonly accounts: NatsAccounts;

  private constructor(folder: string, { proxy, accounts }: NatsOptions) {
    this.folder = folder;
    this.proxy = proxy;
    this.accounts = accounts ?? ACCOUNTS_WITH_PASSWORDS;
  }

  /** Resolves when the meta group has settled. */
  static async start(options: NatsOptions = {}): Promise<NatsCluster> {
    const { size = 3 } = options;
    const cluster = new NatsCluster(await freeFolder(), options);
    for (let number = 1; number <= size; number += 1) await cluster.plan(`n${number}`);
    for (const node of cluster.nodes) await cluster.launch(node);
    await cluster.settled();
    return cluster;
  }

  /** The leader of the meta group, once all name it and it says that all others are up to date. */
  settled(): Promise<NatsNode> {
    return eventually("a leader that all follow", async () => {
      const leader = await this.leader();
      // A server does not log the leader that it knew from the beginning: it is asked.
      const groups = await Promise.all(this.nodes.map(metaGroupOf));
      const replicas = groups[this.nodes.indexOf(leader)]?.replicas ?? [];
      const isComplete = replicas.filter(({ current }) => current).length === groups.length - 1;
      return isComplete && groups.every((group) => group?.leader === leader.name)
        ? leader
        : undefined;
    });
  }

  /** At once, as by a crash. */
  async kill(node: NatsNode): Promise<number> {
    const at = goesDown(node, "killed");
    node.server?.signal("SIGKILL");
    await node.server?.ended;
    return at;
  }

  /** Resolves when it answers its monitoring: nothing is expected of it before. */
  async restart(node: NatsNode): Promise<number> {
    await this.launch(node);
    const at = await eventually(`an answer of ${node.name}`, async () => {
      const answer = await fetch(`${node.url}/jsz`).catch(() => undefined);
      return answer?.ok === true ? Date.now() : undefined;
    });
    comesBack(node, at);
    return at;
  }

  /** The process is frozen: its connections stay, and nobody answers. */
  freeze(node: NatsNode): number {
    const at = goesDown(node, "stopped");
    node.server?.signal("SIGSTOP");
    return at;
  }

  thaw(node: NatsNode): number {
    node.server?.signal("SIGCONT");
    const at = Date.now();
    comesBack(node, at);
    return at;
  }

  /** Who leads the meta group by its own log, and is not down. */
  leader(): Promise<NatsNode> {
    return eventually("a metadata leader", () =>
      this.nodes.find((node) => isUp(node) && this.views(node).at(-1)?.leader === "self"),
    );
  }

  /** Who began to lead that stream last. */
  streamLeader(stream: string): Promise<NatsNode> {
    return eventually(`a leader of ${stream}`, () => {
      const last = this.streamsLed(stream).at(-1);
      return this.nodes.find(({ name }) => name === last?.name);
    });
  }

  /** Asks the leader to give up its leadership; another is elected. */
  async stepDown({ clientPort: port }: NatsNode): Promise<void> {
    const subject = "$JS.API.META.LEADER.STEPDOWN";
    await requestOfNats({ port, login: this.accounts.login("SYS"), subject });
  }

  /** As an application asks: `body` is JetStream's own. */
  async ask({ clientPort: port }: NatsNode, subject: string, body?: object): Promise<void> {
    const login = this.accounts.login(ACCOUNT);
    const reply = await requestOfNats({ port, login, subject, ...(body && { body }) });
    const { error } = reply as { readonly error?: unknown };
    if (error !== undefined) throw new Error(`${subject}: ${JSON.stringify(error)}`);
  }

  /** A stream of which each of three servers has a replica. */
  async addStream(by: NatsNode, name: string): Promise<void> {
    const config = { retention: "limits", storage: "file", num_replicas: 3 };
    const body = { name, subjects: [`${name}.>`], ...config };

    await eventually(`a place for ${name}`, async () => {
      try {
        await this.ask(by, `$JS.API.STREAM.CREATE.${name}`, body);
        return true;
      } catch (error) {
        if (NOT_READY.test(String(error))) return undefined;
        throw error;
      }
    });

    await this.streamLeader(name);
    for (const { url } of this.nodes) {
      await eventually(`a replica of ${name} at ${url}`, async () => {
        const answer = await fetch(`${url}/jsz?acc=${this.accounts.id}&streams=1`);
        return (await answer.text()).includes(`"${name}"`) || undefined;
      });
    }
  }

  views(node: NatsNode): readonly LeaderView[] {
    return viewsIn(this.log(node), node.name);
  }

  streamsLed(stream: string): readonly StreamLed[] {
    const all = this.nodes.flatMap((node) => streamsIn(this.log(node), node.name));
    const ours = all.filter((led) => led.stream === `${this.accounts.id} > ${stream}`);
    return ours.toSorted((a, b) => a.at - b.at);
  }

  private log(node: NatsNode): string {
    const file = this.logFile(node);
    return existsSync(file) ? readFileSync(file, "utf8") : "";
  }

  private logFile({ name }: NatsNode): string {
    return join(this.folder, `${name}.log`);
  }

  private async plan(name: string): Promise<void> {
    const [clientPort = 0, ownRoutePort = 0, monitoringPort = 0, proxyPort = 0] =
      await freePorts(4);
    const url = `http://127.0.0.1:${monitoringPort}`;
    await this.proxy?.forward(name, proxyPort, ownRoutePort);
    const routePort = this.proxy === undefined ? ownRoutePort : proxyPort;
    const ports = { clientPort, routePort, ownRoutePort, monitoringPort };

    // In operator mode a server loads an account at its first use. If it does so twice at once,
    // one removes the folder that the other is creating, and the account gets no streams there.
    // An account that has a folder with something in it is loaded at the start instead.
    await mkdir(join(this.folder, name, "jetstream", this.accounts.id, "kept"), {
      recursive: true,
    });
    this.nodes.push({ name, ...ports, url, server: undefined, down: [] });
  }

  private async launch(node: NatsNode): Promise<void> {
    const { name, clientPort, routePort, ownRoutePort, monitoringPort } = node;
    const routes = this.nodes.map((each) => `"nats://127.0.0.1:${each.routePort}"`);
    const file = join(this.folder, `${name}.conf`);

    await writeFile(
      file,
      `server_name: ${name}
listen: "127.0.0.1:${clientPort}"
http: "127.0.0.1:${monitoringPort}"
jetstream { store_dir: "${join(this.folder, name)}" }
cluster {
  name: C1, listen: "127.0.0.1:${ownRoutePort}", advertise: "127.0.0.1:${routePort}"
  routes: [${routes.join(", ")}]
}
${this.accounts.config}
`,
    );

    node.server = startServer({
      program: "nats-server",
      words: ["-c", file],
      logFile: this.logFile(node),
      environment: { TZ: "UTC" },
    });
  }
}

interface MetaGroup {
  readonly leader?: string;
  /** Only the leader lists them. */
  readonly replicas?: readonly { readonly current: boolean }[];
}

async function metaGroupOf({ url }: NatsNode): Promise<MetaGroup | undefined> {
  const answer = await fetch(`${url}/jsz`).catch(() => undefined);
  const status = (await answer?.json()) as { readonly meta_cluster?: MetaGroup } | undefined;
  return status?.meta_cluster;
}

function goesDown(node: NatsNode, how: Downtime["how"]): number {
  const at = Date.now();
  node.down.push({ from: at, to: Infinity, how });
  return at;
}

function comesBack(node: NatsNode, at: number): void {
  const last = node.down.at(-1);
  if (last !== undefined) last.to = at;
}

function isUp({ down }: NatsNode): boolean {
  return (down.at(-1)?.to ?? 0) <= Date.now();
}
