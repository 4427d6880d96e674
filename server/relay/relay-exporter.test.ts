import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createPacketReader } from "#viewer/core/relay/index.ts";
import { createAccessGuard } from "../http/access-guard.ts";
import {
  type FakeExporter,
  type FakeExporterOptions,
  fakeExporter,
} from "#tests/support/server/fake-exporter.ts";
import { opened } from "#tests/support/server/temporary.ts";
import { type TestViewer, watch } from "#tests/support/server/test-viewer.ts";
import { createRelayLog } from "./relay-log.ts";
import type { RunningExporter } from "../exporter/exporter-server.ts";
import { openRelay } from "./relay-exporter.ts";
import { TRY_AGAIN_LATER } from "../exporter/close-codes.ts";

const guard = createAccessGuard({ host: "127.0.0.1", hosts: [], origins: [] });
const place = { host: "127.0.0.1", port: 0, portOption: "--export-port" };
const protocol = "raftglass.v1";

const NODE = '{"uuid":"a","commonName":"node-1","addr":"é:1","state":"leader"}';
const STATE = `{"type":"state", "data":{"nodes":[${NODE}]}}`;
const CHANGE = `{"type":"nodechange","data":{"action":"add","node":${NODE}}}`;
const event = (count: number): string =>
  `{"type":"event","data":{"source":"a","target":"b","details":"heartbeat"},"n":${count}}`;

async function relayOf(exporter: FakeExporter): Promise<RunningExporter> {
  const log = createRelayLog("text", () => {});
  return opened(openRelay({ url: exporter.url, guard, listenOn: place, log }));
}

async function relayed(
  options: FakeExporterOptions = { greeting: [STATE] },
): Promise<{ exporter: FakeExporter; relay: RunningExporter }> {
  const exporter = await fakeExporter(options);
  const relay = await relayOf(exporter);
  await exporter.connected();
  return { exporter, relay };
}

/** Every frame that a viewer received over the sub-protocol. */
function framesOf({ texts }: TestViewer): string[] {
  const reader = createPacketReader();
  return texts.flatMap((text) => {
    const read = reader.read(text);
    if (!read.ok) throw new Error(read.error);
    const packet = read.value;
    return packet.type === "frames" ? packet.texts : [];
  });
}

describe("a relay", () => {
  it("is one client that says where it comes from, however many watch", async () => {
    const { exporter, relay } = await relayed();
    const viewers = await Promise.all([1, 2, 3].map(() => watch(relay.address)));
    await Promise.all(viewers.map((viewer) => viewer.received(1)));
    expect(exporter.clients).toBe(1);
    expect(exporter.origins).toEqual([`http://127.0.0.1:${exporter.port}`]);
  });

  it("names a frame that is too long, sends its viewers away, and reconnects", async () => {
    const exporter = await fakeExporter({ greeting: [STATE] });
    const lines: string[] = [];
    const log = createRelayLog("text", (line) => void lines.push(line));
    const relay = await opened(openRelay({ url: exporter.url, guard, listenOn: place, log }));
    await exporter.connected();
    const viewer = await watch(relay.address);
    await viewer.received(1);

    // The relay hangs up before all of it is written.
    exporter.send("x".repeat(17_000_000)).catch(() => {});
    expect(await viewer.closed).toMatchObject({ code: 1013 });
    expect(lines.join("\n")).toMatch(
      /exporter lost.*a frame of more than 16777216 bytes.*next-try/,
    );

    await expect.poll(() => exporter.origins.length, { timeout: 5_000 }).toBe(2);
    const again = await watch(relay.address);
    await again.received(1);
    expect(again.texts[0]).toContain("node-1");
  });

  it("tells once of frames that are no text, and not of each", async () => {
    const exporter = await fakeExporter({ greeting: [STATE] });
    const lines: string[] = [];
    const log = createRelayLog("text", (line) => void lines.push(line));
    const relay = await opened(openRelay({ url: exporter.url, guard, listenOn: place, log }));
    await exporter.connected();
    const viewer = await watch(relay.address);
    await viewer.received(1);
    await exporter.send(Buffer.from([1]), Buffer.from([2]), Buffer.from([3]), CHANGE);
    await viewer.received(2);
    expect(viewer.texts.at(-1)).toBe(CHANGE);
    expect(lines.filter((line) => line.includes("binary"))).toEqual([
      "Warning: binary frames refused (bytes 1)",
    ]);
  });

  it("passes on the lines of a binary frame, without their secrets", async () => {
    const { exporter, relay } = await relayed();
    const viewer = await watch(relay.address);
    await viewer.received(1);
    const lines = `${CHANGE}\n${event(1).replace('"heartbeat"', '{"password":"hunter22"}')}\n`;
    await exporter.send(Buffer.from(lines));
    await viewer.received(2);
    expect(viewer.texts.at(-1)).toBe(lines.replace("hunter22", "***"));
  });

  it("greets with a state, and sends the exporter's frames byte for byte", async () => {
    const { exporter, relay } = await relayed();
    const viewer = await watch(relay.address);
    await viewer.received(1);
    const odd = ' {"type" : "event","data":{"details":"\\u00e9 é 🜂"}} ';
    await exporter.send(event(1), odd, "no JSON");
    await viewer.received(4);
    const { relay: field, ...state } = JSON.parse(viewer.texts[0] ?? "") as Record<string, unknown>;
    expect(state).toEqual(JSON.parse(STATE));
    expect(field).toMatchObject({ protocol: "raftglass.v1", seq: 1 });
    expect(viewer.texts.slice(1)).toEqual([event(1), odd, "no JSON"]);
  });

  it("sends the same in batches to who chooses the sub-protocol", async () => {
    const { exporter, relay } = await relayed();
    const viewer = await watch(relay.address, { protocol });
    expect(viewer.socket.protocol).toBe(protocol);
    await viewer.received(1);
    const events = Array.from({ length: 500 }, (_, count) => event(count));
    await exporter.send(...events);
    await expect.poll(() => framesOf(viewer)).toEqual(events);
    expect(viewer.texts.length).toBeLessThan(50);
  });

  it("greets truly where the exporter never sent a state", async () => {
    const { exporter, relay } = await relayed({});
    const early = await watch(relay.address);
    await exporter.send(event(1), CHANGE);
    await early.received(3);
    expect(early.texts.slice(0, 2)).toEqual([event(1), CHANGE]);
    const late = await watch(relay.address);
    await late.received(1);
    for (const { texts } of [early, late]) expect(texts.at(-1)).toContain('"state":"leader"');
  });

  it(
    "finds an exporter that is started after it, and again after each restart",
    { tags: "long" },
    async () => {
      const first = await fakeExporter();
      await first.kill();
      const relay = await relayOf(first);
      let port = first.port;
      for (const name of ["node-1", "node-2"]) {
        const exporter = await fakeExporter({ port, greeting: [STATE.replace("node-1", name)] });
        ({ port } = exporter);
        await exporter.connected();
        const viewer = await watch(relay.address);
        await expect.poll(() => viewer.texts.join()).toContain(name);
        await exporter.kill();
        expect(await viewer.closed).toMatchObject({ code: TRY_AGAIN_LATER });
        const between = await watch(relay.address);
        await between.received(1);
        expect(between.texts[0]).toContain('"state":"unknown"');
      }
    },
  );

  it("comes back when the exporter says goodbye", { tags: "long" }, async () => {
    const { exporter } = await relayed();
    exporter.close(1000, "done");
    await exporter.connected(0);
    await exporter.connected(1);
  });

  it("keeps reading while a viewer does not", { tags: "long" }, async () => {
    const { exporter, relay } = await relayed();
    const stalled = await watch(relay.address);
    stalled.socket.pause();
    const quick = await watch(relay.address);
    await quick.received(1);
    const long = event(1).replace("heartbeat", "x".repeat(50_000));
    for (let sent = 1; sent <= 400; sent += 1) {
      await exporter.send(long);
      await quick.received(sent + 1);
    }

    stalled.socket.resume();
    await expect.poll(() => stalled.texts.at(-1)).toContain('"dropped":');
    const { relay: field } = JSON.parse(stalled.texts.at(-1) ?? "") as {
      relay: { dropped: number };
    };

    // The frames that it received and those reported as dropped are all that there were.
    expect(stalled.texts.filter((text) => text === long).length + field.dropped).toBe(400);
  });

  it("resumes without a gap where a viewer was cut off", async () => {
    const { exporter, relay } = await relayed();
    const first = await watch(relay.address, { protocol });
    await exporter.send(event(1));
    await expect.poll(() => framesOf(first)).toEqual([event(1)]);
    const { epoch } = JSON.parse(first.texts.at(-1)?.split("\n")[0] ?? "") as { epoch: string };
    first.socket.terminate();
    await exporter.send(event(2), event(3));
    const second = await watch(`${relay.address}/?since=${epoch}:2`, { protocol });
    await expect.poll(() => second.texts.length).toBe(2);
    const reader = createPacketReader({ epoch, seq: 2 });
    const [missed, state] = second.texts.map((text) => reader.read(text));
    expect(missed).toMatchObject({ value: { seq: 3, texts: [event(2), event(3)] } });
    expect(state).toMatchObject({ value: { type: "state", why: "resumed", seq: 4 } });
    const third = await watch(`${relay.address}/?since=0ther.1:2`, { protocol });
    await third.received(1);
    expect(createPacketReader().read(third.texts[0] ?? "")).toMatchObject({
      value: { why: "lost" },
    });
  });
});

describe("over plain HTTP a relay", () => {
  const ask = (relay: RunningExporter, path: string, headers = {}): Promise<Response> =>
    fetch(`http://127.0.0.1:${relay.port}${path}`, { headers });

  it("is well while it runs, and ready while it has something to show", async () => {
    const { exporter, relay } = await relayed();
    const viewer = await watch(relay.address);
    await viewer.received(1);
    expect((await ask(relay, "/healthz")).status).toBe(200);
    expect((await ask(relay, "/readyz")).status).toBe(200);
    await exporter.kill();
    await viewer.closed;
    expect((await ask(relay, "/healthz")).status).toBe(200);
    const unready = await ask(relay, "/readyz");
    expect(unready.status).toBe(503);
    expect(await unready.text()).toBe("");
  });

  it("is not ready with the nodes of an earlier connection", { tags: "long" }, async () => {
    const { exporter, relay } = await relayed();
    await (await watch(relay.address)).received(1);
    exporter.greeting = ['{"type":"state","data":{"nodes":[]}}'];
    exporter.close(1000, "");
    const metrics = async (): Promise<string> => (await ask(relay, "/metrics")).text();
    await expect.poll(metrics).toContain("upstream_frames_total 2");
    expect((await ask(relay, "/readyz")).status).toBe(503);
  });

  it("gives its figures to Prometheus", async () => {
    const { exporter, relay } = await relayed();
    const viewers = [await watch(relay.address), await watch(relay.address, { protocol })];
    await Promise.all(viewers.map((viewer) => viewer.received(1)));
    await exporter.send(event(1));
    await viewers[0]?.received(2);
    const text = await (await ask(relay, "/metrics")).text();
    for (const line of [
      'raftglass_relay_viewers{protocol="plain"} 1',
      'raftglass_relay_viewers{protocol="raftglass.v1"} 1',
      "raftglass_relay_viewers_joined_total 2",
      'raftglass_relay_lag_seconds{quantile="1"} ',
      "raftglass_relay_dropped_events_total 0",
      "raftglass_relay_upstream_connected 1",
      "raftglass_relay_upstream_reconnects_total 0",
      "raftglass_relay_upstream_frames_total 2",
    ]) {
      expect(text).toContain(`\n${line}`);
    }

    const names = [...text.matchAll(/^# TYPE (\S+) (counter|gauge)$/gm)].map(([, name]) => name);
    expect(new Set(names).size).toBe(names.length);

    for (const line of text.trimEnd().split("\n")) {
      expect(line).toMatch(
        /^(# (HELP|TYPE) \S+ .+|raftglass_relay_[a-z_]+(\{[a-z]+="[^"]+"\})? [0-9.e+-]+)$/,
      );
    }
  });

  it("has the metrics that the manual lists, and no other", async () => {
    const manual = readFileSync("docs/reference/relay.md", "utf8");
    const [, list = ""] = /prefix `raftglass_relay_`:\n\n([^]*?)\n\n/.exec(manual) ?? [];
    const { relay } = await relayed();
    const text = await (await ask(relay, "/metrics")).text();
    expect(text.match(/(?<=^# TYPE raftglass_relay_)\w+/gm)?.toSorted()).toEqual(
      list.match(/(?<=[- ] `|, `)\w+/g)!.toSorted(),
    );
  });

  it("tells the stream as server-sent events, which resume", async () => {
    const { exporter, relay } = await relayed();
    const answer = await ask(relay, "/events");
    expect(answer.headers.get("content-type")).toContain("text/event-stream");
    const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
    let text = "";
    const until = async (part: string): Promise<void> => {
      while (!text.includes(part)) text += (await reader?.read())?.value ?? "";
    };
    await until("event: state\n");
    await exporter.send("{\n}", event(2));
    await until('"n":2');
    expect(text).toContain("\ndata: {\ndata: }\n\n");
    const [, id = ""] = /id: (\S+:2)\n/.exec(text) ?? [];
    await reader?.cancel();
    const again = await ask(relay, "/events", { "Last-Event-ID": id });
    const [part] = await readSome(again, event(2));
    expect(part).not.toContain("data: {\n");
  });

  it("lets pages of allowed origins read its answers, past a buffering proxy", async () => {
    const { relay } = await relayed();
    const origin = "http://localhost:5173";
    const events = await ask(relay, "/events", { Origin: origin });
    expect(events.headers.get("access-control-allow-origin")).toBe(origin);
    expect(events.headers.get("vary")).toBe("Origin");
    expect(events.headers.get("x-accel-buffering")).toBe("no");
    await events.body?.cancel();
    const metrics = await ask(relay, "/metrics", { Origin: origin });
    expect(metrics.headers.get("access-control-allow-origin")).toBe(origin);
    const plain = await ask(relay, "/metrics");
    expect(plain.headers.get("access-control-allow-origin")).toBeNull();
  });

  it.each(["/metrics", "/events"])("answers a stranger's page nothing at %s", async (path) => {
    const { relay } = await relayed();
    const answer = await ask(relay, path, { Origin: "https://evil.example" });
    expect(answer.status).toBe(403);
  });
});

async function readSome(answer: Response, part: string): Promise<[string]> {
  const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  while (!text.includes(part)) text += (await reader?.read())?.value ?? "";
  await reader?.cancel();
  return [text];
}
