/** The relay's HTTP endpoints: health, readiness, metrics, and the stream as server-sent events. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type StreamPosition, parsePosition } from "../../src/core/stream/relay/index.ts";
import { metricsText, type RelayState } from "./relay-metrics.ts";
import { SSE_FORMAT } from "./stream-format.ts";

const HEADERS = {
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
  "Cross-Origin-Resource-Policy": "same-origin",
  Vary: "Origin",
} as const;

/** The access check has admitted the request, so a page of its origin may read the answer. */
function allowOrigin({ headers: { origin } }: IncomingMessage, response: ServerResponse): void {
  if (origin !== undefined) response.setHeader("Access-Control-Allow-Origin", origin);
}

/** The handler returns false if there is nothing at that path. */
export function createEndpoints(state: RelayState, viewersLimit: number) {
  return (request: IncomingMessage, response: ServerResponse): boolean => {
    const path = (request.url ?? "").split("?", 1)[0] ?? "";
    const isKnown = ["/healthz", "/readyz", "/metrics", "/events"].includes(path);
    if (!isKnown) return false;
    allowOrigin(request, response);
    if (request.method !== "GET" && request.method !== "HEAD") {
      response.setHeader("Allow", "GET, HEAD");
      say(response, 405, "Only GET and HEAD are supported.");
    } else if (path === "/healthz") say(response, 200, "The relay is running.");
    else if (path === "/readyz") sayReady(state, response);
    else if (path === "/metrics") {
      say(response, 200, metricsText(state), "text/plain; version=0.0.4; charset=utf-8");
    } else if (state.hub.viewersOf(SSE_FORMAT) >= viewersLimit) {
      say(response, 503, `The relay has reached its limit of ${viewersLimit} event streams.`);
    } else stream(state, request, response);
    return true;
  };
}

function sayReady({ upstream, feed }: RelayState, response: ServerResponse): void {
  const problem = upstream.problem();
  if (problem !== undefined) say(response, 503, problem);
  else if (!feed.isDescribed)
    say(response, 503, "The exporter has sent nothing about its cluster yet.");
  else say(response, 200, "The exporter is connected, and its cluster is known.");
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

/** Lasts until the reader or the exporter disconnects. */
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
  // The server's timeout for stalled readers does not apply to a quiet stream.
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
        // A reader that reads nothing never ends the connection itself.
        setTimeout(() => response.destroy(), CLOSE_MS).unref();
      },
      onDrain: (call) => void response.on("drain", call),
    },
    SSE_FORMAT,
    requestedPosition(request),
  );
  response.on("close", leave);
}

const CLOSE_MS = 1_000;
/** Detects a reader whose machine vanished. */
const KEEP_ALIVE_MS = 30_000;

/** An EventSource sends its last position as a header. Other clients may use `?since=`. */
export function requestedPosition(request: IncomingMessage): StreamPosition | undefined {
  const { headers, url = "" } = request;
  const last = headers["last-event-id"];
  if (typeof last === "string") return parsePosition(last);
  const query = url.slice(url.indexOf("?") + 1);
  const since = url.includes("?") ? new URLSearchParams(query).get("since") : null;
  return since === null ? undefined : parsePosition(since);
}
