import { randomBytes } from "node:crypto";
import { Duplex, PassThrough, type Writable } from "node:stream";
import fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import * as ws from "ws";
import { limitMessages } from "./frame-limit.ts";

const { WebSocket, WebSocketServer } = ws;
/** Exported, but missing in the package's types. */
const { Receiver } = ws as unknown as {
  readonly Receiver: new (options: object) => Writable;
};

const LIMIT = 300;

/** Each message as its frames: text, in several pieces. */
function framesOf(pieces: readonly number[]): Buffer {
  const frames = pieces.map((length, index) => {
    const opcode = index === 0 ? 1 : 0;
    const first = opcode | (index === pieces.length - 1 ? 0x80 : 0);
    const header =
      length < 126 ? Buffer.of(first, length) : Buffer.of(first, 126, length >> 8, length & 0xff);
    return Buffer.concat([header, Buffer.alloc(length, "x")]);
  });
  // A ping between two frames of a message.
  return Buffer.concat([...frames.slice(0, 1), Buffer.of(0x89, 1, 0x79), ...frames.slice(1)]);
}

describe("the limit for messages", () => {
  it("cuts those that are too long, however they arrive, and leaves the rest alone", async () => {
    const message = fc.array(fc.nat(400), { minLength: 1, maxLength: 4 });
    const stream = fc.array(message, { maxLength: 6 });
    const chunkLength = fc.integer({ min: 1, max: 500 });

    await fc.assert(
      fc.asyncProperty(stream, chunkLength, async (messages, step) => {
        const socket = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() });
        const limit = limitMessages(socket, LIMIT);
        const receiver = new Receiver({ isServer: false, maxPayload: LIMIT });
        const lengths: number[] = [];
        let pings = 0;

        receiver.on("message", (data: Buffer) => {
          const cutLength = limit.nextCutLength();
          lengths.push(cutLength ?? data.length);
          if (cutLength !== undefined) expect(data.length).toBeLessThanOrEqual(LIMIT);
        });

        receiver.on("ping", () => {
          pings += 1;
        });
        const bytes = Buffer.concat(messages.map(framesOf));
        for (let at = 0; at < bytes.length; at += step) socket.push(bytes.subarray(at, at + step));
        socket.push(null);

        for await (const chunk of socket.pipe(new PassThrough())) {
          await new Promise((resolve) => receiver.write(chunk, resolve));
        }

        await expect.poll(() => lengths.length).toBe(messages.length);
        const sum = (pieces: readonly number[]): number => pieces.reduce((a, b) => a + b, 0);
        expect([lengths, pings]).toEqual([messages.map(sum), messages.length]);
      }),
      { numRuns: 50 },
    );
  });

  it("keeps a real connection open", async () => {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    onTestFinished(() => server.close());
    const long = randomBytes(100_000).toString("hex");
    server.on("connection", (viewer) => {
      for (const text of ["before", long, "after"]) viewer.send(text);
    });
    await new Promise((resolve) => server.once("listening", resolve));
    const { port } = server.address() as { port: number };
    const socket = new WebSocket(`ws://127.0.0.1:${port}`, { skipUTF8Validation: true });
    onTestFinished(() => socket.terminate());
    const received: unknown[] = [];

    socket.on("upgrade", ({ socket: stream }) => {
      const limit = limitMessages(stream, 1_000);
      socket.on("message", (data: Buffer) => {
        received.push(limit.nextCutLength() ?? data.toString("utf8"));
      });
    });

    await expect.poll(() => received).toEqual(["before", long.length, "after"]);
  });
});
