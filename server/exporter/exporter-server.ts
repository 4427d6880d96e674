/** A WebSocket server for the Export API: checks each handshake and passes the viewer to a hub. */
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { WebSocket } from "ws";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { checkAccess } from "../http/access-guard.ts";
import { reachableHost } from "../http/address.ts";
import { SERVER_LIMITS, createLimitedServer } from "../http/limits.ts";
import { type ListenOptions, listen } from "../http/listen.ts";
import {
  CROSS_ORIGIN_READABLE,
  type PlainResponse,
  refuseHandshake,
  sendPlainResponse,
} from "../http/plain-response.ts";
import { GOING_AWAY } from "./close-codes.ts";
import { LINES_HEADER, LINES_VERSION, type RawLineFeed } from "./raw-lines.ts";
import { type GateOptions, createViewerGate } from "./viewer-gate.ts";

export interface RunningExporter {
  /** The WebSocket URL at which this machine reaches the exporter. */
  readonly address: string;
  readonly port: number;
  /** Closes every connection with this code and reason, and waits for that. Safe to call twice. */
  readonly close: (code: number, reason: string) => Promise<void>;
}

export interface ExporterOptions extends GateOptions {
  readonly listenOn: ListenOptions;
  readonly hub: ViewerHub;
  /** Handles a plain HTTP request; false if there is nothing at that path. */
  readonly onRequest?: (request: IncomingMessage, response: ServerResponse) => boolean;
  /** The status for a health check at that path, which anybody may know; else undefined. */
  readonly healthAt?: (path: string) => number | undefined;
  /**
   * Serves the viewers that request a recording's original lines. Absent if no recording is played.
   */
  readonly rawLines?: Pick<RawLineFeed, "join">;
  /** Called first when the exporter is closed. */
  readonly onClose?: (code: number, reason: string) => void;
}

/** Receives each admitted viewer, together with its HTTP request. */
interface ViewerHub {
  /** Returns a function that removes the viewer. */
  join(viewer: WebSocket, request: IncomingMessage): () => void;
}

export async function openExporter(
  options: ExporterOptions,
): Promise<Result<RunningExporter, string>> {
  const { listenOn, guard, hub, rawLines, onRequest, limits = SERVER_LIMITS } = options;
  const joinedBy = ({ headers }: IncomingMessage): ViewerHub =>
    headers[LINES_HEADER] === LINES_VERSION ? (rawLines ?? hub) : hub;
  const gate = createViewerGate(options);

  const respond: RequestListener = (request, response) => {
    const health = options.healthAt?.(request.url?.split("?", 1)[0] ?? "");
    if (health !== undefined) {
      response.writeHead(health, { "Cache-Control": "no-store" }).end();
      return;
    }

    const access = checkAccess(request, guard);
    if (access.ok && onRequest?.(request, response) === true) return;
    for (const [name, value] of Object.entries(CROSS_ORIGIN_READABLE)) {
      response.setHeader(name, value);
    }
    sendPlainResponse(response, access.ok ? UPGRADE_REQUIRED : access.error);
  };

  const server = createLimitedServer(limits, respond, (request, socket, head) => {
    const refusal = gate.refusalOf(request, gate.sockets.clients.size);
    if (refusal === undefined) {
      gate.admit(request, socket, head, (viewer) =>
        viewer.on("close", joinedBy(request).join(viewer, request)),
      );
    } else {
      refuseHandshake(socket, refusal);
    }
  });

  gate.sockets.on("headers", (headers, request) => {
    if (joinedBy(request) !== hub) headers.push(`${LINES_HEADER}: ${LINES_VERSION}`);
  });

  const opened = await listen(server, listenOn);
  if (!opened.ok) {
    gate.close(GOING_AWAY, "");
    return fail(opened.error);
  }

  return ok({
    address: `ws://${reachableHost(listenOn.host)}:${opened.value}`,
    port: opened.value,
    close: (code, reason) =>
      new Promise((resolve) => {
        options.onClose?.(code, reason);
        gate.close(code, reason);
        // The callback waits until the viewers have disconnected, which takes at most
        // `closeTimeout`.
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  });
}

const UPGRADE_REQUIRED: PlainResponse = {
  status: 426,
  sentence: "This is an exporter: it speaks WebSocket, and Raftglass shows it.",
  headers: { Upgrade: "websocket", Connection: "Upgrade, close" },
};
