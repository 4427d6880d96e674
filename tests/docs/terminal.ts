/** Runs the commands of one page as its reader would, but with servers on free ports. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { statSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import { fakeMember, joinFakes } from "../support/bridge/fake-etcd.ts";
import { folderOf } from "../support/server/temporary.ts";

const PRELUDE = 'exec 2>&1; set -o pipefail; raftglass() { "$NODE" "$CLI" "$@"; }';
/** These exit codes are answers: fine, can't tell, and something is wrong. */
const ANSWERS: ReadonlySet<unknown> = new Set([0, 3, 4]);
const LISTENING = /^(Raftglass shows|Raftglass plays|Exporting at) /;
const LOCAL_ADDRESS = /(?:127\.0\.0\.1|localhost)(?::(\d+))?/g;
const ETCD_PORT = "2379";
const EXPORT_PORT = "10100";
const PAGE_PORT = "10101";

export interface Printed {
  readonly text: string;
  /** The command talked to a server, so the times in its output vary. */
  readonly isLive: boolean;
}

export class Terminal {
  readonly #root: string;
  #folder: string;
  /** The port that each server really has, and the one that the page gives it. */
  readonly #ports: { readonly real: string; readonly documented: string }[] = [];

  private constructor(root: string) {
    this.#root = root;
    this.#folder = root;
  }

  /** Opens in a temporary folder with only the samples, which an installed package has too. */
  static async open(): Promise<Terminal> {
    const root = await folderOf({});
    symlinkSync(resolve("samples"), join(root, "samples"));
    return new Terminal(root);
  }

  returnToRoot(): void {
    this.#folder = this.#root;
  }

  /** A server's output ends with its addresses, and it keeps running until the test is over. */
  async run(command: string): Promise<Printed> {
    const folder = /^cd (\S+)$/.exec(command)?.[1];
    if (folder !== undefined) {
      this.#folder = join(this.#folder, folder);
      if (!statSync(this.#folder).isDirectory()) throw new Error(`${folder} is not a folder.`);
      return { text: "", isLive: false };
    }

    if (command.includes(`:${ETCD_PORT}`)) await this.#startEtcd();
    const addressed = command.replaceAll(LOCAL_ADDRESS, (address, port: string | undefined) => {
      const server = this.#ports.findLast(({ documented }) => documented === (port ?? EXPORT_PORT));
      if (server === undefined) {
        throw new Error(`No earlier example starts a server at ${address}.`);
      }
      return `127.0.0.1:${server.real}`;
    });

    const text = (await this.#execute(addressed)).replaceAll(
      /(?<=:|port )\d{4,5}\b/gi,
      (port) => this.#ports.find(({ real }) => real === port)?.documented ?? port,
    );

    return { text, isLive: addressed !== command };
  }

  async #execute(command: string): Promise<string> {
    const script = command.replaceAll(/(--(?:export-)?port)[ =]\d+/g, "$1 0");
    const shell = spawn("bash", ["-c", `${PRELUDE}\n${script}`], {
      cwd: this.#folder,
      detached: true,
      stdio: ["ignore", "pipe", "inherit"],
      env: {
        PATH: process.env["PATH"],
        TZ: "UTC",
        NODE: process.execPath,
        CLI: resolve("dist/server/cli.js"),
        EXPORT_PORT: "0",
        RAFTGLASS_PORT: "0",
        RAFTGLASS_EXPORT_PORT: "0",
      },
    });

    const closed = once(shell, "close");
    onTestFinished(async () => {
      if (shell.pid !== undefined && shell.exitCode === null) process.kill(-shell.pid, "SIGTERM");
      shell.stdout.resume();
      await closed;
    });

    let text = "";
    for await (const line of createInterface(shell.stdout)) {
      text += `${line}\n`;
      if (!LISTENING.test(line)) continue;
      this.#notePort(line, "ws", /--export-port[ =](\d+)/.exec(command)?.[1] ?? EXPORT_PORT);
      this.#notePort(line, "http", /--port[ =](\d+)/.exec(command)?.[1] ?? PAGE_PORT);
      return text;
    }

    await closed;
    if (!ANSWERS.has(shell.exitCode)) throw new Error(`Can't run ${command}:\n${text}`);

    return text;
  }

  #notePort(line: string, scheme: string, documented: string): void {
    const real = new RegExp(`${scheme}://[\\d.]+:(\\d+)`).exec(line)?.[1];
    if (real !== undefined) this.#ports.push({ real, documented });
  }

  async #startEtcd(): Promise<void> {
    const members = await Promise.all([fakeMember(1n), fakeMember(2n), fakeMember(3n)]);
    joinFakes(members);
    this.#notePort(members[0].url, "http", ETCD_PORT);
  }
}
