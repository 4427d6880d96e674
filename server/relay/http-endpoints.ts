/** The relay's HTTP endpoints: health, readiness, metrics, and the stream as server-sent events. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type StreamPosition, parsePosition } from "#viewer/core/relay/index.ts";
import type { RelayFeed } from "./feed.ts";
import type { RelayHub } from "./relay-hub.ts";
import { PACKET_FORMAT, PLAIN_FORMAT, SSE_FORMAT } from "./stream-format.ts";
import type { RelaySource } from "./upstream.ts";

const HEADERS = {
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
  "Cross-Origin-Resource-Policy": "same-origin",
  Vary: "Origin",
} as const;

/** Lets the requesting page read the response. The access check has already approved its origin. */
function allowOrigin({ headers: { origin } }: IncomingMessage, response: ServerResponse): void {
  if (origin !== undefined) response.setHeader("Access-Control-Allow-Origin", origin);
}

/** The handler returns false if there is nothing at that path. */
export function createEndpoints(state: RelayState, viewersLimit: number) {
  return (request: IncomingMessage, response: ServerResponse): boolean => {
    const path = (request.url ?? "").split("?", 1)[0] ?? "";
    if (path !== "/metrics" && path !== "/events") return false;

    allowOrigin(request, response);
    if (request.method !== "GET" && request.method !== "HEAD") {
      response.setHeader("Allow", "GET, HEAD");
      say(response, 405, "Only GET and HEAD are supported.");
    } else if (path === "/metrics") {
      say(response, 200, metricsText(state), "text/plain; version=0.0.4; charset=utf-8");
    } else if (state.hub.viewersOf(SSE_FORMAT) >= viewersLimit) {
      say(response, 503, `The relay has reached its limit of ${viewersLimit} event streams.`);
    } else {
      stream(state, request, response);
    }

    return true;
  };
}

/** The status of `/healthz` and `/readyz`; undefined for any other path. */
export function healthAt(path: string, { upstream, feed }: RelayState): number | undefined {
  if (path === "/healthz") return 200;
  if (path !== "/readyz") return undefined;
  return upstream.isSound() && feed.isDescribed ? 200 : 503;
}

function say(
  response: ServerResponse,
  status: number,
  text: string,
  type = "text/plain; charset=utf-8",
): void {
  response.writeHead(status, { ...HEADERS, "Content-Type": type });
  response.end(text.endsWith("\n") ? text : `${text}\n`);
}

/** Sends server-sent events until the reader or the exporter disconnects. */
function stream({ hub }: RelayState, request: IncomingMessage, response: ServerResponse): void {
  response.writeHead(200, {
    ...HEADERS,
    "Content-Type": "text/event-stream; charset=utf-8",
    // Stops nginx from holding events back until its buffer is full.
    "X-Accel-Buffering": "no",
  });

  if (request.method === "HEAD") {
    response.end();
    return;
  }

  response.on("error", () => {});
  // Turn off the server's idle timeout, because a stream may be quiet for long.
  request.socket.setTimeout(0).setKeepAlive(true, KEEP_ALIVE_MS);

  // Sends the headers at once, so that a proxy starts to pass the stream on.
  response.flushHeaders();
  const leave = hub.join(
    {
      get bufferedAmount() {
        return response.writableLength;
      },
      send: (bytes) => void response.write(bytes),
      close(_code, reason) {
        response.end(`: ${reason}\n\n`);
        // Force the connection closed, in case the reader has stopped reading.
        setTimeout(() => response.destroy(), CLOSE_MS).unref();
      },
      onDrain: (callback) => void response.on("drain", callback),
    },
    SSE_FORMAT,
    requestedPosition(request),
  );

  response.on("close", leave);
}

const CLOSE_MS = 1_000;
/** The delay of TCP keep-alive, which detects a reader whose machine has vanished. */
const KEEP_ALIVE_MS = 30_000;

/**
 * The position from which a viewer wants to resume: an EventSource's `Last-Event-ID`, or `?since=`.
 */
export function requestedPosition(request: IncomingMessage): StreamPosition | undefined {
  const { headers, url = "" } = request;
  const last = headers["last-event-id"];
  if (typeof last === "string") return parsePosition(last);
  const query = url.slice(url.indexOf("?") + 1);
  const since = url.includes("?") ? new URLSearchParams(query).get("since") : null;
  return since === null ? undefined : parsePosition(since);
}

// The relay's metrics in Prometheus' text format, version 0.0.4.

/** One line of a metric: its labels, such as `quantile="0.5"`, and its value. */
type MetricSample = readonly [labels: string, value: number];

const QUANTILES = [0.5, 0.99, 1];

function metricsText(state: RelayState): string {
  return `${[...viewerMetrics(state), ...upstreamMetrics(state)].join("\n")}\n`;
}

function viewerMetrics({ hub }: RelayState): readonly string[] {
  const { joined, dropped, slow, cut } = hub.counts;
  const lags = hub.lags();
  const seconds = quantiles(lags.map(({ milliseconds }) => milliseconds / 1_000));
  const bytes = quantiles(lags.map((lag) => lag.bytes));
  const viewers = [PLAIN_FORMAT, PACKET_FORMAT, SSE_FORMAT].map(
    (format) => [`protocol="${format.name}"`, hub.viewersOf(format)] as const,
  );
  const waiting =
    "Age of the oldest frame a viewer is waiting for: median, 99th percentile, maximum.";

  return [
    metric("gauge", "viewers", "Viewers connected.", viewers),
    counter("viewers_joined_total", "Viewers that have connected since the start.", joined),
    metric("gauge", "lag_seconds", waiting, seconds),
    metric("gauge", "lag_bytes", "Bytes not yet sent to a viewer.", bytes),
    counter("dropped_events_total", "Events that were skipped for slow viewers.", dropped),
    counter("viewers_slow_total", "How often a viewer fell too far behind.", slow),
    counter("viewers_cut_total", "Viewers disconnected because they stopped reading.", cut),
  ];
}

function upstreamMetrics({ hub, upstream, feed }: RelayState): readonly string[] {
  const { frames, bytes } = hub.counts;
  const reconnects = Math.max(0, upstream.connections - 1);
  const age = (upstream.lastFrameAge() ?? NaN) / 1_000;
  const refused = feed.refusedCount + upstream.refusedFrames;

  return [
    gauge("upstream_connected", "1 while the exporter is connected.", upstream.isOpen ? 1 : 0),
    counter(
      "upstream_reconnects_total",
      "Connections to the exporter after the first.",
      reconnects,
    ),
    gauge("upstream_age_seconds", "Time since the last frame; NaN before the first.", age),
    counter("upstream_frames_total", "Frames received from the exporter.", frames),
    counter("upstream_bytes_total", "Bytes received from the exporter.", bytes),
    counter("upstream_refused_total", "Messages and frames that were not understood.", refused),
  ];
}

function counter(name: string, help: string, value: number): string {
  return metric("counter", name, help, [["", value]]);
}

function gauge(name: string, help: string, value: number): string {
  return metric("gauge", name, help, [["", value]]);
}

function quantiles(values: readonly number[]): readonly MetricSample[] {
  const sorted = values.toSorted((a, b) => a - b);
  return QUANTILES.map((share) => {
    const index = Math.max(0, Math.ceil(sorted.length * share) - 1);
    return [`quantile="${share}"`, sorted[index] ?? 0] as const;
  });
}

function metric(
  type: "counter" | "gauge",
  name: string,
  help: string,
  samples: readonly MetricSample[],
): string {
  const full = `raftglass_relay_${name}`;
  const lines = samples.map(
    ([labels, value]) => `${full}${labels === "" ? "" : `{${labels}}`} ${value}`,
  );
  return [`# HELP ${full} ${help}`, `# TYPE ${full} ${type}`, ...lines].join("\n");
}

/** The parts of a running relay. */
interface RelayState {
  readonly feed: RelayFeed;
  readonly hub: RelayHub;
  readonly upstream: RelaySource;
}
