/** Keeps writing to a cluster while a script breaks it, and saves the evidence with the truth. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import { sleep } from "../../support/servers.ts";
import { tryAdvice } from "./advice.ts";
import type { ClusterOptions, Member, OutageCluster } from "./cluster.ts";
import { type Cause, type Failure, type Moment, stateAt } from "./truth.ts";

export interface Outage<Cluster extends OutageCluster = OutageCluster> extends ClusterOptions {
  readonly name: string;
  /** What the script does, and how it repairs it. */
  readonly did: string;
  /** A program that it needs beside the servers. */
  readonly needs?: string;
  readonly act: (cluster: Cluster, scene: Scene) => Promise<void>;
}

export interface SceneOptions {
  readonly cluster: OutageCluster;
  /** Where the moments are saved. */
  readonly folder: string;
  /** The bridge's recording, which may not exist. */
  readonly recording: string;
  /** How long a fault is in place before it is judged. */
  readonly holdMs: number;
}

const WRITE_EVERY_MS = 500;
/** From the first writes through all members until the cluster is judged. */
const SETTLE_MS = 8_000;

export function namesOf(...members: readonly Member[]): readonly string[] {
  return members.map(({ name }) => name);
}

export class Scene {
  readonly moments: Moment[] = [];
  readonly failures: Failure[] = [];
  readonly #options: SceneOptions;
  readonly #early = new Map<Member, number>();
  #writing: { isOver: boolean; done?: Promise<void> } = { isOver: true };

  constructor(options: SceneOptions) {
    this.#options = options;
  }

  startWriting(): void {
    const writing = { isOver: false };
    this.#writing = writing;
    this.#writing.done = this.#write(writing);
  }

  async stopWriting(): Promise<void> {
    this.#writing.isOver = true;
    await this.#writing.done;
  }

  /** The next moment gets this log as it is now, as when logs are collected one by one. */
  copyEarly(member: Member): void {
    this.#early.set(member, statSync(member.logFile).size);
  }

  /** Leaves the fault in place for a while, and saves that moment. */
  async during(cause: Cause, holdMs = this.#options.holdMs): Promise<void> {
    await sleep(holdMs);
    await this.save("during", true, cause);
  }

  /** Waits for the repair to work. By default, the cause that has ended is that of `during`. */
  async after(cause = this.moments.at(-1)?.cause, members?: readonly Member[]): Promise<void> {
    await this.#options.cluster.working(members);
    await sleep(SETTLE_MS);
    await this.save("after", false, cause);
  }

  /** Copies the files first, so that they don't have the lines that these writes cause. */
  async save(name: string, isBroken: boolean, cause?: Cause): Promise<void> {
    const { cluster } = this.#options;
    const folder = join(this.#options.folder, name);
    mkdirSync(folder, { recursive: true });
    const at = Date.now();
    for (const file of this.#files()) copyFileSync(file, join(folder, basename(file)));

    for (const [{ logFile }, size] of this.#early) {
      truncateSync(join(folder, basename(logFile)), size);
    }

    const early = namesOf(...this.#early.keys());
    this.#early.clear();

    const [steps, leaders, writes] = await Promise.all([
      isBroken && cause !== undefined ? tryAdvice(folder, cluster) : [],
      cluster.leaders(),
      // On a busy machine a single write may be late.
      Promise.all(
        cluster.members.map(async (each) => (await cluster.write(each)) || cluster.write(each)),
      ),
    ]);

    const writers = namesOf(...cluster.members.filter((_, index) => writes[index]));
    const moment = { name, at, writers, leaders: namesOf(...leaders), isBroken };
    this.moments.push({ ...moment, early, steps, ...(cause && { cause }) });

    const lines = [
      `at ${new Date(at).toISOString()}: ${stateAt(moment)}`,
      `writes succeed through: ${writers.join(", ") || "nobody"}`,
      `say that they lead: ${moment.leaders.join(", ") || "nobody"}`,
      `cause${isBroken ? "" : ", ended"}: ${cause === undefined ? "none" : JSON.stringify(cause)}`,
    ];

    writeFileSync(join(folder, "truth.txt"), `${lines.join("\n")}\n`);
  }

  #files(): readonly string[] {
    const { cluster, recording } = this.#options;
    return [...cluster.members.map(({ logFile }) => logFile), recording].filter(existsSync);
  }

  async #write(writing: { readonly isOver: boolean }): Promise<void> {
    const { cluster } = this.#options;
    let failingSince: number | undefined;
    while (!writing.isOver) {
      const at = Date.now();
      const sizes = this.#files().map((file) => [basename(file), statSync(file).size] as const);
      if (await anySucceeds(cluster.members.map((member) => cluster.write(member)))) {
        failingSince = undefined;
      } else {
        failingSince ??= at;
        this.failures.push({ forMs: at - failingSince, sizes: Object.fromEntries(sizes) });
      }

      await sleep(WRITE_EVERY_MS);
    }
  }
}

/** Doesn't wait for a member that hangs. */
function anySucceeds(writes: readonly Promise<boolean>[]): Promise<boolean> {
  return new Promise((resolve) => {
    for (const write of writes) void write.then((isDone) => isDone && resolve(true));
    void Promise.all(writes).then((all) => resolve(all.includes(true)));
  });
}
