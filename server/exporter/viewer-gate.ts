/** Admits WebSocket viewers: checks each handshake, limits what they send, and drops dead ones. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { type AccessGuard, type AccessRefusal, checkAccess } from "../http/access-guard.ts";
import {
  SERVER_LIMITS,
  type ServerLimits,
  createAddressRateLimiter,
  createRateLimiter,
} from "../http/limits.ts";
import { POLICY_VIOLATION } from "./close-codes.ts";

export interface GateOptions {
  readonly guard: AccessGuard;
  /** A sub-protocol that viewers may choose. */
  readonly subProtocol?: string;
  /** Milliseconds between pings to each viewer. */
  readonly pingEveryMs?: number;
  readonly limits?: ServerLimits;
  /** Refuses programs that send no Origin, as Go's WebSocket package does. */
  readonly requiresOrigin?: boolean;
  /** Set this to false to ignore the viewers' pings. */
  readonly answersPings?: boolean;
}

export interface ViewerGate {
  readonly sockets: WebSocketServer;
  /** The reason to refuse a handshake while there are that many viewers, if there is one. */
  refusalOf(request: IncomingMessage, viewers: number): AccessRefusal | undefined;
  /** Completes a handshake. Calls `welcome` at once, or never if the handshake is invalid. */
  admit(
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    welcome: (viewer: WebSocket) => void,
  ): void;
  close(code: number, reason: string): void;
}

const PING_EVERY_MS = 30_000;

export function createViewerGate(options: GateOptions): ViewerGate {
  const { guard, limits = SERVER_LIMITS } = options;
  const sockets = new WebSocketServer(socketOptions(limits, options));
  const alive = new WeakSet<WebSocket>();

  const pinging = setInterval(() => {
    for (const viewer of sockets.clients) {
      if (alive.delete(viewer)) {
        viewer.ping();
      } else {
        viewer.terminate();
      }
    }
  }, options.pingEveryMs ?? PING_EVERY_MS);

  pinging.unref();
  return {
    sockets,
    refusalOf: createHandshakeCheck(guard, limits, options.requiresOrigin),
    admit(request, socket, head, welcome) {
      sockets.handleUpgrade(request, socket, head, (viewer) => {
        // Every error is followed by "close", which is handled.
        viewer.on("error", () => {});
        viewer.on("pong", () => alive.add(viewer));
        alive.add(viewer);
        limitFramesOf(viewer, limits);
        welcome(viewer);
      });
    },
    close(code, reason) {
      clearInterval(pinging);
      for (const viewer of sockets.clients) viewer.close(code, reason);
      sockets.close();
    },
  };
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
  { subProtocol: protocol, answersPings = true }: GateOptions,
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
