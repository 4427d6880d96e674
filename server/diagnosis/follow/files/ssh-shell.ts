/** A shell on another host, reached through the user's ssh. It runs one command at a time. */
import { randomUUID } from "node:crypto";
import {
  type ChildProgram,
  PROGRAM_TIMEOUT_MS,
  ProgramError,
  startProgram,
} from "../child-program.ts";

export interface ShellReply {
  readonly output: Buffer;
  readonly isSuccess: boolean;
}

/** The ssh options that we override. Everything else comes from the user's configuration. */
const SSH_OPTIONS = [
  "BatchMode=yes",
  "ConnectTimeout=10",
  "ServerAliveInterval=3",
  "ServerAliveCountMax=2",
  // Use an existing shared connection, but don't create one that would outlive us.
  "ControlMaster=no",
  "ClearAllForwardings=yes",
  // OpenSSH before 7.6 doesn't know `RemoteCommand`. Ignore all unknown options, because this
  // pattern replaces the user's own.
  "IgnoreUnknown=*",
  "RemoteCommand=none",
].flatMap((option) => ["-o", option]);
const REPLY_LIMIT = 16_777_216;

/** Quotes a text as one word for a POSIX shell. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

export class SshShell {
  readonly #ssh: ChildProgram;
  /**
   * A marker that ends each reply, followed by `+` for success or `-`. It is random, so no file
   * contains it.
   */
  readonly #mark = randomUUID();
  #previous: Promise<unknown> = Promise.resolve();

  constructor(host: string, stop: AbortSignal) {
    // Run `sh`, whatever the login shell is. It reads commands from stdin, and exits when that
    // closes.
    const destination = host.replace(/\[(.*)\]$/, "$1");
    this.#ssh = startProgram(
      "ssh",
      ["-T", "-a", "-x", ...SSH_OPTIONS, "--", destination, "sh"],
      stop,
    );
  }

  /** Throws a `ProgramError` when the connection is lost. */
  run(command: string): Promise<ShellReply> {
    const reply = this.#previous.then(() => this.#exchange(command));
    this.#previous = reply;
    return reply;
  }

  close(): void {
    this.#ssh.kill();
  }

  async #exchange(command: string): Promise<ShellReply> {
    const mark = this.#mark;
    this.#ssh.input.write(
      `{ ${command}\n} </dev/null 2>&1 && printf ${mark}+ || printf ${mark}-\n`,
    );
    const pieces: Buffer[] = [];
    let length = 0;
    let end = " ".repeat(mark.length + 1);
    while (!end.startsWith(mark)) {
      const piece = await this.#ssh.next(PROGRAM_TIMEOUT_MS);
      if (piece === undefined) throw new ProgramError("the host closed the connection");
      length += piece.length;
      if (length > REPLY_LIMIT) throw new ProgramError("its reply is too long");
      pieces.push(piece);
      end = (end + piece.subarray(-mark.length - 1).toString("latin1")).slice(-mark.length - 1);
    }

    return { output: Buffer.concat(pieces).subarray(0, -end.length), isSuccess: end.endsWith("+") };
  }
}
