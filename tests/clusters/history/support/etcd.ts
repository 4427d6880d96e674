/** A cluster of etcd whose members reach each other through links, which a test cuts. */
import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { requireValue } from "#viewer/core/base/index.ts";
import { freePorts } from "../../support/free-ports.ts";
import { type ServerProcess, eventually, startServer } from "../../support/servers.ts";
import { readVotes } from "./etcd-disk.ts";
import { type Link, openLink } from "./links.ts";
import { SlowDisks } from "./slow-disk.ts";
import type { Cut, MemberStatus, TestCluster, VoteOnDisk } from "./test-cluster.ts";

interface Member {
  readonly name: string;
  readonly client: string;
  readonly listen: string;
  readonly peer: string;
  /** Absent where nothing is cut: errors are then those of the members themselves. */
  readonly link?: Link;
  /** In hex. Empty until it is known. */
  id: string;
  server?: ServerProcess;
}

const run = promisify(execFile);
/** The machine may be busy with other things. */
const TIMES = ["--heartbeat-interval", "100", "--election-timeout", "1500"];

export interface EtcdOptions {
  readonly folder: string;
  readonly size: number;
  /** Members will be cut off. */
  readonly isCut?: boolean;
  /** Where another version's programs are. */
  readonly programs?: string;
}

export class EtcdTestCluster implements TestCluster {
  version = "";
  readonly logFiles = new Map<string, string>();
  readonly #members = new Map<string, Member>();
  /** Also those of members that were removed. */
  readonly #ids = new Map<string, string>();
  readonly #cuts = new Map<string, Cut>();
  readonly #disks = new SlowDisks();
  readonly #folder: string;
  readonly #programs: string;
  readonly #isCut: boolean;
  #count = 0;

  private constructor({ folder, programs, isCut = false }: EtcdOptions) {
    this.#isCut = isCut;
    this.#folder = folder;
    this.#programs = programs === undefined ? "" : `${programs}/`;
  }

  static async start(options: EtcdOptions): Promise<EtcdTestCluster> {
    const cluster = new EtcdTestCluster(options);
    mkdirSync(options.folder, { recursive: true });
    const { stdout } = await run(`${cluster.#programs}etcd`, ["--version"]);
    cluster.version = `etcd ${/Version: (\S+)/.exec(stdout)?.[1] ?? ""}`;
    for (let count = 0; count < options.size; count += 1) await cluster.#plan();
    for (const member of cluster.#members.values()) cluster.#launch(member, "new");
    await eventually("the ids of all members", () => cluster.#learnIds());
    return cluster;
  }

  get names(): readonly string[] {
    return [...this.#members.keys()];
  }

  process(name: string): ServerProcess {
    return requireValue(this.#member(name).server, `${name} was started`);
  }

  async status(name: string): Promise<MemberStatus | undefined> {
    const answer = await this.#ask(name, "maintenance/status");
    const { header, leader, raftTerm } = answer ?? {};
    if (header?.member_id === undefined) return undefined;
    return { isLeader: leader === header.member_id, term: Number(raftTerm) };
  }

  async restart(name: string): Promise<void> {
    this.#launch(this.#member(name), "existing");
    await eventually(`an answer of ${name}`, () => this.status(name), 60_000);
  }

  async transfer(from: string, to: string): Promise<void> {
    await this.#ctl([from], "move-leader", this.#member(to).id);
  }

  async cut(name: string, cut: Cut): Promise<void> {
    this.#cuts.set(name, cut);
  }

  /** What was held back arrives. */
  async heal(): Promise<void> {
    this.#cuts.clear();
    for (const { link } of this.#members.values()) link?.heal();
  }

  async slowDisk(name: string, delayMs: number): Promise<void> {
    await this.#disks.set(this.process(name).pid, delayMs);
  }

  async add(): Promise<string> {
    const before = this.names;
    const member = await this.#plan();

    await eventually(
      "a new member",
      () =>
        this.#ctl(before, "member", "add", member.name, `--peer-urls=${member.peer}`).then(
          () => true,
          () => undefined,
        ),
      30_000,
    );

    this.#launch(member, "existing");
    await eventually("its id", () => this.#learnIds());
    return member.name;
  }

  async remove(name: string): Promise<void> {
    const others = this.names.filter((other) => other !== name);
    const { id } = this.#member(name);

    // It is refused until the members have known each other for some seconds.
    await eventually(
      "a removal",
      () =>
        this.#ctl(others, "member", "remove", id).then(
          () => true,
          () => undefined,
        ),
      30_000,
    );

    this.#members.delete(name);
  }

  async write(): Promise<void> {
    const [name = ""] = this.names;
    await this.#ask(name, "kv/put", { key: btoa("key"), value: btoa("value") });
  }

  async votes(): Promise<readonly VoteOnDisk[]> {
    const byId = this.#ids;
    return [...this.logFiles.keys()].flatMap((from) =>
      readVotes(join(this.#folder, from)).map(({ term, vote }) => ({
        term,
        from,
        for: byId.get(vote) ?? vote,
      })),
    );
  }

  #member(name: string): Member {
    return requireValue(this.#members.get(name), `${name} is a member`);
  }

  async #plan(): Promise<Member> {
    this.#count += 1;
    const name = `etcd-${String.fromCodePoint(96 + this.#count)}`;
    const [client = 0, peer = 0] = await freePorts(2);
    const link = this.#isCut
      ? await openLink(peer, (greeting, isToServer) => this.#passes(name, greeting, isToServer))
      : undefined;
    const url = (port: number): string => `http://127.0.0.1:${port}`;

    const member: Member = {
      name,
      client: url(client),
      listen: url(peer),
      peer: url(link?.port ?? peer),
      ...(link && { link }),
      id: "",
    };

    this.#members.set(name, member);
    this.logFiles.set(name, join(this.#folder, `${name}.log`));
    return member;
  }

  /** `server`: whose link it is. */
  #passes(server: string, greeting: string, isToServer: boolean): boolean {
    if (this.#cuts.size === 0) return true;
    const id = /^X-Server-From: (\w+)/im.exec(greeting)?.[1];
    const client = [...this.#members.values()].find((member) => member.id === id)?.name ?? "";
    const [sender, receiver] = isToServer ? [client, server] : [server, client];
    const sends = this.#cuts.get(sender);
    const receives = this.#cuts.get(receiver);

    return (
      (sends === undefined || sends === "receives-nothing") &&
      (receives === undefined || receives === "sends-nothing")
    );
  }

  #launch(member: Member, state: "new" | "existing"): void {
    const all = [...this.#members.values()];
    const options = {
      name: member.name,
      "data-dir": join(this.#folder, member.name),
      "listen-client-urls": member.client,
      "advertise-client-urls": member.client,
      "listen-peer-urls": member.listen,
      "initial-advertise-peer-urls": member.peer,
      "initial-cluster": all.map(({ name, peer }) => `${name}=${peer}`).join(","),
      "initial-cluster-state": state,
      logger: "zap",
    };

    const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
    member.server = startServer({
      program: `${this.#programs}etcd`,
      words: [...words, ...TIMES],
      logFile: join(this.#folder, `${member.name}.log`),
    });
  }

  async #learnIds(): Promise<true | undefined> {
    for (const member of this.#members.values()) {
      const id = (await this.#ask(member.name, "maintenance/status"))?.header?.member_id;
      if (id === undefined) return undefined;
      member.id = BigInt(id).toString(16);
      this.#ids.set(member.id, member.name);
    }
    return true;
  }

  async #ask(name: string, path: string, question: object = {}): Promise<Status | undefined> {
    const body = JSON.stringify(question);
    const signal = AbortSignal.timeout(1_000);
    const url = `${this.#member(name).client}/v3/${path}`;
    const answer = await fetch(url, { method: "POST", body, signal }).catch(() => undefined);
    if (answer?.ok !== true) return undefined;
    return answer.json().catch(() => undefined) as Promise<Status | undefined>;
  }

  async #ctl(names: readonly string[], ...words: readonly string[]): Promise<void> {
    const endpoints = names.map((name) => this.#member(name).client).join(",");
    const env = { ...process.env, ETCDCTL_API: "3" };
    await run("etcdctl", ["--endpoints", endpoints, ...words], { env, timeout: 20_000 });
  }
}

interface Status {
  readonly header?: { readonly member_id?: string };
  readonly leader?: string;
  readonly raftTerm?: string;
}
