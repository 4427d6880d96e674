/** Real hashicorp/raft processes with the built exporter, for tests and the benchmark. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { on, once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { WebSocket } from "ws";

/** Where Debian puts the sources of Go libraries. */
const GO_LIBRARIES = "/usr/share/gocode";
/** No exporter listens on this port. */
const NO_EXPORTER = "127.0.0.1:0";
/** The Go files of 0.9.0 that the manual has owners copy, without the page. */
const PREVIOUS_RELEASE = "tests/support/exporter/previous-release.tar.gz";
const NAMES = ["ash", "birch", "cedar", "dogwood", "elm"];
/** How long the members get to apply a committed entry. */
const APPLY_MS = 2_000;

export interface RaftMember {
  readonly id: string;
  readonly address: string;
  /** The exporter's `host:port`. */
  readonly exporter: string;
  readonly process: ChildProcess;
  /** The commands are in member/main.go. */
  ask(command: string): Promise<string>;
}

function block(from: readonly RaftMember[], to: readonly RaftMember[]): Promise<string>[] {
  const addresses = to.flatMap(({ address, exporter }) => [address, exporter]);
  return from.map((member) => member.ask(`cut ${addresses.join(" ")}`));
}

/** Runs the `go` command, and returns what it printed. */
export async function runGo(
  words: readonly string[],
  options: { cwd: string; env: NodeJS.ProcessEnv },
): Promise<string> {
  try {
    return (await promisify(execFile)("go", words, options)).stdout;
  } catch (error) {
    // Failed tests are reported on stdout.
    throw new Error(`${String(error)}${(error as { stdout?: string }).stdout}`, { cause: error });
  }
}

export class ExportedRaft {
  /** A GOPATH, with the exporter's files copied as the docs say. */
  readonly folder: string;
  members: RaftMember[] = [];
  #built: Promise<string> | undefined;
  readonly #builder: ExportedRaft;

  /** Clusters that run side by side can share the folder and the program of one `builder`. */
  constructor(builder?: ExportedRaft) {
    this.#builder = builder ?? this;
    this.folder = builder?.folder ?? mkdtempSync(join(tmpdir(), "raftglass-exporter-"));
    if (builder) return;
    this.copy("dist/exporter/pfsd/exportapi", "exportapi");
    this.copy("dist/exporter/hashicorp", "exportapi");
    this.copy("tests/support/exporter/exportapi", "exportapi");
    this.copy("tests/support/exporter/member", "member");
  }

  copy(source: string, goPackage: string): void {
    cpSync(source, join(this.folder, "src", goPackage), { recursive: true });
  }

  go(command: string, ...words: string[]): Promise<string> {
    const env = { ...process.env, GO111MODULE: "off", GOPATH: `${this.folder}:${GO_LIBRARIES}` };
    return runGo([command, ...words], { cwd: this.folder, env });
  }

  /** Builds the program `previous`, whose exporter in src/previous/vendor is the previous release's. */
  async buildPrevious(): Promise<void> {
    const exporter = "previous/vendor/exportapi";
    this.copy("tests/support/exporter/member", "previous");
    rmSync(join(this.folder, "src/previous/current.go"));
    this.copy("tests/support/exporter/exportapi", exporter);
    const folder = join(this.folder, "src", exporter);
    await promisify(execFile)("tar", ["-xzf", PREVIOUS_RELEASE, "-C", folder]);
    await this.go("build", "-o", "previous", "previous");
  }

  /** Starts up to five members, and returns their leader. */
  async start({ exports = true, size = 3, token = "" } = {}): Promise<RaftMember> {
    for (const id of NAMES.slice(0, size)) await this.launch(id, { exports, token });
    await this.members[0]?.ask("bootstrap");
    return this.leader();
  }

  /** Starts a process that is no member of the cluster yet. */
  async launch(
    id: string,
    { exports = true, token = "", program = "member" } = {},
  ): Promise<RaftMember> {
    const builder = this.#builder;
    builder.#built ??= builder.go("build", "-o", "member", "member");
    await builder.#built;

    const child = spawn(join(this.folder, program), exports ? [id] : [id, "off"], {
      env: { ...process.env, EXPORT_TOKEN: token },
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

  /** Waits until every exporter has heard from every member, which is later than Raft has. */
  async exportersMet(): Promise<void> {
    for (const { exporter } of this.members) {
      const socket = new WebSocket(`ws://${exporter}/`);
      let text = "";
      for await (const [frame] of on(socket, "message")) {
        text += String(frame);
        const hasNames = this.members.every(({ id }) => text.includes(`"commonName":"${id}"`));
        if (hasNames && /"state":"(?:current\|)?leader"/.test(text)) break;
      }
      socket.terminate();
    }
  }

  /**
   * Cuts every link between the two sides, for Raft and the exporters alike, as if packets were
   * dropped. Cuts add up, and viewers still reach every member. None of them may be frozen.
   */
  async cut(side: readonly RaftMember[], otherSide = this.others(...side)): Promise<void> {
    await Promise.all([...block(side, otherSide), ...block(otherSide, side)]);
  }

  async heal(): Promise<void> {
    await Promise.all(this.members.map((member) => member.ask("heal")));
  }

  others(...excluded: RaftMember[]): RaftMember[] {
    return this.members.filter((member) => !excluded.includes(member));
  }

  /** Ends the process and takes it out of `members`. It stays in Raft's configuration. */
  async kill(member: RaftMember): Promise<void> {
    this.members = this.others(member);
    member.process.kill("SIGKILL");
    await once(member.process, "exit");
  }

  /** Makes a real write, and returns the members that applied it: none if it wasn't committed. */
  async write(): Promise<RaftMember[]> {
    const answers = await Promise.all(this.members.map((member) => member.ask("commit")));
    const index = answers.map(Number).find(Number.isInteger);
    if (index === undefined) return [];
    for (const end = Date.now() + APPLY_MS; ; await sleep(50)) {
      const isLastTry = Date.now() > end;
      const applied = await Promise.all(this.members.map((member) => member.ask("applied")));
      const reached = this.members.filter((_, at) => Number(applied[at]) >= index);
      if (isLastTry || reached.length === this.members.length) return reached;
    }
  }

  stop(): void {
    for (const member of this.members.splice(0)) member.process.kill("SIGKILL");
  }

  remove(): void {
    this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
