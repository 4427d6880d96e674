import { connect } from "node:net";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { describe, expect, it } from "vitest";
import { readPast } from "#viewer/core/relay/index.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { watch } from "#tests/support/server/test-viewer.ts";
import { factsAt, fetchWithToken, tokenIn } from "#tests/support/server/printed-link.ts";

const PORTS = ["--port", "0", "--export-port", "0"];
const PAGE = { "index.html": "<head></head>" };

const etcdLine = (second: number, message: string): string =>
  `${JSON.stringify({ ts: `2026-01-05T10:00:0${second}.000Z`, msg: message })}\n`;
const BEFORE = [
  "newRaft a1 [peers: [a1,b2,c3], term: 1]",
  "a1 became candidate at term 2",
  "a1 became leader at term 2",
].map((message, second) => etcdLine(second, message));

describe("raftglass WHAT…", () => {
  it("serves files to the page, byte for byte, each under its own address", async () => {
    const folder = await folderOf({ ...PAGE, "a.log": "one", "b ä.log": "two" });
    const running = startCommand(
      [join(folder, "a.log"), join(folder, "b ä.log"), ...PORTS],
      folder,
    );

    const page = new URL(addressIn(await running.firstOutput, "http"));
    const paths = page.searchParams.getAll("recording");
    expect(paths).toHaveLength(2);
    const texts = paths.map(async (path) => (await fetchWithToken(path, page)).text());
    expect(await Promise.all(texts)).toEqual(["one", "two"]);
    expect(paths[1]).toBe("/opened/2/b%20%C3%A4.log");

    // The address without its query opens them, too.
    expect((await factsAt(page)).query).toContain("?recording=%2Fopened%2F1%2Fa.log&");

    // Nothing else of the folder is served.
    expect((await fetchWithToken("/opened/3/index.html", page)).status).toBe(404);
  });

  it("names the files of a folder so that it is clear whose they are", async () => {
    const folder = await folderOf({ ...PAGE, "pods/a/etcd/0.log": "1", "pods/b/etcd/0.log": "2" });
    const running = startCommand([join(folder, "pods"), ...PORTS], folder);
    const page = new URL(addressIn(await running.firstOutput, "http"));
    expect(page.searchParams.getAll("recording")).toEqual([
      "/opened/1/a%2Fetcd%2F0.log",
      "/opened/2/b%2Fetcd%2F0.log",
    ]);
  });

  it(
    "shows lines that are still written: first the past, then each change",
    { tags: "long" },
    async () => {
      const input = new PassThrough();
      input.write(BEFORE.join(""));
      const running = startCommand(["-", ...PORTS], await folderOf(PAGE), { input });
      const page = addressIn(await running.firstOutput, "http");
      const exporter = `${(await factsAt(page)).exporter}&token=${tokenIn(page)}`;
      const viewer = await watch(exporter);
      await viewer.received(1);
      const past = readPast(viewer.texts[0] ?? "");
      expect(past?.start).toBe(Date.parse("2026-01-05T10:00:00Z"));
      expect(past?.frames.at(-2)?.wire).toContain("leader");

      input.write(etcdLine(8, "a1 became follower at term 3"));
      await viewer.received(2);

      // Old lines that come only now set the present back: the page asks for the past again.
      expect(readPast(viewer.texts[1] ?? "")?.revises).toBe("all");
      input.write(etcdLine(9, "a1 became candidate at term 4"));
      await viewer.received(3);
      const { start, frames = [] } = readPast(viewer.texts[2] ?? "") ?? {};
      expect(start).toBe(Date.parse("2026-01-05T10:00:09Z"));
      expect(frames[0]?.wire).toMatch(/"type":"nodechange".*candidate/);

      // The page can show all lines so far.
      const log = await (await fetchWithToken((await factsAt(page)).log ?? "", page)).text();
      const after =
        etcdLine(8, "a1 became follower at term 3") + etcdLine(9, "a1 became candidate at term 4");
      expect(log).toBe(BEFORE.join("") + after);

      // Any other viewer gets an ordinary stream.
      const plain = await watch(exporter.replace("past&", ""));
      await plain.received(1);
      expect(JSON.parse(plain.texts[0] ?? "")).toMatchObject({ type: "state" });

      input.end();
      expect(await viewer.closed).toEqual({ code: 1000, words: "the input ended" });
    },
  );

  it("shows what programs write to a port, and lets no web page write there", async () => {
    const running = startCommand(["--listen", "0", ...PORTS], await folderOf(PAGE));
    const page = addressIn(await running.firstOutput, "http");
    const port = Number(/port (\d+)/.exec(running.err.join("\n"))?.[1]);
    const exporter = `${(await factsAt(page)).exporter}&token=${tokenIn(page)}`;
    const viewer = await watch(exporter);
    const line = '{"node":"S1","role":"leader","term":1}\n';
    await expect(
      fetch(`http://127.0.0.1:${port}/`, { method: "POST", body: line }),
    ).rejects.toThrow();
    const program = connect(port, "127.0.0.1");
    program.write(line.replace("S1", "S2"));
    await viewer.received(3);
    expect(readPast(viewer.texts[2] ?? "")?.frames[1]?.wire).toContain('"uuid":"S2"');
    program.destroy();
    await viewer.received(4);
    expect(viewer.texts[3]).toContain("unreachable");
    expect(viewer.texts.join("")).not.toContain("S1");
  });

  it("takes what ends on stdin for a file", async () => {
    const input = new PassThrough();
    input.end(BEFORE.join(""));
    const running = startCommand(["-", ...PORTS], await folderOf(PAGE), { input });
    const page = new URL(addressIn(await running.firstOutput, "http"));
    const file = await fetchWithToken(page.searchParams.get("recording") ?? "", page);
    expect(await file.text()).toBe(BEFORE.join(""));
  });

  it("names the encoding of a stream that it can't read", async () => {
    const input = new PassThrough();
    input.write(Buffer.from(BEFORE.join(""), "utf16le"));
    const running = startCommand(["-", ...PORTS], await folderOf(PAGE), { input });
    expect(await running.code).toBe(1);
    expect(running.err.join()).toContain("It is in UTF-16 without a byte order mark.");
  });

  it.each([
    ["no-such.log", 1, "no-such.log: there is no such file."],
    ["etcd/no-such", 1, "etcd/no-such: there is no such file."],
    ["ftp://pfsd-1", 1, "A URL must begin with ws://"],
    ["recrod", 2, "Did you mean record?"],
  ])("says of %s why it can't be shown", async (word, code, sentence) => {
    const done = await runCommand([word, ...PORTS]);
    expect(done.code).toBe(code);
    expect(done.err).toContain(sentence);
  });
});

// The command lines that follow logs.

describe("raftglass --follow", () => {
  it.each(["--follow PATH", "PATH -f", "show -f PATH", "show PATH --follow", "later -f PATH"])(
    "is understood as: %s",
    async (line) => {
      const folder = await folderOf({ "index.html": "<head></head>" });
      const path = join(folder, "x.log");
      const words = line.split(" ").map((word) => (word === "PATH" ? path : word));
      const running = startCommand([...words, ...PORTS], folder);
      await running.firstOutput;
      await expect.poll(() => running.err).toContain(`${path} does not exist yet. Waiting for it.`);
      running.stop();
      expect(await running.code).toBe(0);
    },
  );

  it.each([
    ["--follow", "Name what to follow"],
    ["--follow -", "Leave out --follow"],
    ["--follow 127.0.0.1:10100", "127.0.0.1:10100 is an address"],
    ["--follow ws://127.0.0.1", "is an address"],
    ["--follow 127.0.0.1:", "has no path"],
    ["--kubectl app=etcd x.log", "files or --kubectl, not both"],
    ["--kubectl=", "It can't be empty"],
    ["-n db", "--namespace needs --kubectl"],
    ["history x.log --context test", "--context needs --kubectl"],
    ["history", "Name logs, a recording, an exporter, or --kubectl SELECTOR"],
  ])("refuses: %s", async (line, sentence) => {
    const { code, err } = await runCommand(line.split(" "));
    expect([code, err]).toEqual([2, expect.stringContaining(sentence)]);
  });
});
