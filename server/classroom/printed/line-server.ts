/** Takes lines from programs that connect over plain TCP: one connection for each process. */
import { type Socket, createServer } from "node:net";
import { type Result, ok } from "#viewer/core/base/index.ts";
import { type ListenOptions, listen } from "../../http/listen.ts";
import type { PrintedLines } from "./printed-lines.ts";

interface LineServer {
  readonly port: number;
  readonly close: () => void;
}

const CONNECTIONS_LIMIT = 1_000;
/** How many characters of the first line to wait for before checking whether it is HTTP. */
const BEGINNING_LIMIT = 10_000;
/**
 * The start of an HTTP request. It is refused, because any web page could send one to this port.
 */
const HTTP = /^[A-Z]+ \S+ HTTP\/|^PRI \*/;

export async function openLineServer(
  lines: PrintedLines,
  listenOn: ListenOptions,
): Promise<Result<LineServer, string>> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    const source = lines.open();

    /**
     * The text received until the first line is complete; undefined once it is known not to be
     * HTTP.
     */
    let beginning: string | undefined = "";
    const add = (part: string): void => {
      if (beginning !== undefined) {
        beginning += part;
        if (!beginning.includes("\n") && beginning.length < BEGINNING_LIMIT) return;
        if (HTTP.test(beginning)) {
          socket.destroy();
          return;
        }
      }

      source.add(beginning ?? part);
      beginning = undefined;
    };

    socket.setEncoding("utf8").on("data", (part) => add(String(part)));
    // Every error is followed by "close".
    socket.on("error", () => {});

    socket.on("close", () => {
      sockets.delete(socket);
      source.end();
    });
  });

  server.maxConnections = CONNECTIONS_LIMIT;
  server.once("drop", () => {
    const most = CONNECTIONS_LIMIT.toLocaleString("en");
    lines.onSkip(`A connection was refused: at most ${most} may be open at once.`);
  });

  const opened = await listen(server, listenOn);
  if (!opened.ok) return opened;

  return ok({
    port: opened.value,
    close: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  });
}
