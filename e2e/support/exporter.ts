/** An exporter that does what the test says, odd things included. */
import { once } from "node:events";
import { type IncomingMessage, type Server, createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { WebSocket, WebSocketServer } from "ws";
import { FIVE, heartbeats, state } from "./wire.ts";

export interface ExporterOptions {
  /** 0 for any free one. */
  readonly port?: number;
  /** What each viewer hears first. */
  readonly greeting?: readonly string[];
}

export class Exporter {
  /** Handshakes asked for, ever. */
  attempts = 0;
  /** The most sockets that were open at the same time. */
  mostAtOnce = 0;
  /** The path of the last handshake. */
  path = "";
  greeting: readonly string[];
  port = 0;
  readonly #server: Server;
  readonly #sockets: WebSocketServer;
  readonly #connections = new Set<Socket>();
  readonly #muted = new WeakSet<WebSocket>();
  #beating: NodeJS.Timeout | undefined;

  private constructor({ greeting = [state(...FIVE)] }: ExporterOptions) {
    this.greeting = greeting;
    this.#server = createServer((_request, response) => response.writeHead(426).end());
    this.#sockets = new WebSocketServer({ server: this.#server });

    this.#server.on("connection", (socket) => {
      this.#connections.add(socket);
      socket.once("close", () => this.#connections.delete(socket));
    });

    this.#server.on("upgrade", (request: IncomingMessage) => {
      this.attempts += 1;
      this.path = request.url ?? "";
    });

    this.#sockets.on("connection", (viewer) => {
      viewer.on("error", () => {});
      this.mostAtOnce = Math.max(this.mostAtOnce, this.viewers);
      for (const text of this.greeting) viewer.send(text);
    });
  }

  static async open(options: ExporterOptions = {}): Promise<Exporter> {
    const exporter = new Exporter(options);
    exporter.#server.listen(options.port ?? 0, "127.0.0.1");
    await once(exporter.#server, "listening");
    exporter.port = (exporter.#server.address() as AddressInfo).port;
    return exporter;
  }

  /** `host:port`. */
  get address(): string {
    return `127.0.0.1:${this.port}`;
  }

  /** Sockets that are open. */
  get viewers(): number {
    const open = [...this.#sockets.clients];
    return open.filter(({ readyState }) => readyState === WebSocket.OPEN).length;
  }

  send(...texts: readonly (string | Buffer)[]): void {
    const viewers = [...this.#sockets.clients].filter((viewer) => !this.#muted.has(viewer));
    for (const viewer of viewers) for (const text of texts) viewer.send(text);
  }

  /** The present viewers hear nothing more, though their sockets stay open. */
  muteViewers(): void {
    for (const viewer of this.#sockets.clients) this.#muted.add(viewer);
  }

  /** Speaks every so often from now on, until it is closed or `quiet` is called. */
  beat(everyMs = 100, texts: () => readonly string[] = heartbeats): void {
    this.quiet();
    this.#beating = setInterval(() => this.send(...texts()), everyMs);
  }

  quiet(): void {
    clearInterval(this.#beating);
  }

  /** Says goodbye to every viewer, and goes on listening. */
  dismiss(code: number, words: string): void {
    for (const viewer of this.#sockets.clients) viewer.close(code, words);
  }

  /** Ends as a process does that was killed: without a word. The port is free afterwards. */
  async kill(): Promise<void> {
    this.quiet();
    if (!this.#server.listening) return;
    const closed = once(this.#server, "close");
    this.#server.close();
    for (const socket of this.#connections) socket.destroy();
    await closed;
  }
}
