// Adds up the bytes of a server's routes while connections come and go.
import type { ProcessClock } from "../../../shared/clock.ts";
import type { HttpClient } from "../client/http-client.ts";
import { type NatsRoute, readRoutez } from "./nats-responses.ts";

/** Bytes to and from one server since the counting began. They never fall. */
interface CarriedBytes {
  /** Empty in versions that leave it out. */
  readonly remoteName: string;
  readonly sentBytes: number;
  readonly receivedBytes: number;
}

export interface RouteTraffic {
  /** When they were read, Unix time in milliseconds. */
  readonly at: number;
  /** By the `server_id` of the other end. */
  readonly carried: ReadonlyMap<string, CarriedBytes>;
}

interface RouteCounter {
  /** Reads the routes if it is time. Ignores a failure, which says nothing about the server. */
  readonly poll: (client: HttpClient, base: string, isUrgent?: boolean) => Promise<void>;
  readonly read: () => RouteTraffic | undefined;
  /**
   * Servers with a connection now: `server_id`, and the name or an empty text. Undefined unless
   * they are read every second.
   */
  readonly connected: () => ReadonlyMap<string, string> | undefined;
}

/** Newer servers have several connections to each other, which makes this response expensive. */
const EVERY_MS = 6_000;
/** While a server is silent: its connections end as soon as its process does. */
const URGENT_EVERY_MS = 1_000;
const CONNECTED_VALID_MS = 2_500;
/** More servers than a cluster has. */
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
    // All bytes of a connection that is new since the last read came since then.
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
