import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { WebSocketServer } from "ws";
import { connectToExporter } from "./exporter-client.ts";
import { openProbe } from "./exporter-probe.ts";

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
      onTooLong: (limit: string) => calls.push(`over ${limit}`),
      onClose,
    };
    onTestFinished(connectToExporter(url, handlers, { frameBytesLimit: 1_000 }));
  });

  expect(calls).toEqual(["text of 1000", "over 1000 bytes"]);
  const found = `${url} sent a frame of more than 1000 bytes.`;
  expect(end).toMatchObject({ code: 1009, problem: { found } });
});

/** An exporter that sends one text in that many fragments of that size. */
async function fragmenting(count: number, bytes: number): Promise<string> {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => server.close());
  await once(server, "listening");
  server.on("connection", (viewer) => {
    viewer.on("error", () => {});
    for (let left = count; left > 0; left -= 1) viewer.send(" ".repeat(bytes), { fin: left === 1 });
  });
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** What the commands' connection and that of `doctor` make of the first frame. */
async function firstOf(url: string) {
  const client = await new Promise((resolve) => {
    const close = connectToExporter(url, {
      onOpen() {},
      onText: ({ length }) => resolve(length),
      onBinary() {},
      onTooLong() {},
      onClose: ({ problem }) => resolve(problem.found),
    });
    onTestFinished(close);
  });

  const opened = await openProbe(url, undefined, new AbortController().signal);
  if (!("probe" in opened)) throw new Error(opened.problem.found);
  const { probe } = opened;
  await probe.waitUntil(() => probe.frameCount > 0, 60_000);
  probe.close();
  return { client, doctor: probe.tooLong?.found ?? String(probe.frames[0]).length };
}

it("reads 64 MiB in fragments of 1 kB", { tags: "long" }, async () => {
  const length = 67_108_000;
  const first = await firstOf(await fragmenting(length / 1_000, 1_000));
  expect(first).toEqual({ client: length, doctor: length });
});

it("names a frame of too many fragments", { tags: "long" }, async () => {
  const url = await fragmenting(70_001, 1);
  const what = "sent a frame of more than 70000 fragments.";
  expect(await firstOf(url)).toEqual({ client: `${url} ${what}`, doctor: `It ${what}` });
});
