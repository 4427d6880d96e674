/**
 * Connects to an exporter as a viewer. It reads everything at once, because the Go exporter freezes
 * when its reader stalls.
 */
import { isUtf8 } from "node:buffer";
import { WebSocket } from "ws";
import { assert } from "#viewer/core/base/index.ts";
import { binaryFrameText } from "#viewer/core/protocol/index.ts";
import { NORMAL_CLOSURE, TOO_BIG } from "./close-codes.ts";
import {
  type ConnectionProblem,
  baseUrlOf,
  closeProblem,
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
import { LINES_HEADER, LINES_VERSION } from "./raw-lines.ts";

export interface ExporterHandlers {
  /** `lines` is true if the exporter has agreed to send a recording's original lines. */
  onOpen(lines: boolean): void;
  onText(text: string): void;
  /** A frame of either type that holds no UTF-8 text. */
  onBinary(bytes: Buffer): void;
  /** A frame had more than `limit`, such as “1000 bytes”. It is lost, and `onClose` follows. */
  onTooLong(limit: string): void;
  /** Called once, after everything else. */
  onClose(end: ConnectionEnd): void;
}

/** Receives a stream to record. `time` backdates an event, and is on the recorder's clock. */
export interface RecorderHandlers extends ExporterHandlers {
  onOpen(lines: boolean, time?: number): void;
  onText(text: string, time?: number): void;
  /** Called when the stream was interrupted from `time` until now. */
  onGap(time: number): void;
}

export interface ConnectionEnd {
  /** The WebSocket close code; 1006 if the connection broke or was never open. */
  readonly code: number;
  /**
   * Whether the exporter ended the stream for good, by code 1000 with a reason. The code alone is
   * not enough, because Go's WebSocket packages also send it when a program restarts.
   */
  readonly isGoodbye: boolean;
  /** The reason that the exporter gave for closing. It is untrusted text. */
  readonly closeText?: string;
  /** The server took the connection and then ended it, with or without a handshake. */
  readonly hasHungUp?: boolean;
  /** The HTTP status with which the handshake was refused. */
  readonly status?: number | undefined;
  /** Why the connection ended, for the user. */
  readonly problem: ConnectionProblem;
  /** The same for a log, in the words of the exporter or the system. */
  readonly why: string;
}

/**
 * Whether a connection that brought no frame may have been refused for its query or its Origin. A
 * server that is absent or busy has refused neither.
 */
export function mayBeRefusal({ status, hasHungUp = false }: ConnectionEnd): boolean {
  return status === undefined ? hasHungUp : ![429, 502, 503, 504].includes(status);
}

/** Starts to connect. Returns a function that disconnects, after which no handler is called. */
export type ConnectExporter = (url: string, handlers: ExporterHandlers) => () => void;

interface ExporterConnectionOptions {
  /** The Origin header. By default, that of a page on the exporter's own host. */
  readonly origin?: string;
  /** Requests the original lines from an exporter that plays a recording. */
  readonly rawLines?: boolean;
  /** A frame with more bytes than this ends the connection. */
  readonly frameBytesLimit?: number;
}

const HANDSHAKE_MS = 10_000;
/**
 * The delay of TCP keep-alive, which detects a vanished host. pfsd never answers WebSocket pings.
 */
const KEEP_ALIVE_MS = 15_000;
/** A process that was suspended reads all pings at once, and `ws` would hang up after 60. */
const PENDING_PONGS_LIMIT = 100_000;

/**
 * Connects to a WebSocket URL, which must come from the command line, as it gets the user's token.
 * Returns a function that disconnects, after which no handler is called.
 */
export function connectToExporter(
  url: string,
  handlers: ExporterHandlers,
  options: ExporterConnectionOptions = {},
): () => void {
  const where = baseUrlOf(url);
  const { frameBytesLimit = FRAME_BYTES_LIMIT } = options;
  const wanted = {
    // The Go exporter refuses connections without an origin.
    origin: options.origin ?? pageOriginOf(url),
    ...(options.rawLines === true && { headers: { [LINES_HEADER]: LINES_VERSION } }),
    handshakeTimeout: HANDSHAKE_MS,
    // One frame of invalid UTF-8 must not end the connection.
    skipUTF8Validation: true,
    perMessageDeflate: false,
    maxPayload: frameBytesLimit,
    maxFragments: FRAGMENTS_LIMIT,
    maxPendingAutoPongs: PENDING_PONGS_LIMIT,
  };

  const socket = new WebSocket(withExporterToken(url), wanted);
  let lines = false;
  let failure: Error | undefined;
  let done = false;

  const end = (end: ConnectionEnd): void => {
    if (done) return;
    done = true;
    handlers.onClose(end);
  };

  socket.on("upgrade", ({ headers, socket: wire }) => {
    lines = options.rawLines === true && headers[LINES_HEADER] === LINES_VERSION;
    wire.setKeepAlive(true, KEEP_ALIVE_MS);
  });

  socket.on("unexpected-response", (_request, response) => {
    const status = response.statusCode;
    const why = `Unexpected server response: ${status} (code 1006)`;
    void handshakeRefusal(response, url).then((problem) =>
      end({ code: 1006, isGoodbye: false, status, problem, why }),
    );
  });

  socket.on("error", (error) => {
    failure ??= error;
    const limit = exceededLimit(error, frameBytesLimit);
    if (done || limit === undefined) return;

    // Don't wait for the closing handshake, which would come behind the rest of the frame.
    socket.terminate();
    handlers.onTooLong(limit);
    const why = `a frame of more than ${limit}`;
    end({ code: TOO_BIG, isGoodbye: false, problem: tooLongProblem(limit, where), why });
  });

  socket.on("open", () => {
    if (!done) handlers.onOpen(lines);
  });

  socket.on("message", (data, isBinary) => {
    assert(Buffer.isBuffer(data), "a message arrives in one buffer");
    if (done) return;

    if (!isBinary && isUtf8(data)) {
      handlers.onText(data.toString("utf8"));
    } else {
      // A text frame with invalid bytes stays a fault, because a browser hangs up on it.
      const text = isBinary ? binaryFrameText(data) : undefined;
      if (text === undefined) {
        handlers.onBinary(data);
      } else {
        handlers.onText(text);
      }
    }
  });

  socket.on("close", (code, reason) => {
    const words = reason.toString("utf8");
    const isGoodbye = code === NORMAL_CLOSURE && words !== "";
    const problem = failure
      ? connectionProblemOf(failure, where)
      : closeProblem(code, words, where);
    const text = words || (failure?.message ?? "");
    const why = text === "" ? `closed with code ${code}` : `${text} (code ${code})`;
    const hasHungUp = failure === undefined || ("code" in failure && failure.code === "ECONNRESET");
    end({ code, isGoodbye, closeText: words, hasHungUp, problem, why });
  });

  return () => {
    done = true;
    socket.close(NORMAL_CLOSURE);
    // The exporter may never answer the closing handshake.
    setTimeout(() => socket.terminate(), CLOSE_TIMEOUT_MS).unref();
  };
}

const CLOSE_TIMEOUT_MS = 500;

/** The origin of a page on the exporter's own host. */
export function pageOriginOf(url: string): string {
  return baseUrlOf(url).replace(/^ws/, "http");
}
