/** A WebSocket server for the Export API: checks each handshake and passes the viewer to a hub. */
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { type WebSocket, WebSocketServer } from "ws";
import { type Result, fail, ok } from "../../src/core/base/index.ts";
import { type AccessGuard, type AccessRefusal, checkAccess } from "../http/access-guard.ts";
import { reachableHost } from "../http/address.ts";
import {
  SERVER_LIMITS,
  type ServerLimits,
  createAddressRateLimiter,
  createLimitedServer,
  createRateLimiter,
} from "../http/limits.ts";
import { type ListenOptions, listen } from "../http/listen.ts";
import {
  CROSS_ORIGIN_READABLE,
  type PlainResponse,
  refuseHandshake,
  sendPlainResponse,
} from "../http/plain-response.ts";
import { POLICY_VIOLATION } from "./close-codes.ts";
import { LINES_HEADER, LINES_VERSION, type RawLineFeed } from "./raw-lines.ts";

export interface RunningExporter {
  /** The WebSocket URL at which this machine reaches the exporter. */
  readonly address: string;
  readonly port: number;
  /** Closes every connection with this code and reason, and waits for that. Safe to call twice. */
  readonly close: (code: number, reason: string) => Promise<void>;
}

export interface ExporterOptions {
  readonly listenOn: ListenOptions;
  readonly guard: AccessGuard;
  readonly hub: ViewerHub;
  /** A sub-protocol that viewers may choose. */
  readonly subProtocol?: string;
  /** Handles a plain HTTP request; false if there is nothing at that path. */
  readonly onRequest?: (request: IncomingMessage, response: ServerResponse) => boolean;
  /**
   * Serves the viewers that request a recording's original lines. Absent if no recording is played.
   */
  readonly rawLines?: Pick<RawLineFeed, "join">;
  /** Called first when the exporter is closed. */
  readonly onClose?: (code: number, reason: string) => void;
  /** Milliseconds between pings to each viewer. */
  readonly pingEveryMs?: number;
  readonly limits?: ServerLimits;
  /** Refuses programs that send no Origin, as Go's WebSocket package does. */
  readonly requiresOrigin?: boolean;
  /** Set this to false to ignore the viewers' pings. */
  readonly answersPings?: boolean;
}

/** Receives each admitted viewer, together with its HTTP request. */
interface ViewerHub {
  /** Returns a function that removes the viewer. */
  join(viewer: WebSocket, request: IncomingMessage): () => void;
}

const PING_EVERY_MS = 30_000;

export async function openExporter(
  options: ExporterOptions,
): Promise<Result<RunningExporter, string>> {
  const { listenOn, guard, hub, rawLines, onRequest, limits = SERVER_LIMITS } = options;
  const joinedBy = ({ headers }: IncomingMessage): ViewerHub =>
    headers[LINES_HEADER] === LINES_VERSION ? (rawLines ?? hub) : hub;
  const sockets = new WebSocketServer(socketOptions(limits, options));
  const refusalOf = createHandshakeCheck(guard, limits, options.requiresOrigin);
  const respond: RequestListener = (request, response) => {
    const access = checkAccess(request, guard);
    if (access.ok && onRequest?.(request, response) === true) return;
    for (const [name, value] of Object.entries(CROSS_ORIGIN_READABLE))
      response.setHeader(name, value);
    sendPlainResponse(response, access.ok ? UPGRADE_REQUIRED : access.error);
  };
  const server = createLimitedServer(limits, respond, (request, socket, head) => {
    const refusal = refusalOf(request, sockets.clients.size);
    if (refusal === undefined)
      sockets.handleUpgrade(request, socket, head, (to) => welcome(to, request));
    else refuseHandshake(socket, refusal);
  });
  const alive = new WeakSet<WebSocket>();
  sockets.on("headers", (headers, request) => {
    if (joinedBy(request) !== hub) headers.push(`${LINES_HEADER}: ${LINES_VERSION}`);
  });
  const welcome = (viewer: WebSocket, request: IncomingMessage): void => {
    // Every error is followed by "close", which is handled.
    viewer.on("error", () => {});
    viewer.on("pong", () => alive.add(viewer));
    alive.add(viewer);
    limitFramesOf(viewer, limits);
    viewer.on("close", joinedBy(request).join(viewer, request));
  };
  const pinging = setInterval(() => {
    for (const viewer of sockets.clients) {
      if (alive.delete(viewer)) viewer.ping();
      else viewer.terminate();
    }
  }, options.pingEveryMs ?? PING_EVERY_MS);
  pinging.unref();

  const opened = await listen(server, listenOn);
  if (!opened.ok) {
    clearInterval(pinging);
    return fail(opened.error);
  }
  return ok({
    address: `ws://${reachableHost(listenOn.host)}:${opened.value}`,
    port: opened.value,
    close: (code, reason) =>
      new Promise((resolve) => {
        options.onClose?.(code, reason);
        clearInterval(pinging);
        for (const viewer of sockets.clients) viewer.close(code, reason);
        sockets.close();
        // The callback waits until the viewers have disconnected, which takes at most
        // `closeTimeout`.
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  });
}

/** Returns a check that gives the reason to refuse a handshake, or undefined to accept it. */
function createHandshakeCheck(
  guard: AccessGuard,
  limits: ServerLimits,
  requiresOrigin = false,
): (request: IncomingMessage, viewers: number) => AccessRefusal | undefined {
  const { handshakesPerSecond: perSecond, handshakeBurst: burst } = limits;
  const isWithinRate = createAddressRateLimiter({ perSecond, burst }, () => performance.now());
  return (request, viewers) => {
    if (!isWithinRate(request.socket.remoteAddress ?? "")) return TOO_MANY_HANDSHAKES;
    const access = checkAccess(request, guard);
    if (!access.ok) return access.error;
    if (requiresOrigin && request.headers.origin === undefined) return NO_ORIGIN;
    return viewers < limits.viewers ? undefined : tooManyViewers(limits);
  };
}

function socketOptions(
  limits: ServerLimits,
  { subProtocol: protocol, answersPings = true }: ExporterOptions,
): ConstructorParameters<typeof WebSocketServer>[0] {
  const wanted = {
    noServer: true,
    perMessageDeflate: false,
    autoPong: answersPings,
    handleProtocols: (offered: Set<string>) =>
      protocol !== undefined && offered.has(protocol) ? protocol : false,
    maxPayload: limits.payloadBytes,
    maxFragments: limits.fragments,
    maxBufferedChunks: limits.frameChunks,
    // Milliseconds that a viewer has to answer the closing handshake.
    closeTimeout: 1_000,
  };
  return wanted;
}

/**
 * Disconnects a viewer that sends too many frames. Otherwise one that pings but never reads would
 * fill our memory with pongs.
 */
function limitFramesOf(viewer: WebSocket, limits: ServerLimits): void {
  const isWithinRate = createRateLimiter(
    { perSecond: limits.framesPerSecond, burst: limits.frameBurst },
    () => performance.now(),
  );
  const countFrame = (): void => {
    if (!isWithinRate()) viewer.close(POLICY_VIOLATION, "viewers must not send messages");
  };
  viewer.on("message", countFrame).on("ping", countFrame).on("pong", countFrame);
}

const UPGRADE_REQUIRED: PlainResponse = {
  status: 426,
  sentence: "This is an exporter: it speaks WebSocket, and Raftglass shows it.",
  headers: { Upgrade: "websocket", Connection: "Upgrade, close" },
};

const TOO_MANY_HANDSHAKES: AccessRefusal = {
  status: 429,
  sentence: "Too many handshakes from this address. Retry in a second.",
  headers: { "Retry-After": "1" },
};

const NO_ORIGIN: AccessRefusal = {
  status: 403,
  sentence: "This exporter requires an Origin header.",
};

function tooManyViewers({ viewers }: ServerLimits): AccessRefusal {
  return { status: 503, sentence: `The exporter has reached its limit of ${viewers} viewers.` };
}
