/**
 * Asks a member for one of its endless streams, and passes the bytes from socket to socket. Every
 * put crosses these streams many times, and Node's HTTP would cost more than the decoding.
 *
 * The request is made in HTTP/1.0, so the answer is a head and then the bare stream, without chunks.
 */
import type { IncomingMessage } from "node:http";
import { connect } from "node:net";
import { SERVER_LIMITS } from "../http/limits.ts";

/** A Unix socket or a TCP port. */
export type PeerSocket =
  | { readonly path: string }
  | { readonly host: string; readonly port: number };

const END_OF_HEAD = "\r\n\r\n";
const HOP_HEADERS: ReadonlySet<string> = new Set([
  "connection",
  "content-length",
  "transfer-encoding",
]);
/**
 * Announces a length that is never reached, so that the receiver sees a closed stream as broken.
 */
const ENDLESS = `\r\nContent-Length: ${Number.MAX_SAFE_INTEGER}`;
/** The read buffer that all tunnels share. Each copies its bytes out of it immediately. */
const READ_BUFFER = Buffer.alloc(65_536);

/**
 * Connects the requester to the member's stream. `onBytes` gets the stream's bytes until the sender
 * closes it, even if the receiver has disconnected. A response other than 200 is forwarded without
 * calling `onBytes`.
 */
export function openTunnel(
  request: IncomingMessage,
  member: PeerSocket,
  onBytes: (bytes: Buffer, isPassedOn: boolean) => void,
): void {
  const receiver = request.socket;
  let phase: "head" | "stream" | "refusal" = "head";
  let held = Buffer.alloc(0);

  const pass = (bytes: Buffer): void => {
    const isPassedOn = receiver.writable;
    if (isPassedOn && !receiver.write(bytes)) sender.pause();
    if (phase === "stream") onBytes(bytes, isPassedOn);
  };

  const readHead = (bytes: Buffer): void => {
    held = Buffer.concat([held, bytes]);
    const end = held.indexOf(END_OF_HEAD);
    if (end < 0) {
      if (held.length > SERVER_LIMITS.headerBytes) sender.destroy();
      return;
    }

    const head = held.toString("latin1", 0, end);
    phase = /^HTTP\/1\.\d 200 /.test(head) ? "stream" : "refusal";
    receiver.write(head + (phase === "stream" ? ENDLESS : "") + END_OF_HEAD, "latin1");
    const rest = held.subarray(end + END_OF_HEAD.length);
    if (rest.length > 0) pass(rest);
  };

  const callback = (length: number): boolean => {
    const bytes = Buffer.from(READ_BUFFER.subarray(0, length));
    if (phase === "head") {
      readHead(bytes);
    } else {
      pass(bytes);
    }
    return true;
  };

  const sender = connect({ ...member, onread: { buffer: READ_BUFFER, callback } });
  // Every error is followed by "close".
  sender.on("error", () => {});
  sender.on("close", () => receiver.destroySoon());
  receiver.on("drain", () => sender.resume());
  receiver.on("close", () => (phase === "stream" ? sender.resume() : sender.destroy()));
  sender.write(headOf(request), "latin1");
}

function headOf({ url, headers }: IncomingMessage): string {
  const lines = Object.entries(headers)
    .filter(([name]) => !HOP_HEADERS.has(name))
    .map(([name, value]) => `${name}: ${String(value)}`);
  return [`GET ${url} HTTP/1.0`, ...lines].join("\r\n") + END_OF_HEAD;
}
