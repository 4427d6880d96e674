/** Real hashicorp/raft processes with the built exporter, kept in the conditions of a schedule. */
import { type ChildProcessByStdio, spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { freePorts } from "../../clusters/support/free-ports.ts";
import type { ExportedRaft } from "../../support/exporter/exported-raft.ts";
import { type Conditions, MEMBERS, type MemberCondition } from "./director.ts";
import { type PlayedCluster, recordRun } from "./real-run.ts";
import type { Testimony } from "./saved-run.ts";
import type { Schedule } from "./schedule.ts";
import type { Observations } from "./truth.ts";

const PROGRAM = "scheduled-member";

/** Returns the path of the program. */
export async function buildMember(builder: ExportedRaft): Promise<string> {
  builder.copy(`tests/support/exporter/${PROGRAM}`, PROGRAM);
  cpSync(
    "tests/support/exporter/member/faults.go",
    join(builder.folder, "src", PROGRAM, "faults.go"),
  );
  await builder.go("build", "-o", PROGRAM, PROGRAM);
  return join(builder.folder, PROGRAM);
}

export async function runReal(schedule: Schedule, program: string): Promise<Observations> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-faults-"));
  const founders = MEMBERS.slice(0, schedule.voters);
  const cluster = new RealCluster({ program, folder, founders, ports: await freePorts(2) });
  const stop = (): void => cluster.stop();

  // A frozen member would not notice that the runner has gone.
  process.on("exit", stop);
  try {
    return await recordRun(schedule, cluster);
  } finally {
    stop();
    process.off("exit", stop);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

interface RealClusterOptions {
  readonly program: string;
  /** For the members' disks. */
  readonly folder: string;
  readonly founders: readonly string[];
  /** Raft's and the exporter's. Each member has them on a loopback address of its own. */
  readonly ports: readonly number[];
}

interface Process {
  readonly child: ChildProcessByStdio<Writable, Readable, null>;
  settings: string;
  isFrozen: boolean;
}

class RealCluster implements PlayedCluster {
  readonly names = MEMBERS;
  readonly testimony: Testimony[] = [];
  readonly addresses: Readonly<Record<string, { raft: string; exporter: string }>>;
  leader = "";
  #leaderTerm = 0;
  #failure: Error | undefined;
  readonly #options: RealClusterOptions;
  readonly #processes = new Map<string, Process>();

  constructor(options: RealClusterOptions) {
    this.#options = options;
    const [raftPort, exportPort] = options.ports;
    this.addresses = Object.fromEntries(
      MEMBERS.map((name, index) => {
        const host = `127.0.0.${21 + index}`;
        return [name, { raft: `${host}:${raftPort}`, exporter: `${host}:${exportPort}` }];
      }),
    );
  }

  get exporters(): readonly string[] {
    return Object.values(this.addresses).map(({ exporter }) => `ws://${exporter}`);
  }

  /** Throws if a member has ended by itself, since the run is then not the one of its schedule. */
  apply(conditions: Conditions): void {
    if (this.#failure !== undefined) throw this.#failure;
    for (const [name, condition] of conditions.members) {
      if (condition.process === "down") {
        this.#processes.get(name)?.child.kill("SIGKILL");
        continue;
      }

      const process = this.#processes.get(name) ?? this.#start(name);
      const settings = this.#settingsOf(condition, conditions);
      if (settings !== process.settings) process.child.stdin.write(`${settings}\n`);
      process.settings = settings;
      const isFrozen = condition.process === "frozen";
      if (isFrozen !== process.isFrozen) process.child.kill(isFrozen ? "SIGSTOP" : "SIGCONT");
      process.isFrozen = isFrozen;
    }
  }

  stop(): void {
    for (const { child } of this.#processes.values()) child.kill("SIGKILL");
  }

  #settingsOf(own: MemberCondition, { voters, learners, writesPerSecond }: Conditions): string {
    const { addresses } = this;
    const { store, exportPort, handsOver } = own;
    const cut = [
      ...[...own.raftCuts].map((name) => addresses[name]!.raft),
      ...[...own.exportCuts].map((name) => addresses[name]!.exporter),
    ];
    const members = { addresses, founders: this.#options.founders, voters, learners };
    return JSON.stringify({ ...members, cut, store, exportPort, handsOver, writesPerSecond });
  }

  #start(name: string): Process {
    const folder = join(this.#options.folder, name);
    mkdirSync(folder, { recursive: true });
    const child = spawn(this.#options.program, [name, folder], {
      stdio: ["pipe", "pipe", "inherit"],
    });

    // Settings may still be on their way to a member that is killed.
    child.stdin.on("error", () => {});
    child.on("exit", (code, signal) => {
      this.#processes.delete(name);
      if (signal !== "SIGKILL") this.#failure = new Error(`${name} ended with ${signal ?? code}.`);
    });

    createInterface(child.stdout).on("line", (line) => this.#hear(JSON.parse(line) as Testimony));
    const process = { child, settings: "", isFrozen: false };
    this.#processes.set(name, process);
    return process;
  }

  #hear(said: Testimony): void {
    this.testimony.push(said);
    if (!("s" in said) || said.s !== "Leader" || said.term < this.#leaderTerm) return;
    this.leader = said.member;
    this.#leaderTerm = said.term;
  }
}
