/**
 * Connects to an exporter as a viewer. It reads everything at once, because the Go exporter freezes
 * when its reader stalls.
 */
import { isUtf8 } from "node:buffer";
import type { IncomingMessage } from "node:http";
import { WebSocket } from "ws";
import { assert, displayText, maskSecrets } from "../../src/core/base/index.ts";
import { binaryFrameText } from "../../src/core/stream/protocol/index.ts";
import { NORMAL_CLOSURE } from "./close-codes.ts";
import { type FrameLimit, limitMessages } from "./frame-limit.ts";
import { LINES_HEADER, LINES_VERSION } from "./raw-lines.ts";

export interface ExporterHandlers {
  /** `lines` is true if the exporter has agreed to send a recording's original lines. */
  onOpen(lines: boolean): void;
  onText(text: string): void;
  /** A frame of either type that holds no UTF-8 text. */
  onBinary(bytes: Buffer): void;
  /** A frame was too long, and is lost. */
  onTooLong(bytes: number): void;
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
  /** The HTTP status with which the handshake was refused. */
  readonly status?: number | undefined;
  /** Why the connection ended, for the user. */
  readonly problem: ConnectionProblem;
  /** The same for a log, in the words of the exporter or the system. */
  readonly why: string;
}

interface ExporterConnectionOptions {
  /** Requests the original lines from an exporter that plays a recording. */
  readonly rawLines?: boolean;
  /** Frames with more bytes than this are skipped. */
  readonly frameBytesLimit?: number;
}

const HANDSHAKE_MS = 10_000;
const FRAME_BYTES_LIMIT = 67_108_864;
/**
 * The delay of TCP keep-alive, which detects a vanished host. pfsd never answers WebSocket pings.
 */
const KEEP_ALIVE_MS = 15_000;

/**
 * Connects to a WebSocket URL. Returns a function that disconnects, after which no handler is
 * called.
 */
export function connectToExporter(
  url: string,
  handlers: ExporterHandlers,
  options: ExporterConnectionOptions = {},
): () => void {
  const where = baseUrlOf(url);
  const socket = new WebSocket(url, {
    // The Go exporter refuses connections without an origin.
    origin: pageOriginOf(url),
    ...(options.rawLines === true && { headers: { [LINES_HEADER]: LINES_VERSION } }),
    handshakeTimeout: HANDSHAKE_MS,
    // One frame of invalid UTF-8 must not end the connection.
    skipUTF8Validation: true,
    perMessageDeflate: false,
  });
  let frames: FrameLimit | undefined;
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
    frames = limitMessages(wire, options.frameBytesLimit ?? FRAME_BYTES_LIMIT);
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
  });
  socket.on("open", () => {
    if (!done) handlers.onOpen(lines);
  });
  socket.on("message", (data, isBinary) => {
    assert(Buffer.isBuffer(data), "a message arrives in one buffer");
    const cutLength = frames?.nextCutLength();
    if (done) return;
    if (cutLength !== undefined) handlers.onTooLong(cutLength);
    else if (!isBinary && isUtf8(data)) handlers.onText(data.toString("utf8"));
    else {
      const text = binaryFrameText(data);
      if (text === undefined) handlers.onBinary(data);
      else handlers.onText(text);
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
    end({ code, isGoodbye, problem, why });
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
export function pageOriginOf(url: string): string {
  return baseUrlOf(url).replace(/^ws/, "http");
}

// Explains why a connection failed, and what to do about it.

export interface ConnectionProblem {
  /** What happened, as a sentence. */
  readonly found: string;
  /** What the user should do, as a sentence. */
  readonly advice: string;
  /** The server speaks WebSocket, or refuses a viewer as an exporter would. */
  readonly mayBeExporter?: boolean;
  readonly isUnknownHost?: boolean;
}

/**
 * Explains an error from Node or the package `ws`. `where` is the address to name in the sentence.
 */
export function connectionProblemOf(error: Error, where: string): ConnectionProblem {
  const code = "code" in error ? String(error.code) : "";
  const known =
    PROBLEMS[code.replace(/^HPE_.*/, "HPE")] ?? (isCertificate(code) ? CERTIFICATE : undefined);
  if (known !== undefined) {
    const [found, advice] = known;
    return {
      found: found.replace("WHERE", where),
      advice,
      ...(found === UNKNOWN && { isUnknownHost: true }),
    };
  }
  return {
    found: `${where} can't be reached: ${displayText(error.message, 200)}.`,
    advice: "Run raftglass doctor to check it step by step.",
  };
}

/** Explains an HTTP response that refused the WebSocket handshake, and closes the connection. */
export async function handshakeRefusal(
  response: IncomingMessage,
  url: string,
): Promise<ConnectionProblem> {
  const { statusCode: status = 0, socket } = response;
  const found = `${baseUrlOf(url)} answered HTTP ${status} instead of opening a WebSocket.`;
  const reason = [403, 429, 503].includes(status) ? await reasonIn(response) : "";
  socket.destroy();
  const advice = reason === "" ? adviceOn(status, url) : `It says: “${reason}”`;
  return { found, advice, ...((reason !== "" || status === 401) && { mayBeExporter: true }) };
}

const REASON = { ms: 1_000, read: 4_096, shown: 300 };

/**
 * Reads the start of a plain-text response. HTML is ignored, since a proxy's error page adds
 * nothing.
 */
function reasonIn(response: IncomingMessage): Promise<string> {
  if (!/^text\/plain/i.test(response.headers["content-type"] ?? "")) return Promise.resolve("");
  return new Promise((resolve) => {
    let text = "";
    const end = (): void => {
      clearTimeout(timer);
      resolve(displayText(maskSecrets(text).replaceAll(/\s+/g, " ").trim(), REASON.shown));
    };
    const timer = setTimeout(end, REASON.ms);
    response.setEncoding("utf8").on("end", end).on("error", end);
    response.on("data", (part: string) => {
      text += part;
      if (text.length > REASON.read) end();
    });
  });
}

/** The advice for HTTP 401. It shows no example of a token, which would be masked as a secret. */
export function tokenAdvice(url: string): string {
  const step = new URL(url).searchParams.has("token")
    ? "It refused the token in the address, or needs a login."
    : "It needs a token or a login. Give its ws:// address the query parameter “token”.";
  return `${step} Use the exporter's token (pfsd: PFSD_EXPORT_TOKEN), or the whole address that raftglass printed.`;
}

function adviceOn(status: number, url: string): string {
  if (status === 401) return tokenAdvice(url);
  if (status === 403) return "It rejects this Origin or this client: ask its operator.";
  return [502, 503, 504].includes(status)
    ? "The proxy can't reach the exporter. Is the exporter running?"
    : "Check the port and the path: another program may be listening there.";
}

const REFUSED = "Nothing listens at WHERE.";
const SLOW = "WHERE did not answer in time.";
const UNKNOWN = "Can't resolve WHERE: there is no such host name.";
const BROKEN = "WHERE reset the connection.";
const CHECK_ROUTE = "Is the host up, and does the firewall allow the connection?";
/**
 * The advice for a reset connection. Tunnels accept a connection first, and reset it if nothing
 * listens at their far end.
 */
const CHECK_FAR_END =
  "Is the exporter running? A tunnel such as ssh -L hangs up when nothing listens at its far end. If it runs, check whether its port uses TLS.";

const PROBLEMS: Readonly<Record<string, readonly [found: string, advice: string]>> = {
  ECONNREFUSED: [REFUSED, "Is the exporter running (pfsd: -enable-export), and on that port?"],
  ENOTFOUND: [UNKNOWN, "Check the spelling, or use its IP address."],
  EAI_AGAIN: [UNKNOWN, "Check the spelling, and that DNS works on this machine."],
  ETIMEDOUT: [SLOW, CHECK_ROUTE],
  EHOSTUNREACH: ["There is no route to WHERE.", CHECK_ROUTE],
  ENETUNREACH: ["There is no route to WHERE.", CHECK_ROUTE],
  ECONNRESET: [BROKEN, CHECK_FAR_END],
  HPE: ["WHERE does not speak HTTP.", "Check the port: another program is listening there."],
  EPROTO: ["WHERE does not speak TLS.", "Use ws:// instead of wss://."],
  ERR_SSL_WRONG_VERSION_NUMBER: ["WHERE does not speak TLS.", "Use ws:// instead of wss://."],
};

const CERTIFICATE = [
  "The certificate of WHERE is not trusted.",
  "Set NODE_EXTRA_CA_CERTS=ca.pem to trust its CA.",
] as const;

function isCertificate(code: string): boolean {
  return /CERT|SELF_SIGNED|UNABLE_TO_VERIFY|ALTNAME/.test(code);
}
