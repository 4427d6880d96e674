/** A table of odd servers, which the page and the commands must both cope with. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { WebSocketServer } from "ws";

/** How a server treats a handshake. By default it accepts at once, and sends its stream. */
interface Reply {
  readonly handshakeMs?: number;
  readonly refusal?: "403" | "hang up";
  /** A first frame that is no message. */
  readonly says?: string;
  readonly closeCode?: number;
  /** The time from the handshake to the first `state`. */
  readonly stateMs?: number;
}

export interface OddServer {
  readonly name: string;
  readonly withQuery: Reply;
  readonly withoutQuery?: Reply;
  readonly answersNoHttp?: true;
  /** After the first `state`, only the viewer that connected last gets frames. */
  readonly servesNewest?: true;
  /** Which URL gives the page its stream, and after how many seconds. */
  readonly page: string;
  /** The same for the commands. */
  readonly commands: string;
}

const NEVER = 3_600_000;
const always = (reply: Reply) => ({ withQuery: reply, withoutQuery: reply });

export const ODD_SERVERS: readonly OddServer[] = [
  { name: "is ordinary", withQuery: {}, page: "query 0", commands: "query 0" },
  {
    name: "refuses the query with 403",
    withQuery: { refusal: "403" },
    page: "plain 0",
    commands: "plain 0",
  },
  {
    name: "hangs up on the query, and answers no HTTP",
    withQuery: { refusal: "hang up" },
    answersNoHttp: true,
    page: "plain 0.5",
    commands: "plain 0",
  },
  {
    name: "closes the query with 1008",
    withQuery: { closeCode: 1008 },
    page: "plain 0",
    commands: "plain 0",
  },
  {
    name: "closes the query with 1000 and a reason",
    withQuery: { closeCode: 1000 },
    page: "plain 0",
    commands: "plain 0",
  },
  {
    name: "explains its refusal of the query, and closes",
    withQuery: { says: '{"error":"unknown path"}', closeCode: 1008 },
    page: "plain 0",
    commands: "plain 0",
  },
  {
    name: "explains its refusal of the query, and stays open",
    withQuery: { says: '{"error":"unknown path"}', stateMs: NEVER },
    page: "plain 5",
    commands: "plain 5",
  },
  {
    name: "accepts the query, and says nothing",
    withQuery: { stateMs: NEVER },
    page: "plain 5",
    commands: "plain 1.5",
  },
  {
    name: "never answers a handshake with the query",
    withQuery: { handshakeMs: NEVER },
    page: "plain 5",
    commands: "plain 1.5",
  },
  {
    name: "answers neither the query nor HTTP",
    withQuery: { handshakeMs: NEVER },
    answersNoHttp: true,
    page: "never",
    commands: "plain 1.5",
  },
  {
    name: "takes 3 s for a handshake",
    ...always({ handshakeMs: 3_000 }),
    page: "query 3",
    commands: "query 3",
  },
  {
    name: "takes 5.5 s for a handshake",
    ...always({ handshakeMs: 5_500 }),
    page: "plain 10.5",
    commands: "query 5.5",
  },
  {
    name: "takes 9 s for a handshake",
    ...always({ handshakeMs: 9_000 }),
    page: "plain 14",
    commands: "query 9",
  },
  {
    name: "takes 5.5 s for a handshake, and answers no HTTP",
    ...always({ handshakeMs: 5_500 }),
    answersNoHttp: true,
    page: "query 5.5",
    commands: "query 5.5",
  },
  {
    name: "takes 3 s for its past",
    withQuery: { stateMs: 3_000 },
    page: "query 3",
    commands: "plain 1.5",
  },
  {
    name: "says hello, and takes 3 s for its past",
    withQuery: { says: "hello", stateMs: 3_000 },
    withoutQuery: { says: "hello" },
    page: "query 3",
    commands: "query 3",
  },
  {
    name: "takes 7 s for its state",
    ...always({ stateMs: 7_000 }),
    page: "plain 12",
    commands: "query 7",
  },
  {
    name: "serves only its newest viewer",
    withQuery: {},
    servesNewest: true,
    page: "query 0",
    commands: "query 0",
  },
  // The commands' second socket silences this one.
  {
    name: "serves only its newest viewer, after 3 s",
    ...always({ stateMs: 3_000 }),
    servesNewest: true,
    page: "query 3",
    commands: "never",
  },
  {
    name: "serves only its newest viewer, after 7 s",
    ...always({ stateMs: 7_000 }),
    servesNewest: true,
    page: "plain 12",
    commands: "never",
  },
];

/** The server's end of one socket, real or simulated. */
export interface Viewer {
  accept(): void;
  refuse(how: "403" | "hang up"): void;
  send(text: string): void;
  close(code: number, reason: string): void;
  /** Calls back later, unless the socket has closed by then. */
  after(milliseconds: number, call: () => void): void;
}

/** The time from the first `state` to the second, whose leader is named after the viewer's URL. */
export const SECOND_STATE_MS = 1_000;

function stateLedBy(commonName: string): string {
  const nodes = [
    { uuid: "a", commonName, state: "leader" },
    ...["b", "c"].map((uuid) => ({ uuid, state: "follower" })),
  ];
  return JSON.stringify({ type: "state", data: { nodes } });
}

/** Returns the function that plays the server for each new socket. */
export function playServer(server: OddServer): (url: string, viewer: Viewer) => void {
  let newest: Viewer | undefined;
  const stream = (viewer: Viewer, way: string): void => {
    viewer.after(SECOND_STATE_MS, () => {
      if (viewer === newest || !server.servesNewest) viewer.send(stateLedBy(`way-${way}`));
    });
    viewer.send(stateLedBy("first"));
  };

  return (url, viewer) => {
    const hasQuery = url.includes("?");
    const reply = (hasQuery ? server.withQuery : server.withoutQuery) ?? {};

    viewer.after(reply.handshakeMs ?? 0, () => {
      if (reply.refusal !== undefined) return viewer.refuse(reply.refusal);
      newest = viewer;
      viewer.accept();
      if (reply.says !== undefined) viewer.send(reply.says);
      if (reply.closeCode !== undefined) {
        viewer.close(reply.closeCode, "go away");
      } else {
        viewer.after(reply.stateMs ?? 0, () => stream(viewer, hasQuery ? "query" : "plain"));
      }
    });
  };
}

/** Starts the server on real sockets. */
export async function startOddServer(odd: OddServer) {
  const play = playServer(odd);
  const sockets = new Set<Socket>();
  const viewers = new WebSocketServer({ noServer: true });

  const server = createServer((request, response) => {
    if (odd.answersNoHttp) {
      request.destroy();
    } else {
      response.writeHead(426).end();
    }
  });

  server.on("connection", (socket) => sockets.add(socket.on("error", () => {})));
  server.on("upgrade", (request, socket, head) => {
    // Notice a viewer that gives up during the handshake.
    socket.on("end", () => socket.destroy()).resume();
    const viewer: Viewer = {
      accept() {
        viewers.handleUpgrade(request, socket, head, (accepted) => {
          accepted.on("error", () => {});
          viewer.send = (text) => accepted.send(text);
          viewer.close = (code, reason) => accepted.close(code, reason);
        });
      },
      refuse(how) {
        if (how === "403") {
          socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
        } else {
          socket.destroy();
        }
      },
      send() {},
      close() {},
      after(milliseconds, call) {
        const timer = setTimeout(call, milliseconds);
        socket.once("close", () => clearTimeout(timer));
      },
    };

    play(request.url ?? "", viewer);
  });

  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;

  const stop = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };

  return { address: `127.0.0.1:${port}`, stop };
}
