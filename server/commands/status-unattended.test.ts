import { once } from "node:events";
import { type RequestListener, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { Readable } from "node:stream";
import { describe, expect, it, onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { LiveLogs } from "../diagnosis/live/live-logs.ts";

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';

async function run(...words: string[]) {
  const { code, out, err } = await runCommand(words);
  return { code, text: `${out} ${err}`.replaceAll(/\s+/g, " ") };
}

const says = (code: number, text: RegExp) => ({
  code,
  text: expect.stringMatching(text) as unknown,
});

/** Returns its host and port. */
async function serverWith(onRequest: RequestListener, onViewer?: (viewer: WebSocket) => void) {
  const server = createServer(onRequest).listen(0, "127.0.0.1");
  if (onViewer) new WebSocketServer({ server }).on("connection", onViewer);
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const exporterThat = (onViewer: (viewer: WebSocket) => void) =>
  serverWith((_, response) => response.end("A page."), onViewer);

const exporterOf = (state: string) =>
  exporterThat((viewer) => {
    viewer.send(state);
    viewer.close(1000, "the end");
  });

describe("exporters", () => {
  it.each(["http://B/", "A B", "A,B", "ws://A ws://B", "http://A/,http://B/"])(
    "may be written as %s",
    async (form) => {
      const a = await serverWith(({ socket }) => socket.destroy());
      const b = await exporterOf(STATE);
      const words = form.replace("A", a).replace("B", b).split(" ");
      expect(await run("status", ...words)).toEqual(
        says(3, /^a has led .* Listen for at least 6 s/),
      );
      expect(await run("history", ...words)).toEqual(says(0, /^a has led .* Nothing shows that/));
    },
  );

  it("are skipped while they send nothing", { tags: "long" }, async () => {
    const a = await exporterThat(() => {});
    const b = await exporterOf(STATE);
    const told = new RegExp(`view from ws://${b}. No message came from ws://${a}`);
    expect(await run("status", a, b)).toEqual(says(3, told));
  });

  it("confirm nothing if they go away", async () => {
    const host = await exporterThat((viewer) => viewer.send(STATE, () => viewer.close(1000)));
    expect(await run("status", host)).toEqual(says(3, /^Health not confirmed: the exporter/));
  });

  it("confirm nothing if their keep-alives stop", { tags: "long" }, async () => {
    const alive = '{"type":"nodechange","data":{"action":"update","node":{"uuid":"a"}}}';
    const host = await exporterThat((viewer) => viewer.send(`[${STATE},${alive}]`));
    expect(await run("status", host, "--for=3")).toEqual(says(3, /exporter stopped sending/));
  });

  it("confirm nothing if they freeze after a few heartbeats", { tags: "long" }, async () => {
    const beat = '{"type":"event","data":{"source":"a","target":"a","details":"heartbeat"}}';
    const host = await exporterThat((viewer) => {
      viewer.send(`[${STATE},${beat}]`);
      // The pong shows that the first one has been read, so the two can't arrive together.
      viewer.once("pong", () => setTimeout(() => viewer.send(beat), 600)).ping();
    });
    expect(await run("status", host)).toEqual(says(3, /exporter stopped sending/));
  });

  it.each([403, 503])("have their reason for a %d passed on", async (status) => {
    const host = await serverWith((_, response) => {
      response.writeHead(status, { "Content-Type": "text/plain" });
      response.end(`Too many viewers.\n\u001b[2J token=hunter22 ${"x".repeat(9_000)}`);
    });
    for (const command of ["status", "doctor", "check"]) {
      const { text } = await run(command, host);
      expect(text).toContain("Too many viewers.");
      for (const word of ["hunter22", "\u001b", "proxy", "pfsd"]) expect(text).not.toContain(word);
    }
  });
});

describe("a slip", () => {
  it("is named for the client port of NATS", async () => {
    const host = await serverWith(({ socket }) => socket.end('INFO {"server_id":"N"}\r\n'));
    expect(await run("status", host)).toEqual(says(3, /monitoring port of NATS/));
  });

  it.each(["status", "history", "show", "check", "doctor", "relay", "play", "bridge nats"])(
    "is not repeated with its password by %s",
    async (command) => {
      const host = await exporterOf(STATE);
      for (const scheme of ["", "ws://", "http://", "nats://"]) {
        const { code, text } = await run(...command.split(" "), `${scheme}me:hunter,2x@${host}`);
        expect(code).not.toBe(0);
        expect(text).not.toMatch(/hunter|2x/);
      }
    },
  );
});

describe("input that is read only in part", () => {
  const whole = `[0,${STATE}]\n`;

  it.each([
    ["a broken line", Buffer.from(`${whole}[1,{"type":"node\nchange"}]\n`)],
    ["a truncated file", gzipSync(whole.repeat(3)).subarray(0, -4)],
  ])("is not healthy: %s", async (_, bytes) => {
    const { code, out } = await runCommand(["status", "-", "--json"], {
      input: Readable.from([bytes]),
    });
    const sentence = expect.stringContaining("could not be read") as unknown;
    expect([code, JSON.parse(out)]).toMatchObject([3, { status: { state: "unknown", sentence } }]);
  });
});

describe("logs", () => {
  const line = (at: number, msg: string, level = "info"): string =>
    `${JSON.stringify({ level, ts: new Date(at), caller: "etcdserver/raft.go:1", msg })}\n`;

  it.each([
    [0, says(0, /^Healthy.* The logs end/)],
    [100_000, says(3, /^Health not confirmed.* last known.* The logs end/)],
  ])("that are followed and %d ms old are dated", async (age, expected) => {
    const logs = new LiveLogs(Date.now);
    const log = logs.open("a.log");
    for (const text of [
      "switched to configuration voters=(10276657743932975437)",
      "became leader at term 2",
    ]) {
      log.add(line(Date.now() - age, `8e9e05c52164694d ${text}`));
    }

    log.add(line(Date.now() - age, "serving client traffic").replace("raft.go", "server.go"));
    logs.news();
    expect(await run("status", await exporterOf(logs.state()))).toEqual(expected);
  });

  it("are named without their folders in Markdown", async () => {
    const fatal = line(1e12, "failed to save Raft hard state and entries", "fatal");
    const folder = await folderOf({ "m0.log": fatal, "m1.log": "" });
    const { text } = await run("status", folder, "--markdown");
    expect(text).toContain(" m0.log:1 ");
    expect(text).not.toContain(join(folder, "m"));
  });
});
