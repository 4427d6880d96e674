/** Real hashicorp/raft processes with the built exporter, for tests and the benchmark. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

/** Where Debian puts the sources of Go libraries. */
const GO_LIBRARIES = "/usr/share/gocode";
/** No exporter listens on this port. */
const NO_EXPORTER = "127.0.0.1:0";

export interface RaftMember {
  readonly id: string;
  readonly address: string;
  /** The exporter's `host:port`. */
  readonly exporter: string;
  readonly process: ChildProcess;
  /** The commands are in member/main.go. */
  ask(command: string): Promise<string>;
}

export class ExportedRaft {
  /** A GOPATH, with the exporter's files copied as the docs say. */
  readonly folder = mkdtempSync(join(tmpdir(), "raftglass-exporter-"));
  members: RaftMember[] = [];
  #built: Promise<string> | undefined;

  constructor() {
    this.copy("dist/exporter/pfsd/exportapi", "exportapi");
    this.copy("dist/exporter/hashicorp", "exportapi");
    this.copy("tests/support/exporter/member", "member");
  }

  copy(source: string, goPackage: string): void {
    cpSync(source, join(this.folder, "src", goPackage), { recursive: true });
  }

  async go(command: string, ...words: string[]): Promise<string> {
    const env = { ...process.env, GO111MODULE: "off", GOPATH: `${this.folder}:${GO_LIBRARIES}` };
    const options = { cwd: this.folder, env };
    try {
      return (await promisify(execFile)("go", [command, ...words], options)).stdout;
    } catch (error) {
      // Failed tests are reported on stdout.
      throw new Error(`${String(error)}${(error as { stdout?: string }).stdout}`, { cause: error });
    }
  }

  /** Starts three members, and returns their leader. */
  async start({ exports = true } = {}): Promise<RaftMember> {
    for (const id of ["ash", "birch", "cedar"]) await this.launch(id, { exports });
    await this.members[0]?.ask("bootstrap");
    return this.leader();
  }

  /** Starts a process that is no member of the cluster yet. */
  async launch(id: string, { exports = true } = {}): Promise<RaftMember> {
    await (this.#built ??= this.go("build", "-o", "member", "member"));
    const child = spawn(join(this.folder, "member"), exports ? [id] : [id, "off"], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const readLine = async (): Promise<string> => String((await lines.next()).value).trim();
    const [address = "", exporter = NO_EXPORTER] = (await readLine()).split(" ");
    const ask = (command: string): Promise<string> => {
      child.stdin.write(`${command}\n`);
      return readLine();
    };
    const member = { id, address, exporter, process: child, ask };
    this.members.push(member);
    for (const other of this.members) {
      await other.ask(`meet ${id} ${address} ${exporter}`);
      if (other !== member) await ask(`meet ${other.id} ${other.address} ${other.exporter}`);
    }
    return member;
  }

  /** Waits until a member says that it leads. `absent` is dead or frozen, and is not asked. */
  async leader(absent?: RaftMember): Promise<RaftMember> {
    for (const end = Date.now() + 60_000; Date.now() < end; await sleep(50)) {
      for (const member of this.members) {
        if (member !== absent && (await member.ask("status")).startsWith("leader")) return member;
      }
    }
    throw new Error("No member became leader within a minute.");
  }

  stop(): void {
    for (const member of this.members.splice(0)) member.process.kill("SIGKILL");
  }

  remove(): void {
    this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
