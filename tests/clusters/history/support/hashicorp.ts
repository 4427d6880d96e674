/** A cluster of hashicorp/raft, the library of Consul, Nomad and Vault, in a program of ours. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { requireValue } from "#viewer/core/base/index.ts";
import { freePorts } from "../../support/free-ports.ts";
import { type ServerProcess, eventually, startServer } from "../../support/servers.ts";
import { SlowDisks } from "./slow-disk.ts";
import type { Cut, MemberStatus, TestCluster, VoteOnDisk } from "./test-cluster.ts";

const run = promisify(execFile);
const SOURCE = fileURLToPath(new URL("raft-member", import.meta.url));
/** Where Debian puts the sources of Go libraries. */
const DEBIAN = "/usr/share/gocode";

export interface HashicorpOptions {
  readonly folder: string;
  readonly size: number;
  /** Where another version of the library is, in the form of a GOPATH. */
  readonly library?: string;
}

interface Member {
  readonly raft: string;
  readonly control: string;
  server?: ServerProcess;
}

export class HashicorpTestCluster implements TestCluster {
  version = "";
  readonly logFiles = new Map<string, string>();
  readonly #members = new Map<string, Member>();
  readonly #disks = new SlowDisks();
  readonly #folder: string;
  readonly #program: string;
  #count = 0;

  private constructor(folder: string) {
    this.#folder = folder;
    this.#program = join(folder, "raft-member");
  }

  static async start({ folder, size, library }: HashicorpOptions): Promise<HashicorpTestCluster> {
    const cluster = new HashicorpTestCluster(folder);
    mkdirSync(folder, { recursive: true });
    const path = [library, DEBIAN].filter((each) => each !== undefined);
    const env = { ...process.env, GO111MODULE: "off", GOPATH: path.join(":") };
    await run("go", ["build", "-o", cluster.#program, "."], { cwd: SOURCE, env });
    cluster.version = `hashicorp/raft${library === undefined ? " of Debian" : " (newer)"}`;
    for (let count = 0; count < size; count += 1) await cluster.#plan();
    const first = [...cluster.#members].map(([name, { raft }]) => `${name}=${raft}`);
    for (const name of cluster.names) cluster.#launch(name, first);

    return cluster;
  }

  get names(): readonly string[] {
    return [...this.#members.keys()];
  }

  process(name: string): ServerProcess {
    return requireValue(this.#member(name).server, `${name} was started`);
  }

  async status(name: string): Promise<MemberStatus | undefined> {
    return this.#ask(name, "status").catch(() => undefined);
  }

  async restart(name: string): Promise<void> {
    this.#launch(name, []);
    await eventually(`an answer of ${name}`, () => this.status(name), 60_000);
  }

  async transfer(from: string, to: string): Promise<void> {
    await this.#ask(from, "transfer", { id: to, address: this.#member(to).raft });
  }

  async cut(name: string, how: Cut): Promise<void> {
    await this.#ask(name, "cut", { how });
  }

  async heal(): Promise<void> {
    for (const name of this.names) await this.#ask(name, "cut", { how: "" }).catch(() => undefined);
  }

  async slowDisk(name: string, delayMs: number): Promise<void> {
    await this.#disks.set(this.process(name).pid, delayMs);
  }

  async add(): Promise<string> {
    const name = await this.#plan();
    this.#launch(name, []);
    await this.#askLeader("add", { id: name, address: this.#member(name).raft });
    return name;
  }

  async remove(name: string): Promise<void> {
    await this.#askLeader("remove", { id: name });
    this.#members.delete(name);
  }

  async write(): Promise<void> {
    await this.#askLeader("write");
  }

  async votes(): Promise<readonly VoteOnDisk[]> {
    return [...this.logFiles.keys()].flatMap((from) => {
      const file = join(this.#folder, from, "votes");
      if (!existsSync(file)) return [];

      const lines = readFileSync(file, "utf8")
        .split("\n")
        .filter((line) => line !== "");

      return lines.map((line) => {
        const [term = "", address = ""] = line.split(" ");
        const [whom] = [...this.#addresses].find(([, raft]) => raft === address) ?? [address];
        return { term: Number(term), from, for: whom };
      });
    });
  }

  /** Also of members that were removed. */
  readonly #addresses = new Map<string, string>();

  #member(name: string): Member {
    return requireValue(this.#members.get(name), `${name} is a member`);
  }

  async #plan(): Promise<string> {
    this.#count += 1;
    const name = `server-${String.fromCodePoint(96 + this.#count)}`;
    const [raft = "", control = ""] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    this.#members.set(name, { raft, control });
    this.#addresses.set(name, raft);
    this.logFiles.set(name, join(this.#folder, `${name}.log`));
    mkdirSync(join(this.#folder, name), { recursive: true });
    return name;
  }

  #launch(name: string, first: readonly string[]): void {
    const member = this.#member(name);
    member.server = startServer({
      program: this.#program,
      words: [join(this.#folder, name), name, member.raft, member.control, ...first],
      logFile: join(this.#folder, `${name}.log`),
    });
  }

  async #askLeader(path: string, words: Readonly<Record<string, string>> = {}): Promise<void> {
    await eventually(path, async () => {
      for (const name of this.names) {
        if ((await this.status(name))?.isLeader !== true) continue;
        const done = await this.#ask(name, path, words).catch(() => undefined);
        if (done !== undefined) return true;
      }
      return undefined;
    });
  }

  async #ask(
    name: string,
    path: string,
    words: Readonly<Record<string, string>> = {},
  ): Promise<MemberStatus> {
    const url = `http://${this.#member(name).control}/${path}?${new URLSearchParams(words)}`;
    const answer = await fetch(url, {
      signal: AbortSignal.timeout(path === "status" ? 1_000 : 15_000),
    });
    if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
    return (await answer.json()) as MemberStatus;
  }
}
