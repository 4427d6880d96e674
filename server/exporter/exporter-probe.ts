/** A test connection of `raftglass doctor` that keeps the first frames. */
import { WebSocket } from "ws";
import { binaryFrameText } from "#viewer/core/protocol/index.ts";
import {
  type ConnectionProblem,
  baseUrlOf,
  connectionProblemOf,
  handshakeRefusal,
} from "./connection-problem.ts";
import { withExporterToken } from "./exporter-token.ts";
import {
  FRAGMENTS_LIMIT,
  FRAME_BYTES_LIMIT,
  exceededLimit,
  tooLongProblem,
} from "./frame-limits.ts";

export type ProbeResult =
  | { readonly probe: ExporterProbe }
  | { readonly problem: ConnectionProblem };

const HANDSHAKE_MS = 5_000;
/** At most this many frames and bytes are kept. */
const FRAMES_LIMIT = 20_000;
const BYTES_LIMIT = 67_108_864;

/** Opens a test connection, with `origin` as its Origin header if given. `stop` closes it. */
export function openProbe(
  url: string,
  origin: string | undefined,
  stop: AbortSignal,
): Promise<ProbeResult> {
  const began = performance.now();
  const socket = new WebSocket(withExporterToken(url), {
    ...(origin !== undefined && { origin }),
    handshakeTimeout: HANDSHAKE_MS,
    maxPayload: FRAME_BYTES_LIMIT,
    maxFragments: FRAGMENTS_LIMIT,
    perMessageDeflate: false,
  });

  const probe = new ExporterProbe(socket, stop);
  return new Promise((resolve) => {
    const fail = (problem: ConnectionProblem): void => resolve({ problem });
    socket.on("unexpected-response", (_request, response) => {
      void handshakeRefusal(response, url).then(fail);
    });

    // Errors after the opening are followed by "close", which is handled.
    socket.on("error", (error) => fail(connectionProblemOf(error, baseUrlOf(url))));
    socket.on("open", () => {
      probe.openedAfterMs = performance.now() - began;
      resolve({ probe });
    });
  });
}

export class ExporterProbe {
  /** The first frames: texts, and the size of each frame that holds no text. */
  readonly frames: (string | number)[] = [];
  /** How many frames have come, including those that were not kept. */
  frameCount = 0;
  /** How the connection ended; undefined while it is open. */
  closedWith: { readonly code: number; readonly words: string } | undefined;
  /** A text frame was not UTF-8. That has ended the connection, as it would a browser's. */
  hasInvalidText = false;
  /** A frame exceeded a limit, which has ended the connection. */
  tooLong: ConnectionProblem | undefined;
  /** Time to connect, in milliseconds. */
  openedAfterMs = 0;
  readonly #socket: WebSocket;
  #bytes = 0;
  #checkCondition = (): void => {};

  constructor(socket: WebSocket, stop: AbortSignal) {
    this.#socket = socket;
    const cut = (): void => socket.terminate();
    stop.addEventListener("abort", cut);
    socket.on("message", (data: Buffer, isBinary) => this.#onMessage(data, isBinary));
    socket.on("error", (error) => {
      this.hasInvalidText ||= "code" in error && error.code === "WS_ERR_INVALID_UTF8";
      const limit = exceededLimit(error);
      if (limit === undefined) return;
      this.tooLong = tooLongProblem(limit, "It");
      cut();
    });

    socket.on("close", (code, reason) => {
      stop.removeEventListener("abort", cut);
      this.closedWith = { code, words: reason.toString("utf8") };
      this.#checkCondition();
    });
  }

  /** Whether further frames are no longer kept. */
  get isFull(): boolean {
    return this.frameCount > this.frames.length;
  }

  /** Resolves when `isSo` holds, the connection ends, or the time is over. */
  waitUntil(isSo: () => boolean, milliseconds: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#checkCondition = () => {};
        resolve();
      };

      const timer = setTimeout(done, milliseconds);
      this.#checkCondition = () => {
        if (isSo() || this.closedWith !== undefined) done();
      };
      this.#checkCondition();
    });
  }

  /** The time until the pong, or undefined if none came in time. */
  async ping(milliseconds: number): Promise<number | undefined> {
    const began = performance.now();
    let took: number | undefined;
    this.#socket.once("pong", () => {
      took = performance.now() - began;
      this.#checkCondition();
    });
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.ping();
    await this.waitUntil(() => took !== undefined, milliseconds);
    return took;
  }

  close(): void {
    this.#socket.terminate();
  }

  #onMessage(data: Buffer, isBinary: boolean): void {
    this.frameCount += 1;
    this.#bytes += data.length;
    if (this.frames.length < FRAMES_LIMIT && this.#bytes <= BYTES_LIMIT) {
      this.frames.push(isBinary ? (binaryFrameText(data) ?? data.length) : data.toString("utf8"));
    }
    this.#checkCondition();
  }
}
