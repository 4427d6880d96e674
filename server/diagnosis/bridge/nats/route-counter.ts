/** Adds up the bytes of a server's routes while connections come and go. */
import type { ProcessClock } from "../../../shared/clock.ts";
import type { HttpClient } from "../client/http-client.ts";
import { type NatsRoute, readRoutez } from "./nats-responses.ts";

/** Bytes to and from one server since the counting began. They never fall. */
interface CarriedBytes {
  /** The other server's name. Empty in versions that don't report it. */
  readonly remoteName: string;
  readonly sentBytes: number;
  readonly receivedBytes: number;
}

export interface RouteTraffic {
  /** When the routes were read, as Unix time in milliseconds. */
  readonly at: number;
  /** The bytes exchanged with each other server, by its `server_id`. */
  readonly carried: ReadonlyMap<string, CarriedBytes>;
}

interface RouteCounter {
  /** Reads the routes if it is time. Ignores a failure, which says nothing about the server. */
  readonly poll: (client: HttpClient, base: string, isUrgent?: boolean) => Promise<void>;
  readonly read: () => RouteTraffic | undefined;
  /**
   * The connected servers' names, which may be empty, by `server_id`. Undefined unless the routes
   * are being read every second.
   */
  readonly connected: () => ReadonlyMap<string, string> | undefined;
}

/** `/routez` is read rarely: newer servers have several routes to each peer, so it is large. */
const EVERY_MS = 6_000;
/** The interval while a server is silent. Its routes close as soon as its process ends. */
const URGENT_EVERY_MS = 1_000;
const CONNECTED_VALID_MS = 2_500;
/** The most servers that are counted. No real cluster has this many. */
const SERVERS_LIMIT = 1_000;

export function createRouteCounter(clock: ProcessClock, wallClock: () => number): RouteCounter {
  let count: RouteTraffic | undefined;
  let before: ReadonlyMap<string, NatsRoute> | undefined;
  let askedAt: number | undefined;
  let connected: ReadonlyMap<string, string> = new Map();
  let connectedAt = -Infinity;

  return {
    async poll(client, base, isUrgent = false) {
      const now = clock.now();
      const everyMs = isUrgent ? URGENT_EVERY_MS : EVERY_MS;
      if (askedAt !== undefined && now - askedAt < everyMs) return;

      askedAt = now;
      const answer = await client.request({ path: `${base}/routez` });
      if (!answer.ok || answer.value.status !== 200) return;

      const routes = readRoutez(answer.value.text);
      count = { at: Math.round(wallClock()), carried: addTraffic(count, before, routes) };
      connected = new Map(routes.map((route) => [route.remoteServerId, route.remoteName]));
      connectedAt = isUrgent ? clock.now() : -Infinity;
      before = new Map(routes.map((route) => [route.key, route]));
    },
    read: () => count,
    connected: () => (clock.now() - connectedAt <= CONNECTED_VALID_MS ? connected : undefined),
  };
}

function addTraffic(
  count: RouteTraffic | undefined,
  before: ReadonlyMap<string, NatsRoute> | undefined,
  routes: readonly NatsRoute[],
): ReadonlyMap<string, CarriedBytes> {
  const carried = new Map(count?.carried);
  for (const route of routes) {
    const { key, remoteServerId, remoteName } = route;
    const sum = carried.get(remoteServerId) ?? { sentBytes: 0, receivedBytes: 0 };
    if (!carried.has(remoteServerId) && carried.size >= SERVERS_LIMIT) continue;

    // A connection that is new since the last read counts with all of its bytes.
    const was = before?.get(key) ?? (before === undefined ? route : NOTHING);
    carried.set(remoteServerId, {
      remoteName,
      sentBytes: sum.sentBytes + Math.max(0, route.sentBytes - was.sentBytes),
      receivedBytes: sum.receivedBytes + Math.max(0, route.receivedBytes - was.receivedBytes),
    });
  }

  return carried;
}

const NOTHING = { sentBytes: 0, receivedBytes: 0 };
