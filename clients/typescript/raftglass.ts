/**
 * Reports what a Raft program does to Raftglass. Copy this file into yours; it needs Node only.
 *
 * No call waits, fails or throws: if lines come faster than they are written, or nobody listens,
 * they are dropped and counted.
 */
import { createWriteStream } from "node:fs";
import { Socket, connect } from "node:net";
import type { Writable } from "node:stream";

const QUEUE_BYTES = 16_000_000;

/** What a node says of itself. Report all of it at each change. */
export interface NodeState {
  readonly role: "follower" | "candidate" | "leader" | "down";
  readonly term: number;
  readonly votedFor: string;
  readonly commitIndex: number;
  /** Counts from the first entry ever, which is 1. */
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  readonly electionTimeoutMs?: number;
}

/** What a test says. `network`: all nodes, in groups that can reach each other. */
export type TestLine =
  | { readonly test: string; readonly members: readonly string[] }
  | { readonly start: string }
  | { readonly stop: string }
  | { readonly network: readonly (readonly string[])[] }
  | { readonly step: string; readonly passed?: boolean }
  | { readonly failed: string }
  | { readonly passed: string };

export class Reporter {
  /** How many lines were dropped. */
  dropped = 0;
  readonly #target: string;
  readonly #now: () => number;
  #out: Writable | undefined;
  #isClosed = false;
  /** Lines that wait for a connection. */
  #waiting: string[] = [];
  #waitingBytes = 0;

  /** `target`: a file, "-" for stdout, or "tcp:127.0.0.1:PORT" for `raftglass --listen PORT`. */
  constructor(target: string, now: () => number = Date.now) {
    this.#target = target;
    this.#now = now;
    if (target === "-") {
      this.#use(process.stdout);
    } else if (target.startsWith("tcp:")) {
      this.#connect();
    } else {
      this.#use(createWriteStream(target));
    }
  }

  /** Names all nodes. Call it whenever a process or a new cluster starts. */
  members(...names: readonly string[]): void {
    this.#add({ members: names });
  }

  node(name: string, state: NodeState): void {
    this.#add({ node: name, ...state });
  }

  /**
   * Reports a message when it is sent. `kind`: request-vote, append-entries, or these with -reply.
   * `fields`: those of the Raft paper; `outcome: "dropped"` if it did not arrive.
   */
  message(from: string, to: string, kind: string, fields: object = {}): void {
    this.#add({ ...fields, from, to, kind });
  }

  /** Reports that a node applied a command. */
  applied(name: string, index: number, command: unknown): void {
    this.#add({ node: name, applied: index, command });
  }

  test(line: TestLine): void {
    this.#add(line);
  }

  /** Writes what is left, to a listener for at most a second. */
  close(): void {
    this.#isClosed = true;
    const out = this.#out;
    if (out === process.stdout) return;
    if (out instanceof Socket) {
      out.ref();
      setTimeout(() => out.destroy(), 1_000).unref();
    }
    out?.end();
  }

  #add(fields: object): void {
    let line: string;
    try {
      line = `${JSON.stringify({ ...fields, ts: this.#now() })}\n`;
    } catch {
      this.dropped += 1;
      return;
    }

    const isFull = (this.#out?.writableLength ?? this.#waitingBytes) + line.length > QUEUE_BYTES;
    if (this.#isClosed || isFull) {
      this.dropped += 1;
    } else if (this.#out !== undefined) {
      this.#out.write(line);
    } else {
      this.#waiting.push(line);
      this.#waitingBytes += line.length;
    }
  }

  #use(out: Writable): void {
    this.#out = out;
    out.on("error", () => {
      if (!this.#target.startsWith("tcp:")) this.#isClosed = true;
    });
    for (const line of this.#waiting) out.write(line);
    this.#waiting = [];
    this.#waitingBytes = 0;
    if (this.#isClosed) out.end();
  }

  /** Tries again each second, and never keeps the program alive. */
  #connect(): void {
    const [host = "", port] = this.#target.slice("tcp:".length).split(/:(?=\d+$)/);
    const socket = connect({ host, port: Number(port) }, () => this.#use(socket));
    socket.unref();
    socket.on("error", () => {});
    socket.on("close", () => {
      this.#out = undefined;
      if (!this.#isClosed) setTimeout(() => this.#connect(), 1_000).unref();
    });
  }
}
