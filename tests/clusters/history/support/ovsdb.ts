/** A clustered OVSDB, the database of Open vSwitch and OVN. */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { requireValue } from "#viewer/core/base/index.ts";
import { freePorts } from "../../support/free-ports.ts";
import { type ServerProcess, eventually, startServer } from "../../support/servers.ts";
import { SlowDisks } from "./slow-disk.ts";
import type { Cut, MemberStatus, TestCluster, VoteOnDisk } from "./test-cluster.ts";

const run = promisify(execFile);
const DATABASE = "raftglass";
const SCHEMA = {
  name: DATABASE,
  version: "1.0.0",
  tables: { items: { columns: { number: { type: "integer" } }, isRoot: true } },
};

interface Member {
  readonly address: string;
  /** The first part of its id, which the logs have. Empty until it is known. */
  id: string;
  server?: ServerProcess;
}

export class OvsdbTestCluster implements TestCluster {
  version = "";
  readonly logFiles = new Map<string, string>();
  readonly #members = new Map<string, Member>();
  readonly #ids = new Map<string, string>();
  readonly #disks = new SlowDisks();
  readonly #folder: string;
  #count = 0;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(folder: string, size: number): Promise<OvsdbTestCluster> {
    const cluster = new OvsdbTestCluster(folder);
    mkdirSync(folder, { recursive: true });
    const { stdout } = await run("ovsdb-server", ["--version"]);
    cluster.version = `OVSDB ${/(\d[\d.]+)/.exec(stdout)?.[1] ?? ""}`;
    for (let count = 0; count < size; count += 1) await cluster.add();
    return cluster;
  }

  get names(): readonly string[] {
    return [...this.#members.keys()];
  }

  process(name: string): ServerProcess {
    return requireValue(this.#member(name).server, `${name} was started`);
  }

  async status(name: string): Promise<MemberStatus | undefined> {
    const text = await this.#control(name, "cluster/status", DATABASE).catch(() => "");
    const term = /^Term: (\d+)/m.exec(text)?.[1];
    if (term === undefined || !text.includes("Status: cluster member")) return undefined;
    return { isLeader: text.includes("Role: leader"), term: Number(term) };
  }

  async restart(name: string): Promise<void> {
    this.#launch(name);
    await eventually(`an answer of ${name}`, () => this.status(name), 60_000);
  }

  /** To whom is the leader's own choice. */
  async transfer(from: string): Promise<void> {
    const failure = "transfer-leadership-after-sending-append-request";
    await this.#control(from, "cluster/failure-test", failure);
    await this.write();
    await this.heal();
  }

  /** By the server's own means: it sends nothing of Raft's, and reads nothing. */
  async cut(name: string, cut: Cut): Promise<void> {
    if (cut !== "both") throw new Error("OVSDB can be cut off in both directions only.");
    await this.#control(name, "cluster/failure-test", "stop-raft-rpc");
  }

  async heal(): Promise<void> {
    for (const name of this.names) {
      await this.#control(name, "cluster/failure-test", "clear").catch(() => "");
    }
  }

  async slowDisk(name: string, delayMs: number): Promise<void> {
    await this.#disks.set(this.process(name).pid, delayMs);
  }

  async add(): Promise<string> {
    const others = [...this.#members.values()].map(({ address }) => address);
    this.#count += 1;
    const name = `ovn-${String.fromCodePoint(96 + this.#count)}`;
    const [port = 0] = await freePorts(1);
    const address = `tcp:127.0.0.1:${port}`;
    const file = this.#file(name, "db");
    if (others.length === 0) {
      const schema = this.#file("schema", "json");
      writeFileSync(schema, JSON.stringify(SCHEMA));
      await run("ovsdb-tool", ["create-cluster", file, schema, address]);
    } else {
      await run("ovsdb-tool", ["join-cluster", file, DATABASE, address, ...others]);
    }

    this.#members.set(name, { address, id: "" });
    this.logFiles.set(name, this.#file(name, "log"));
    await this.restart(name);
    const id = (await this.#control(name, "cluster/sid", DATABASE)).trim();
    this.#member(name).id = id.slice(0, 4);
    this.#ids.set(id, name);

    return name;
  }

  async remove(name: string): Promise<void> {
    const other = requireValue(
      this.names.find((each) => each !== name),
      "another member",
    );
    await this.#control(other, "cluster/kick", DATABASE, this.#member(name).id);
    this.#members.delete(name);
  }

  async write(): Promise<void> {
    const insert = { op: "insert", table: "items", row: { number: 1 } };
    const sockets = this.names.map((name) => `unix:${this.#file(name, "sock")}`).join(",");
    const words = ["--timeout=5", "transact", sockets, JSON.stringify([DATABASE, insert])];
    await run("ovsdb-client", words).catch(() => undefined);
  }

  /** The database file has a record of each vote. */
  async votes(): Promise<readonly VoteOnDisk[]> {
    return [...this.logFiles.keys()].flatMap((from) => {
      const text = readFileSync(this.#file(from, "db"), "utf8");
      const found = [...text.matchAll(/^\{"vote":"([\da-f-]+)","term":(\d+)\}/gm)];
      return found.map(([, whom = "", term]) => ({
        term: Number(term),
        from,
        for: this.#ids.get(whom) ?? whom,
      }));
    });
  }

  #member(name: string): Member {
    return requireValue(this.#members.get(name), `${name} is a member`);
  }

  #file(name: string, kind: string): string {
    return join(this.#folder, `${name}.${kind}`);
  }

  #launch(name: string): void {
    this.#member(name).server = startServer({
      program: "ovsdb-server",
      words: [
        `--log-file=${this.#file(name, "log")}`,
        "-vconsole:off",
        `--remote=punix:${this.#file(name, "sock")}`,
        `--unixctl=${this.#file(name, "ctl")}`,
        this.#file(name, "db"),
      ],
      logFile: this.#file(name, "out"),
    });
  }

  async #control(name: string, ...words: readonly string[]): Promise<string> {
    const target = ["--timeout=2", "-t", this.#file(name, "ctl")];
    return (await run("ovs-appctl", [...target, ...words])).stdout;
  }
}
