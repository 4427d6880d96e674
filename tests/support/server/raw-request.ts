/** Sends requests written by hand, which no well-behaved client would send. */
import { connect } from "node:net";

/**
 * All that came back until the server closed, or made us a viewer; `text` is sent byte for byte, as
 * Latin-1.
 */
export function sendRaw(port: number, text: string, host = "127.0.0.1"): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, host);
    let received = "";

    socket.setEncoding("latin1").on("data", (part: string) => {
      received += part;
      if (statusIn(received) === 101 && received.includes("\r\n\r\n")) socket.destroy();
    });

    socket.on("close", () => resolve(received));
    // A server that cuts us off while we write is an answer too.
    socket.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "ECONNRESET" || error.code === "EPIPE") {
        resolve(received);
      } else {
        reject(error);
      }
    });

    socket.write(text, "latin1");
  });
}

export interface RawRequest {
  readonly path?: string;
  readonly host?: string;
  readonly origin?: string;
  /** More lines of the head. */
  readonly more?: readonly string[];
}

/** A request, after which the server closes. */
export function head({ path = "/", host, origin, more = [] }: RawRequest): string {
  const lines = [
    `GET ${path} HTTP/1.1`,
    ...(host === undefined ? [] : [`Host: ${host}`]),
    ...(origin === undefined ? [] : [`Origin: ${origin}`]),
    "Connection: close",
    ...more,
  ];
  return `${lines.join("\r\n")}\r\n\r\n`;
}

export function handshake(asking: RawRequest): string {
  const more = [
    "Upgrade: websocket",
    "Sec-WebSocket-Version: 13",
    "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
    ...(asking.more ?? []),
  ];
  return head({ ...asking, more }).replace("Connection: close", "Connection: Upgrade");
}

/** 101, 403 and so on; 0 when nothing was answered. */
export function statusIn(answer: string): number {
  return Number(/^HTTP\/1\.1 ([0-9]{3}) /.exec(answer)?.[1] ?? 0);
}
