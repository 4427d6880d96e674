import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { WebSocketServer } from "ws";
import { connectToExporter } from "./exporter-client.ts";

it("stays connected when it reads many pings at once, as after it was suspended", async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => server.close());
  await once(server, "listening");

  server.on("connection", (viewer) => {
    let pongs = 0;
    viewer.on("pong", () => {
      pongs += 1;
      if (pongs === 1_000) viewer.send("all answered");
    });
    for (let ping = 0; ping < 1_000; ping += 1) viewer.ping();
  });

  const { port } = server.address() as AddressInfo;
  const first = await new Promise<string>((resolve) => {
    const close = connectToExporter(`ws://127.0.0.1:${port}/`, {
      onOpen() {},
      onText: resolve,
      onBinary() {},
      onTooLong() {},
      onClose: ({ why }) => resolve(why),
    });
    onTestFinished(close);
  });

  expect(first).toBe("all answered");
});

it("names a frame that is too long, after the frames before it", async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => server.close());
  await once(server, "listening");
  server.on("connection", (viewer) => {
    for (const length of [1_000, 1_001, 1]) viewer.send("x".repeat(length));
  });

  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const calls: string[] = [];
  const end = await new Promise((onClose) => {
    const handlers = {
      onOpen() {},
      onText: ({ length }: string) => calls.push(`text of ${length}`),
      onBinary() {},
      onTooLong: (limit: number) => calls.push(`over ${limit}`),
      onClose,
    };
    onTestFinished(connectToExporter(url, handlers, { frameBytesLimit: 1_000 }));
  });

  expect(calls).toEqual(["text of 1000", "over 1000"]);
  const found = `${url} sent a frame of more than 1000 bytes.`;
  expect(end).toMatchObject({ code: 1009, problem: { found } });
});
