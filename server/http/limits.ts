/** The server's limits, and an HTTP server that enforces them. */
import { type IncomingMessage, type RequestListener, type Server, createServer } from "node:http";
import { type Socket, isIPv6 } from "node:net";
import type { Duplex } from "node:stream";

export interface ServerLimits {
  /** Open connections: enough for every viewer and a browser's parallel requests. */
  readonly connections: number;
  /** Connections without a complete request. Beyond the limit the oldest is closed. */
  readonly halfOpen: number;
  /** Size of the request line and headers, in bytes. */
  readonly headerBytes: number;
  readonly headers: number;
  /** Time to receive a request, in milliseconds. */
  readonly requestMs: number;
  /** How long an idle connection stays open for another request, in milliseconds. */
  readonly keepAliveMs: number;
  /** How long a response may wait to be read, in milliseconds. */
  readonly stalledMs: number;
  /** WebSocket handshakes per second from one address, on average. */
  readonly handshakesPerSecond: number;
  /**
   * The largest burst of handshakes from one address, as when a class reconnects through one proxy.
   */
  readonly handshakeBurst: number;
  readonly viewers: number;
  /** Size of a viewer's message, in bytes. Viewers have no reason to send any. */
  readonly payloadBytes: number;
  readonly fragments: number;
  /** The most chunks in which one frame may arrive. */
  readonly frameChunks: number;
  /**
   * Frames per second from one viewer, on average. A normal viewer sends only two pongs a minute.
   */
  readonly framesPerSecond: number;
  readonly frameBurst: number;
}

export const SERVER_LIMITS: ServerLimits = {
  connections: 1_000,
  // The kernel may hand over this many connections at once, before we can read any request.
  halfOpen: 512,
  headerBytes: 16_384,
  headers: 100,
  requestMs: 5_000,
  keepAliveMs: 5_000,
  stalledMs: 30_000,
  handshakesPerSecond: 100,
  handshakeBurst: 400,
  viewers: 200,
  payloadBytes: 1_024,
  fragments: 16,
  frameChunks: 256,
  framesPerSecond: 10,
  frameBurst: 50,
};

/** How often Node checks for timeouts within `requestMs`. */
const CHECKS_PER_TIMEOUT = 5;

/** Handles a handshake, and closes the socket itself. */
export type UpgradeHandler = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;

/** An HTTP server with these limits. Without `upgrade`, WebSocket handshakes go to `answer`. */
export function createLimitedServer(
  limits: ServerLimits,
  answer: RequestListener,
  upgrade?: UpgradeHandler,
): Server {
  const server = createServer(
    {
      maxHeaderSize: limits.headerBytes,
      headersTimeout: limits.requestMs,
      requestTimeout: limits.requestMs,
      keepAliveTimeout: limits.keepAliveMs,
      connectionsCheckingInterval: limits.requestMs / CHECKS_PER_TIMEOUT,
    },
    answer,
  );

  server.maxConnections = limits.connections;
  server.maxHeadersCount = limits.headers;

  // Without a listener for "timeout" Node destroys a stalled socket.
  server.setTimeout(limits.stalledMs);
  const onCompleteRequest = limitHalfOpen(server, limits.halfOpen);
  server.prependListener("request", ({ socket }) => onCompleteRequest(socket));

  if (upgrade !== undefined) {
    server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      onCompleteRequest(request.socket);
      upgrade(request, socket, head);
    });
  }

  return server;
}

/**
 * Closes the oldest connection when more than `most` have yet to send a request. Returns a function
 * to call when a connection has sent one.
 */
function limitHalfOpen(server: Server, most: number): (socket: Socket) => void {
  const waiting = new Set<Socket>();
  server.on("connection", (socket: Socket) => {
    waiting.add(socket);
    socket.once("close", () => waiting.delete(socket));
    if (waiting.size <= most) return;
    const [oldest] = waiting;
    if (oldest === undefined) return;
    waiting.delete(oldest);
    oldest.destroy();
  });

  return (socket) => void waiting.delete(socket);
}

// Limits how often somebody may do something: a burst, and an average per second.

interface RateLimit {
  readonly perSecond: number;
  readonly burst: number;
}

/**
 * A token bucket. The returned function takes a token, or is false if none is left. `now` gives the
 * time in milliseconds.
 */
export function createRateLimiter(
  { perSecond, burst }: RateLimit,
  now: () => number,
): () => boolean {
  let left = burst;
  let at = now();

  return () => {
    const since = at;
    at = now();
    left = Math.min(burst, left + ((at - since) / 1_000) * perSecond);
    if (left < 1) return false;
    left -= 1;
    return true;
  };
}

/** How many addresses have a rate limiter. Beyond that, the least recently seen is dropped. */
const REMEMBERED = 4_096;

/** A separate limit for each address. */
export function createAddressRateLimiter(
  rate: RateLimit,
  now: () => number,
): (address: string) => boolean {
  const rates = new Map<string, () => boolean>();
  return (address) => {
    const from = networkOf(address);
    const within = rates.get(from) ?? createRateLimiter(rate, now);
    rates.delete(from);
    rates.set(from, within);
    const [oldest] = rates.keys();
    if (rates.size > REMEMBERED && oldest !== undefined) rates.delete(oldest);
    return within();
  };
}

/**
 * The key for rate limits: an IPv4 address, or an IPv6 /64 network, all of which one machine may
 * use.
 */
function networkOf(address: string): string {
  const mapped = /^::ffff:([0-9.]+)$/i.exec(address);
  if (mapped?.[1] !== undefined) return mapped[1];
  if (!isIPv6(address)) return address;
  const [head = "", tail] = address.split("::");
  const first = head.split(":");
  // `::` stands for zeros, which fill the missing part of the first half.
  const filled = tail === undefined ? first : [...first, "0", "0", "0", "0"];
  return filled.slice(0, 4).join(":");
}
