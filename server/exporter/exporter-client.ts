/** Connects to an exporter as a viewer. */
import { isUtf8 } from "node:buffer";
import { WebSocket } from "ws";
import { assert, displayText } from "../../src/core/base/index.ts";
import { NORMAL_CLOSURE } from "./close-codes.ts";
import {
  type ConnectionProblem,
  connectionProblemOf,
  handshakeRefusal,
} from "./connection-error.ts";
import { type FrameLimit, limitMessages } from "./frame-limit.ts";
import { LINES_HEADER, LINES_VERSION } from "./raw-lines.ts";

export interface ExporterHandlers {
  /** `lines`: the exporter will send the lines of a recording, as requested. */
  onOpen(lines: boolean): void;
  onText(text: string): void;
  /** A binary frame, or invalid UTF-8. */
  onBinary(bytes: Buffer): void;
  /** A frame was too long, and is lost. */
  onTooLong(bytes: number): void;
  /** Called once, after everything else. */
  onClose(end: ConnectionEnd): void;
}

export interface ConnectionEnd {
  /** The WebSocket close code; 1006 if the connection broke or was never open. */
  readonly code: number;
  /**
   * The exporter has ended the stream: code 1000 with a reason. Go's WebSocket packages send that
   * code without one for any program that closes a connection, also for one that restarts.
   */
  readonly isGoodbye: boolean;
  /** The reason in words. */
  readonly problem: ConnectionProblem;
}

export interface ExporterConnectionOptions {
  /** Requests the original lines from an exporter that plays a recording. */
  readonly rawLines?: boolean;
}

const HANDSHAKE_MS = 10_000;
/** Longer frames are left out. */
const FRAME_BYTES_LIMIT = 67_108_864;
/** Detects a host that vanished. WebSocket pings would not: pfsd never answers them. */
const KEEP_ALIVE_MS = 15_000;

/** `url`: a WebSocket URL. Returns a function that disconnects; then no handler is called. */
export function connectToExporter(
  url: string,
  handlers: ExporterHandlers,
  options: ExporterConnectionOptions = {},
): () => void {
  const where = baseUrlOf(url);
  const socket = new WebSocket(url, {
    // The Go exporter refuses connections without an origin.
    origin: originOf(url),
    ...(options.rawLines === true && { headers: { [LINES_HEADER]: LINES_VERSION } }),
    handshakeTimeout: HANDSHAKE_MS,
    // One frame of invalid UTF-8 must not end the connection.
    skipUTF8Validation: true,
    perMessageDeflate: false,
  });
  let frames: FrameLimit | undefined;
  let lines = false;
  let problem: ConnectionProblem | undefined;
  let done = false;
  const end = (end: ConnectionEnd): void => {
    if (done) return;
    done = true;
    handlers.onClose(end);
  };
  socket.on("upgrade", ({ headers, socket: wire }) => {
    lines = options.rawLines === true && headers[LINES_HEADER] === LINES_VERSION;
    wire.setKeepAlive(true, KEEP_ALIVE_MS);
    frames = limitMessages(wire, FRAME_BYTES_LIMIT);
  });
  socket.on("unexpected-response", (request, response) => {
    request.destroy();
    // `end` ignores the "close" that follows.
    const refusal = handshakeRefusal(response.statusCode ?? 0, where);
    end({ code: 1006, isGoodbye: false, problem: refusal });
  });
  socket.on("error", (error) => (problem ??= connectionProblemOf(error, where)));
  socket.on("open", () => {
    if (!done) handlers.onOpen(lines);
  });
  socket.on("message", (data, isBinary) => {
    assert(Buffer.isBuffer(data), "a message arrives in one buffer");
    const cutLength = frames?.nextCutLength();
    if (done) return;
    if (cutLength !== undefined) handlers.onTooLong(cutLength);
    else if (isBinary || !isUtf8(data)) handlers.onBinary(data);
    else handlers.onText(data.toString("utf8"));
  });
  socket.on("close", (code, reason) => {
    const words = reason.toString("utf8");
    const isGoodbye = code === NORMAL_CLOSURE && words !== "";
    end({ code, isGoodbye, problem: problem ?? closeProblem(code, words, where) });
  });
  return () => {
    done = true;
    socket.close(NORMAL_CLOSURE);
    // The exporter may never answer the closing handshake.
    setTimeout(() => socket.terminate(), CLOSE_TIMEOUT_MS).unref();
  };
}

const CLOSE_TIMEOUT_MS = 500;

function closeProblem(code: number, words: string, where: string): ConnectionProblem {
  const said = words === "" ? "" : `: “${displayText(words, 120)}”`;
  const how = code === 1006 ? "unexpectedly" : `with code ${code}${said}`;
  return { found: `${where} closed the connection ${how}.`, advice: "Is the exporter running?" };
}

/** Scheme, host and port, without a path or query that may hold a secret. */
export function baseUrlOf(url: string): string {
  const { protocol, host } = new URL(url);
  return `${protocol}//${host}`;
}

/** The origin of a page on the exporter's own host. */
export function originOf(url: string): string {
  return baseUrlOf(url).replace(/^ws/, "http");
}
