/** Connects to the exporters of a cluster and serves one stream to any number of viewers. */
import { randomBytes } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { WebSocket } from "ws";
import { type Result, splitAddresses } from "#viewer/core/base/index.ts";
import { RELAY_PROTOCOL } from "#viewer/core/relay/index.ts";
import { askedPast } from "../exporter/asked-past.ts";
import { GOING_AWAY } from "../exporter/close-codes.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../exporter/exporter-server.ts";
import type { ConnectExporter } from "../exporter/exporter-client.ts";
import { SERVER_LIMITS } from "../http/limits.ts";
import { systemClock } from "../shared/clock.ts";
import { RelayFeed } from "./feed.ts";
import { createEndpoints, healthAt, requestedPosition } from "./http-endpoints.ts";
import { RelayHub, type RelayViewer } from "./relay-hub.ts";
import type { RelayLog } from "./relay-log.ts";
import { PACKET_FORMAT, PLAIN_FORMAT } from "./stream-format.ts";
import { Upstreams, connectUpstream } from "./upstream.ts";

interface RelayOptions extends Pick<ExporterOptions, "listenOn" | "guard"> {
  /** The exporter's WebSocket URL, or a list of several. */
  readonly url: string;
  readonly log: RelayLog;
  readonly connect?: ConnectExporter;
  /** A name that differs from every other relay's: random, except in tests. */
  readonly name?: string;
}

/**
 * The most WebSocket viewers. It is below the limit on connections, so that further ones can be
 * told why they are refused.
 */
const VIEWERS_LIMIT = 900;
const EVENTS_LIMIT = 50;
const NAME_BYTES = 6;

export async function openRelay(options: RelayOptions): Promise<Result<RunningExporter, string>> {
  const { url, listenOn, guard, log } = options;
  const { connect = connectUpstream, name = randomBytes(NAME_BYTES).toString("hex") } = options;
  const feed = new RelayFeed({ name, exporter: () => upstream.link() });
  const hub = new RelayHub({ feed, clock: systemClock, log });

  const upstream: Upstreams = new Upstreams(splitAddresses(url), {
    connect,
    clock: systemClock,
    random: Math.random,
    log,
    onFrame: (bytes, known) => hub.addFrame(bytes, known),
    onPast: (past, now) => feed.past.addPast(past, now),
    onConnected: () => hub.onExporterConnected(),
    onLost: () => hub.onExporterLost(),
  });

  const join = (socket: WebSocket, request: IncomingMessage): (() => void) => {
    const viewer = viewerOf(socket, request);
    const past = askedPast(feed.past, request, systemClock.now());
    if (past !== undefined) viewer.send(Buffer.from(past));
    return socket.protocol === RELAY_PROTOCOL
      ? hub.join(viewer, PACKET_FORMAT, requestedPosition(request))
      : hub.join(viewer, PLAIN_FORMAT);
  };

  const onClose = (code: number, reason: string): void => {
    upstream.close();
    hub.close(code, reason);
  };

  const opened = await openExporter({
    listenOn,
    guard,
    subProtocol: RELAY_PROTOCOL,
    limits: { ...SERVER_LIMITS, viewers: VIEWERS_LIMIT },
    onRequest: createEndpoints({ feed, hub, upstream }, EVENTS_LIMIT),
    healthAt: (path) => healthAt(path, { feed, hub, upstream }),
    hub: { join },
    onClose,
  });
  if (!opened.ok) onClose(GOING_AWAY, "");

  return opened;
}

const AS_TEXT = { binary: false } as const;

function viewerOf(socket: WebSocket, { socket: stream }: IncomingMessage): RelayViewer {
  let isCorked = false;
  const flush = (): void => {
    isCorked = false;
    stream.uncork();
  };

  return {
    get bufferedAmount() {
      return socket.bufferedAmount;
    },
    send(bytes) {
      // Cork the socket, so that all frames of this tick share one system call, which is their main
      // cost.
      if (!isCorked) {
        isCorked = true;
        stream.cork();
        process.nextTick(flush);
      }
      socket.send(bytes, AS_TEXT);
    },
    close: (code, reason) => socket.close(code, reason),
    // `ws` writes to this socket directly, so "drain" means that nothing waits any more.
    onDrain: (callback) => void stream.on("drain", callback),
  };
}
