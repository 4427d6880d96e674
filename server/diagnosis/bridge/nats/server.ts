/** Watches the server behind one URL: its status, and why it is silent. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import { type RequestFailure, statusFailure } from "../client/failure.ts";
import { type HttpClient, type TlsKeys, createHttpClient } from "../client/http-client.ts";
import { createByteBudget, createSingleRequest } from "../client/pacing.ts";
import type { Contact } from "../cluster-facts.ts";
import { increaseOf } from "../derived-event.ts";
import { LIST_LIMIT, peerOf, readJsz } from "./nats-responses.ts";
import {
  type NatsServerStatus,
  type StatusReader,
  type WatchedGroup,
  createStatusReader,
} from "./server-status.ts";
import type { StreamList } from "./stream-leaders.ts";
import { type RouteTraffic, createRouteCounter } from "./route-counter.ts";

interface NatsServerOptions {
  /** Scheme, host, port, and the path before `/jsz`. */
  readonly url: string;
  /** A function, because the stream's account is known only after the first answers. */
  readonly watched: () => WatchedGroup;
  readonly tls: TlsKeys;
  readonly clock: ProcessClock;
  readonly wallClock: () => number;
}

export interface NatsServer {
  readonly url: string;
  /**
   * Requests whatever is due. Returns undefined if a request is pending or no byte budget is left.
   * With `needsRoutes`, it reads the server's routes every second, to see who is gone.
   */
  readonly poll: (needsRoutes: boolean) => Promise<void> | undefined;
  /** The last known status, also while the server is silent. Undefined before its first answer. */
  readonly status: () => NatsServerStatus | undefined;
  readonly overview: StatusReader["overview"];
  /**
   * Lists all streams on a second connection, so that a long list doesn't make the server look
   * silent.
   */
  readonly listStreams: () => Promise<Result<StreamList & { bytes: number }, RequestFailure>>;
  /** The server's id if it is running with JetStream switched off; otherwise undefined. */
  readonly disabledId: () => string | undefined;
  /** How old the status is, in milliseconds. */
  readonly statusAge: () => number;
  /** How long we have seen the server name the same leader, or none, in milliseconds. */
  readonly leaderForMs: () => number;
  /** Whether we have seen the server's leader change. */
  readonly hasSeenChange: () => boolean;
  /** How long the server has left our requests unanswered, in milliseconds. */
  readonly silentForMs: () => number;
  /** The last contact with each other member, by id. */
  readonly contact: () => ReadonlyMap<string, Contact>;
  readonly routes: () => RouteTraffic | undefined;
  readonly connected: ReturnType<typeof createRouteCounter>["connected"];
  /** The bytes that polling has sent and received so far. */
  readonly bytes: () => number;
  /** Why the server does not answer; undefined while it does. */
  readonly failure: () => RequestFailure | undefined;
  readonly close: () => void;
}

/**
 * The traffic budget for one server. Beyond it, short requests only check that it is still there.
 */
export const BYTES_PER_SECOND = 53_000;

export function createNatsServer(options: NatsServerOptions): NatsServer {
  const { url, watched, tls, clock, wallClock } = options;
  const { pathname } = new URL(url);
  const base = pathname === "/" ? "" : pathname;
  const client = createHttpClient(url, tls);
  const listClient = createHttpClient(url, tls);
  const request = createSingleRequest(clock);
  const budget = createByteBudget(BYTES_PER_SECOND);
  const reader = createStatusReader(client, base, watched, wallClock);
  const routes = createRouteCounter(clock, wallClock);
  let status: NatsServerStatus | undefined;
  let contact: ReadonlyMap<string, Contact> = new Map();
  let readAt = 0;
  let leaderSince = 0;
  let hasSeenChange = false;
  let unansweredSince: number | undefined;

  const takeOver = (now: NatsServerStatus): void => {
    if (now === status) return;
    readAt = clock.now();

    if (status === undefined) {
      leaderSince = readAt;
    } else if (now.leader !== status.leader) {
      leaderSince = readAt;
      hasSeenChange = true;
    }

    status = now;
    contact = updateContacts(contact, status);
  };

  const readStatus = async (
    isLong: boolean,
    needsRoutes: boolean,
  ): Promise<Result<void, RequestFailure>> => {
    unansweredSince ??= clock.now();
    const answer = await (isLong ? reader.readStatus() : reader.checkAlive());
    if (!answer.ok) return answer;
    unansweredSince = undefined;
    takeOver(answer.value);
    if (needsRoutes || answer.value.own.role === "leader") {
      await routes.poll(client, base, needsRoutes);
    }
    return ok(undefined);
  };

  return {
    url,
    poll(needsRoutes) {
      const isLong = budget.isLeft(clock.now(), client.bytes());
      if (!isLong && !reader.isKnown()) return undefined;
      return request.tryStart(() => readStatus(isLong, needsRoutes));
    },
    status: () => status,
    overview: reader.overview,
    listStreams: () => listStreams(listClient, url, base, peerOf(reader.name())),
    disabledId() {
      const isOff = request.failure()?.kind === "no-jetstream" && reader.overview()?.isDisabled;
      return isOff === true ? peerOf(reader.name()) : undefined;
    },
    statusAge: () => clock.now() - readAt,
    leaderForMs: () => clock.now() - leaderSince,
    hasSeenChange: () => hasSeenChange,
    silentForMs: () => clock.now() - (unansweredSince ?? clock.now()),
    contact: () => contact,
    routes: routes.read,
    connected: routes.connected,
    bytes: client.bytes,
    failure: () => request.failure(),
    close() {
      client.close();
      listClient.close();
    },
  };
}

async function listStreams(
  client: HttpClient,
  url: string,
  base: string,
  id: string,
): ReturnType<NatsServer["listStreams"]> {
  const path = `${base}/jsz?accounts=1&streams=1&limit=${LIST_LIMIT}`;
  const answer = await client.request({ path });
  if (!answer.ok) return answer;
  const { status, text } = answer.value;
  const jsz = status === 200 ? readJsz(text) : fail(statusFailure(status, text));
  return jsz.ok ? ok({ id, url, streams: jsz.value.streams, bytes: text.length }) : jsz;
}

/**
 * A contact counts as new only if it is this much later than the last one, because the reported
 * times jitter by some milliseconds. Writes prove that the others replied, so a smaller difference
 * is enough then.
 */
const NOTICED_MS = 250;
const NOTICED_WITH_WRITES_MS = 20;

function updateContacts(
  before: ReadonlyMap<string, Contact>,
  { others, writes }: NatsServerStatus,
): ReadonlyMap<string, Contact> {
  const now = new Map<string, Contact>();
  for (const { id, contact: reported } of others) {
    const at = reported?.at;
    const last = before.get(id);
    const least = increaseOf(last?.writes, writes) > 0 ? NOTICED_WITH_WRITES_MS : NOTICED_MS;
    const isNew = at !== undefined && (last === undefined || at - last.at >= least);
    const contact = isNew ? { at, ...(writes !== undefined && { writes }) } : last;
    if (contact !== undefined) now.set(id, contact);
  }

  return now;
}
