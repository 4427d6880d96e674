/** Runs the built program as a user does, and ends it with Ctrl-C. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { text as textOf } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const CLI = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));

export const CAPTURE = fileURLToPath(
  new URL("../../public/recordings/five-nodes-three-crashes.ndjson", import.meta.url),
);

export interface Ended {
  readonly code: number | null;
  /** Everything it printed on stdout. */
  readonly out: string;
}

export class Command {
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown[]>;
  #out: string;

  private constructor(child: ChildProcess, exited: Promise<unknown[]>, out: string) {
    this.#child = child;
    this.#exited = exited;
    this.#out = out;
    child.stdout?.on("data", (text: string) => {
      this.#out += text;
    });
  }

  /** Resolves with the first line on stdout: from then on it serves. */
  static start(...words: readonly string[]): Promise<Command> {
    return Command.reading(undefined, ...words);
  }

  /** Runs a command that ends by itself. */
  static async run(...words: readonly string[]): Promise<Ended> {
    const child = spawn(process.execPath, [CLI, ...words], { stdio: ["ignore", "pipe", "ignore"] });
    const [out] = await Promise.all([textOf(child.stdout), once(child, "close")]);
    return { code: child.exitCode, out };
  }

  /** `input`: what is on stdin, which does not end. */
  static async reading(input: string | undefined, ...words: readonly string[]): Promise<Command> {
    const child = spawn(process.execPath, [CLI, ...words], { stdio: ["pipe", "pipe", "pipe"] });
    if (input === undefined) {
      child.stdin.end();
    } else {
      child.stdin.write(input);
    }

    const exited = once(child, "exit");
    // A test that fails does not get to stop it.
    const abandoned = (): void => void child.kill("SIGKILL");
    process.once("exit", abandoned);
    child.once("exit", () => process.off("exit", abandoned));
    child.stdout.setEncoding("utf8");
    let talk = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      talk += text;
    });
    const first = await Promise.race([once(child.stdout, "data"), exited]);
    const [out] = first as [unknown];
    if (typeof out !== "string") throw new Error(`raftglass ${words.join(" ")} ended: ${talk}`);

    return new Command(child, exited, out);
  }

  /** The command line that every account of the machine can read. */
  get processListing(): string {
    return execFileSync("ps", ["-ww", "-o", "args=", "-p", `${this.#child.pid}`]).toString();
  }

  get line(): string {
    return this.#out.split("\n")[0] ?? "";
  }

  /** The link to the page. */
  get page(): string {
    return /http:\/\/\S+/.exec(this.line)?.[0] ?? "";
  }

  /** The page's address without the link's query, as a stranger would guess it. */
  get bareAddress(): string {
    return `${new URL(this.page).origin}/`;
  }

  get token(): string {
    return new URL(this.page).searchParams.get("token") ?? "";
  }

  /** The stream's address as it was printed. */
  get stream(): string {
    return /ws:\/\/\S+/.exec(this.line)?.[0] ?? "";
  }

  /** `host:port` of the exporter that it shows or plays. */
  get exporter(): string {
    return /ws:\/\/([^\s/]+)/.exec(this.line)?.[1] ?? "";
  }

  /** `SIGSTOP` makes it a slow server, until `SIGCONT`. */
  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  async stop(signal: NodeJS.Signals = "SIGINT"): Promise<Ended> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) this.#child.kill(signal);
    await this.#exited;
    return { code: this.#child.exitCode, out: this.#out };
  }
}
