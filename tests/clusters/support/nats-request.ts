/** Sends one request to a NATS server as its clients do, and returns the reply. */
import { once } from "node:events";
import { connect } from "node:net";
import { onTestFinished } from "vitest";
import { TIMEOUT_MS } from "./servers.ts";

export interface NatsRequest {
  readonly port: number;
  /** The fields of CONNECT that say who asks. */
  readonly login: object;
  readonly subject: string;
  readonly body?: object;
  readonly withinMs?: number;
}

/** The reply's JSON; fails when the server refuses, or none comes in time. */
export async function requestOfNats(request: NatsRequest): Promise<unknown> {
  const { port, login, subject, body, withinMs = TIMEOUT_MS } = request;
  const socket = connect(port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  await once(socket, "connect");
  const text = body === undefined ? "" : JSON.stringify(body);
  const hello = { verbose: false, pedantic: false, lang: "raw", ...login };

  socket.write(
    `CONNECT ${JSON.stringify(hello)}\r\nSUB INBOX 1\r\n` +
      `PUB ${subject} INBOX ${Buffer.byteLength(text)}\r\n${text}\r\n`,
  );

  let received = "";
  const timer = setTimeout(() => socket.destroy(new Error(`no reply to ${subject}`)), withinMs);
  try {
    for await (const part of socket as AsyncIterable<Buffer>) {
      received += part.toString("utf8");
      if (received.includes("-ERR")) throw new Error(`${subject}: ${received}`);
      if (received.includes("PING\r\n")) socket.write("PONG\r\n");
      const reply = /MSG INBOX 1 +\d+\r\n(.*)\r\n/.exec(received)?.[1];
      if (reply !== undefined) return JSON.parse(reply) as unknown;
    }
    throw new Error(`no reply to ${subject}`);
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
