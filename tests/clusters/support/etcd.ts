/** Runs a real etcd cluster on this machine, and breaks it on request. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { type RaftLog, readLog } from "./etcd-log.ts";
import { type Gate, openGate } from "./gates.ts";
import { freePorts } from "./free-ports.ts";
import { TIMEOUT_MS, type ServerProcess, eventually, freeFolder, startServer } from "./servers.ts";

export interface EtcdNode {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  /** Absent unless the cluster is gated. */
  readonly gate?: ClientGate;
  readonly listenPeerUrl?: string;
  /** As etcd writes it: in hex. Empty until it was asked. */
  id: string;
  server: ServerProcess | undefined;
  /** When it was made unable to answer, and could again: Unix time in milliseconds. */
  readonly down: Downtime[];
}

/** The address that the member advertises to clients, which a test closes. */
interface ClientGate extends Gate {
  readonly url: string;
}

export interface Downtime {
  readonly from: number;
  to: number;
  readonly how: "killed" | "stopped";
}

export interface EtcdClusterStartOptions {
  readonly size?: number;
  /** More of etcd's own options. */
  readonly words?: readonly string[];
  /** Options of etcdctl that are needed to be let in. */
  readonly ctlWords?: readonly string[];
  readonly scheme?: "http" | "https";
  readonly environment?: Readonly<Record<string, string>>;
  /** Clients and members reach each member through gates, which a test closes. */
  readonly isGated?: boolean;
}

const run = promisify(execFile);
/** The defaults of 2 s and 5 s are too short for a busy machine. */
const CTL_TIMEOUTS = ["--dial-timeout=20s", "--command-timeout=20s"];

export class EtcdCluster {
  readonly nodes: EtcdNode[] = [];
  private readonly folder: string;
  private readonly words: readonly string[];
  private readonly ctlWords: readonly string[];
  private readonly scheme: string;
  private readonly environment: Readonly<Record<string, string>>;
  private readonly isGated: boolean;
  /** Ids of members that send to the others and hear nothing of them. */
  private readonly deaf = new Set<string>();
  private readonly apart = new Set<string>();
  private readonly muted = new Set<string>();

  private constructor(folder: string, startOptions: EtcdClusterStartOptions) {
    this.folder = folder;
    this.words = startOptions.words ?? [];
    this.ctlWords = startOptions.ctlWords ?? [];
    this.scheme = startOptions.scheme ?? "http";
    this.environment = startOptions.environment ?? {};
    this.isGated = startOptions.isGated ?? false;
  }

  /** Resolves when there is a leader and every member serves clients. */
  static async start(startOptions: EtcdClusterStartOptions = {}): Promise<EtcdCluster> {
    const cluster = new EtcdCluster(await freeFolder(), startOptions);
    const { size = 3 } = startOptions;
    for (let number = 1; number <= size; number += 1) await cluster.plan(`n${number}`);
    for (const node of cluster.nodes) cluster.launch(node, "new", cluster.nodes);
    await cluster.leader();

    // A member serves clients, and is listed with its name, only once it has announced itself.
    await eventually("members that serve clients", async () => {
      const status = await cluster.ctl("endpoint", "status").catch(() => undefined);
      if (status === undefined) return undefined;
      return (await cluster.ctl("member", "list")).includes("unstarted") ? undefined : true;
    });

    await cluster.learnIds();
    return cluster;
  }

  /** From etcdctl's plain form, where they stand in hex as in the logs. */
  async learnIds(): Promise<void> {
    for (const line of (await this.ctl("member", "list")).trim().split("\n")) {
      const [id = "", , , peerUrl] = line.split(", ");
      const node = this.nodes.find((each) => each.peerUrl === peerUrl);
      if (node !== undefined) node.id = id;
    }
  }

  /** One more node, which is not started yet. */
  async plan(name: string): Promise<EtcdNode> {
    const [client = 0, peer = 0] = await freePorts(2);
    const common = { name, clientUrl: `${this.scheme}://127.0.0.1:${client}`, id: "" };
    const life = { server: undefined, down: [] };
    const node: EtcdNode = this.isGated
      ? { ...common, ...life, ...(await this.gatesOf(name, client, peer)) }
      : { ...common, ...life, peerUrl: `http://127.0.0.1:${peer}` };
    this.nodes.push(node);
    return node;
  }

  private async gatesOf(
    name: string,
    client: number,
    peer: number,
  ): Promise<Pick<EtcdNode, "peerUrl" | "gate" | "listenPeerUrl">> {
    const toClients = await openGate({ port: client });
    const toPeers = await openGate({
      port: peer,
      passes: ({ greeting, isToServer }) => {
        const server = this.nodes.find((node) => node.name === name)?.id ?? "";
        const client = /^X-Server-From: (\w+)/im.exec(greeting)?.[1] ?? "";
        const [sender, hearer] = isToServer ? [client, server] : [server, client];
        if (this.apart.has(hearer) !== this.apart.has(sender)) return false;
        return !this.deaf.has(hearer) && !this.muted.has(sender);
      },
    });

    return {
      gate: { ...toClients, url: `${this.scheme}://127.0.0.1:${toClients.port}` },
      peerUrl: `http://127.0.0.1:${toPeers.port}`,
      listenPeerUrl: `http://127.0.0.1:${peer}`,
    };
  }

  /** A one-way cut: from now on that member of a gated cluster hears nothing of the others. */
  deafen({ id }: EtcdNode): void {
    this.deaf.add(id);
  }

  /** The other direction: nobody hears that member. */
  mute({ id }: EtcdNode): void {
    this.muted.add(id);
  }

  /** Nothing passes between these members and the others. */
  divide(side: readonly EtcdNode[]): void {
    for (const { id } of side) this.apart.add(id);
  }

  launch(node: EtcdNode, state: "new" | "existing", initial: readonly EtcdNode[]): void {
    const options = {
      name: node.name,
      "data-dir": join(this.folder, node.name),
      "listen-client-urls": node.clientUrl,
      "advertise-client-urls": node.gate?.url ?? node.clientUrl,
      "listen-peer-urls": node.listenPeerUrl ?? node.peerUrl,
      "initial-advertise-peer-urls": node.peerUrl,
      "initial-cluster": initial.map((each) => `${each.name}=${each.peerUrl}`).join(","),
      "initial-cluster-state": state,
      logger: "zap",
    };

    const words = [
      ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]),
      ...this.words,
    ];

    const { environment } = this;
    node.server = startServer({ program: "etcd", words, logFile: this.logFile(node), environment });
  }

  /** At once, as by a crash. */
  async kill(node: EtcdNode): Promise<number> {
    const at = this.goesDown(node, "killed");
    node.server?.signal("SIGKILL");
    await node.server?.ended;
    return at;
  }

  /** Resolves when it answers: nothing is expected of it before. */
  async restart(node: EtcdNode): Promise<number> {
    this.launch(node, "existing", this.nodes);
    const at = await this.answering(node);
    comesBack(node, at);
    return at;
  }

  /** When it answered its clients first. */
  answering({ name, clientUrl }: EtcdNode): Promise<number> {
    return eventually(`an answer of ${name}`, async () => {
      const answer = await fetch(`${clientUrl}/version`).catch(() => undefined);
      return answer?.ok === true ? Date.now() : undefined;
    });
  }

  /** The process is frozen: its connections stay, and nobody answers. */
  freeze(node: EtcdNode): number {
    const at = this.goesDown(node, "stopped");
    node.server?.signal("SIGSTOP");
    return at;
  }

  thaw(node: EtcdNode): number {
    node.server?.signal("SIGCONT");
    const at = Date.now();
    comesBack(node, at);
    return at;
  }

  async ctl(...words: readonly string[]): Promise<string> {
    const alive = this.nodes.filter(({ server, down }) => {
      const last = down.at(-1);
      return server !== undefined && (last === undefined || last.to < Date.now());
    });
    const endpoints = alive.map(({ clientUrl }) => clientUrl).join(",");
    const options = { env: { ...process.env, ETCDCTL_API: "3" }, timeout: TIMEOUT_MS };
    const all = ["--endpoints", endpoints, ...CTL_TIMEOUTS, ...this.ctlWords, ...words];
    return (await run("etcdctl", all, options)).stdout;
  }

  /**
   * A change of the membership; resolves with when it was done. It is refused until the members
   * have known each other for five seconds, and a learner until it has caught up.
   */
  change(...words: readonly string[]): Promise<number> {
    const all = ["member", ...words];
    return eventually(all.join(" "), () =>
      this.ctl(...all).then(
        () => Date.now(),
        () => undefined,
      ),
    );
  }

  /** So many entries more in the log. */
  async put({ clientUrl }: EtcdNode, entries: number): Promise<void> {
    const body = JSON.stringify({ key: btoa("key"), value: btoa("value") });
    const atOnce = 100;
    for (let count = 0; count < entries;) {
      const puts = Array.from({ length: atOnce }, async () => {
        const answer = await fetch(`${clientUrl}/v3/kv/put`, { method: "POST", body });
        await answer.text();
        return answer.ok;
      });
      // On a busy machine, etcd refuses some.
      count += (await Promise.all(puts)).filter(Boolean).length;
    }
  }

  /** Who leads by its own log, of those who can be asked. */
  leader(): Promise<EtcdNode> {
    return eventually("a leader", () => {
      const last = this.log().became.findLast(({ role }) => role === "leader");
      if (last === undefined) return undefined;
      const known = this.nodes.find(({ id }) => id === last.id);
      // Before the ids are known, that there is one is enough.
      return known ?? (this.nodes.every(({ id }) => id === "") ? this.nodes[0] : undefined);
    });
  }

  /** What all of them have logged, from that time on. */
  log(since = 0): RaftLog {
    const texts = this.nodes.map((node) =>
      existsSync(this.logFile(node)) ? readFileSync(this.logFile(node), "utf8") : "",
    );
    return readLog(texts.join("\n"), since);
  }

  private logFile(node: EtcdNode): string {
    return join(this.folder, `${node.name}.log`);
  }

  private goesDown(node: EtcdNode, how: Downtime["how"]): number {
    const at = Date.now();
    node.down.push({ from: at, to: Infinity, how });
    return at;
  }
}

function comesBack(node: EtcdNode, at: number): void {
  const last = node.down.at(-1);
  if (last !== undefined) last.to = at;
}
