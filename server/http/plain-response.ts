/** Answers a request or a handshake with one sentence. */
import { STATUS_CODES, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";

export interface PlainResponse {
  readonly status: number;
  readonly sentence: string;
  /** Headers to send in addition to the standard ones. */
  readonly headers?: Readonly<Record<string, string>>;
}

const HEADERS = {
  "Content-Type": "text/plain; charset=utf-8",
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
} as const;

/** A header of exporters' responses, which lets any page check whether the port answers. */
export const CROSS_ORIGIN_READABLE = { "Cross-Origin-Resource-Policy": "cross-origin" } as const;

export function sendPlainResponse(
  response: ServerResponse,
  { status, sentence, headers }: PlainResponse,
): void {
  response.writeHead(status, { ...HEADERS, ...headers });
  response.end(`${sentence}\n`);
}

/** How long a refused client has to read the response before its socket is destroyed. */
const UNREAD_MS = 1_000;

/** Sends a plain response on the raw socket of a WebSocket handshake, and closes the socket. */
export function refuseHandshake(
  socket: Duplex,
  { status, sentence, headers }: PlainResponse,
): void {
  const said = {
    ...HEADERS,
    ...CROSS_ORIGIN_READABLE,
    ...headers,
    "Content-Length": `${Buffer.byteLength(sentence) + 1}`,
    Connection: "close",
  };

  const lines = Object.entries(said).map(([name, value]) => `${name}: ${value}\r\n`);
  const cut = setTimeout(() => socket.destroy(), UNREAD_MS);
  socket.on("error", () => socket.destroy());
  socket.once("close", () => clearTimeout(cut));
  socket.once("finish", () => socket.destroy());
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${lines.join("")}\r\n${sentence}\n`);
}
