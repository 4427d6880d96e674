/** What an outage needs of a real cluster, whichever system it is. All of it is on loopback. */
import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { requireValue } from "#viewer/core/base/index.ts";
import { type Link, type Passes, openLink } from "../../history/support/links.ts";
import { type Certificates, certificates } from "../../support/certificates.ts";
import { freePorts } from "../../support/free-ports.ts";
import { type ServerProcess, eventually, startServer } from "../../support/servers.ts";

export const run = promisify(execFile);
/** A write that takes longer has failed. */
export const WRITE_MS = 3_000;

export type Settings = Readonly<Record<string, unknown>>;

export interface Member {
  readonly name: string;
  readonly dataDir: string;
  readonly logFile: string;
  /** Of its HTTP API. */
  readonly url: string;
  readonly ports: {
    readonly http: number;
    readonly peer: number;
    /** Where the others reach it: its link, if it has one. */
    readonly advertised: number;
    /** For gossip, or for the clients of NATS. */
    readonly other: number;
  };
  /** In front of its peer port. */
  readonly link: Link | undefined;
  /** What the link lets through. */
  passes: Passes;
  rewrite: (response: Buffer) => Buffer;
  certificates: Certificates | undefined;
  server: ServerProcess | undefined;
}

export interface ClusterOptions {
  /** Three members by default. */
  readonly size?: number;
  /** For every member, in the system's own terms. */
  readonly settings?: Settings;
  /** Between the members. */
  readonly hasTls?: boolean;
  readonly hasLinks?: boolean;
}

export abstract class OutageCluster {
  abstract readonly program: string;
  readonly members: Member[] = [];
  /** The authority that all members trust. */
  protected trusted: Certificates | undefined;
  protected readonly folder: string;
  readonly #options: ClusterOptions;

  constructor(folder: string, options: ClusterOptions) {
    this.folder = folder;
    this.#options = options;
  }

  /** Whether a write through that member is acknowledged in time. */
  abstract write(member: Member): Promise<boolean>;
  /** By its own answer. */
  abstract leads(member: Member): Promise<boolean>;
  /** Its command line. This may write a configuration file. */
  protected abstract wordsOf(member: Member, settings: Settings): Promise<readonly string[]>;
  /** What a new cluster needs before it takes writes. */
  protected async initialize(): Promise<void> {}
  /** Every member has its vote, and has caught up. */
  protected async isWhole(): Promise<boolean> {
    return true;
  }

  async open(): Promise<void> {
    if (this.#options.hasTls === true) this.trusted = await certificates();
    for (let count = 0; count < (this.#options.size ?? 3); count += 1) await this.plan();
    for (const member of this.members) await this.launch(member);
    await this.initialize();
    await this.working();
  }

  /** One more member, which is not started yet. */
  async plan(): Promise<Member> {
    const name = `${this.program.replace("-server", "")}-${this.members.length + 1}`;
    const [http = 0, peer = 0, other = 0] = await freePorts(3);

    const link =
      this.#options.hasLinks === true
        ? await openLink(
            peer,
            (...piece) => member.passes(...piece),
            (response) => member.rewrite(response),
          )
        : undefined;

    const member: Member = {
      name,
      dataDir: join(this.folder, name),
      logFile: join(this.folder, `${name}.log`),
      url: `http://127.0.0.1:${http}`,
      ports: { http, peer, other, advertised: link?.port ?? peer },
      link,
      passes: () => true,
      rewrite: (response) => response,
      certificates: this.trusted,
      server: undefined,
    };

    this.members.push(member);
    return member;
  }

  /** Starts its process. `changes` to its settings hold for this run only. */
  async launch(member: Member, changes: Settings = {}): Promise<void> {
    member.server = startServer({
      program: this.program,
      words: await this.wordsOf(member, { ...this.#options.settings, ...changes }),
      logFile: member.logFile,
      // No update check, and no session bus for the key ring that Vault links.
      environment: { TZ: "UTC", CHECKPOINT_DISABLE: "1", DBUS_SESSION_BUS_ADDRESS: "disabled:" },
    });
  }

  /** Launches it, and does what an operator must do after that. */
  start(member: Member, changes: Settings = {}): Promise<void> {
    return this.launch(member, changes);
  }

  async stop({ name, server }: Member, signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    server?.signal(signal);
    await eventually(`the end of ${name}`, () => (server?.isRunning() === true ? undefined : true));
  }

  async close(): Promise<void> {
    await Promise.all(this.members.map((member) => this.stop(member, "SIGKILL")));
    await rm(this.folder, { recursive: true, force: true });
  }

  /** Stops it and copies its data. The result puts the copy back, and starts it. */
  async backUp(member: Member): Promise<() => Promise<void>> {
    const copy = `${member.dataDir}.copy`;
    await this.stop(member);
    await run("cp", ["-a", member.dataDir, copy]);
    return async () => {
      await this.stop(member, "SIGKILL");
      await this.wipe(member);
      await run("mv", [copy, member.dataDir]);
      await this.start(member);
    };
  }

  wipe({ dataDir }: Member): Promise<void> {
    return rm(dataDir, { recursive: true, force: true });
  }

  /** The leader, then the followers. */
  async roles(): Promise<readonly [Member, Member, Member, ...Member[]]> {
    const leader = await eventually("a leader", async () => (await this.leaders())[0]);
    const [first, second, ...rest] = this.members.filter((member) => member !== leader);
    return [
      leader,
      requireValue(first, "a follower"),
      requireValue(second, "two followers"),
      ...rest,
    ];
  }

  async leaders(): Promise<readonly Member[]> {
    const answers = await Promise.all(this.members.map((member) => this.leads(member)));
    return this.members.filter((_, index) => answers[index]);
  }

  /** Resolves when a write succeeds through each of them. */
  async working(members: readonly Member[] = this.members): Promise<void> {
    const works = async (): Promise<true | undefined> => {
      const writes = await Promise.all(members.map((member) => this.write(member)));
      const isAll = members.length === this.members.length;
      return (writes.every(Boolean) && (!isAll || (await this.isWhole()))) || undefined;
    };
    await eventually(`writes through ${members.map(({ name }) => name).join(", ")}`, works, 90_000);
  }
}

/** The body of a successful response, or undefined. */
export async function textAt(url: string, request: RequestInit = {}): Promise<string | undefined> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(WRITE_MS), ...request });
    const text = await response.text();
    return response.ok ? text : undefined;
  } catch {
    return undefined;
  }
}

export async function jsonAt<T>(url: string, request: RequestInit = {}): Promise<T | undefined> {
  const text = await textAt(url, request);
  return text === undefined ? undefined : (JSON.parse(text || "{}") as T);
}
