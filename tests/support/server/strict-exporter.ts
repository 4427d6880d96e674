/** An exporter without extensions that refuses some viewers, in one of the ways that servers do. */
import { once } from "node:events";
import { type IncomingMessage, STATUS_CODES, createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { WebSocketServer } from "ws";

export const REFUSALS = ["403", "hang up", "1008", "silence", "no answer"] as const;

export interface StrictOptions {
  readonly admits: (request: IncomingMessage) => boolean;
  readonly refusal?: (typeof REFUSALS)[number] | "401";
  readonly port?: number;
  readonly leader?: string;
}

/** The default of gorilla/websocket. */
export function hasOwnOrigin({ headers: { origin, host } }: IncomingMessage): boolean {
  return origin === undefined || origin === `http://${host}`;
}

export const hasNoQuery = ({ url }: IncomingMessage): boolean => url === "/";

export async function startStrictExporter(options: StrictOptions) {
  const { admits, refusal = "403", leader = "a" } = options;
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    commonName: `node-${uuid}`,
    state: uuid === leader ? "leader" : "follower",
  }));

  const requests: IncomingMessage[] = [];
  const sockets = new Set<Socket>();
  const viewers = new WebSocketServer({ noServer: true });
  const server = createServer((_request, response) => response.writeHead(426).end());
  server.on("connection", (socket) => sockets.add(socket.on("error", () => {})));

  server.on("upgrade", (request, socket, head) => {
    requests.push(request);
    const answer = admits(request) ? "state" : refusal;
    if (answer === "403" || answer === "401") {
      socket.end(`HTTP/1.1 ${answer} ${STATUS_CODES[answer]}\r\n\r\n`);
    } else if (answer === "hang up") {
      socket.destroy();
    } else if (answer !== "no answer") {
      viewers.handleUpgrade(request, socket, head, (viewer) => {
        viewer.on("error", () => {});
        if (answer === "1008") viewer.close(1008, "token expired");
        if (answer === "state") viewer.send(JSON.stringify({ type: "state", data: { nodes } }));
      });
    }
  });

  await once(server.listen(options.port ?? 0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;

  /** With a `reason`, it first closes each connection with code 1000. */
  const stop = (reason?: string): void => {
    server.close();
    if (reason !== undefined) for (const viewer of viewers.clients) viewer.close(1000, reason);
    for (const socket of sockets) socket.destroySoon();
  };

  return { port, address: `127.0.0.1:${port}`, requests, viewers: viewers.clients, stop };
}
