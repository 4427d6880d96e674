import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { startRefusingServer } from "#tests/support/server/refusing-server.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { stoppedServer } from "#tests/support/server/stopped-server.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const START_STATE = JSON.stringify({
  type: "state",
  data: {
    nodes: [
      { uuid: "a", state: "leader" },
      { uuid: "b", state: "follower" },
      { uuid: "c", state: "follower" },
    ],
  },
});

describe("raftglass check", () => {
  const CAPTURE = fileURLToPath(
    new URL("../../public/recordings/five-nodes-three-crashes.ndjson", import.meta.url),
  );

  it("finds nothing wrong in the capture of a real cluster", async () => {
    const { code, out, err } = await runCommand(["check", CAPTURE]);
    expect([code, err]).toEqual([0, ""]);
    expect(out).toMatch(
      /^five-nodes-three-crashes\.ndjson: 1241 frames, \d+\.\d s, 5 nodes, \d leaders\n/,
    );
    expect(out).toMatch(/\nNothing is wrong\.$/);
  });

  it("lists what is wrong, and says so with its exit code", async () => {
    const folder = await folderOf({ "a.ndjson": `[0,${START_STATE}]\n[1500,"x"]\nrubbish\n` });
    const file = join(folder, "a.ndjson");
    const { code, out } = await runCommand(["check", file]);
    expect(code).toBe(4);

    expect(out.split("\n")).toEqual([
      "a.ndjson: 2 frames, 1.5 s, 3 nodes, 1 leader",
      "wrong      0.000 s  Line 3 is no frame: “rubbish”",
      'wrong      1.500 s  A message must be an object with "type" and "data"; this is text.',
      "Checked: messages, gaps, roles.",
      expect.stringMatching(/^Not checked: one leader in a term, .* `raft.term`\.$/),
      expect.stringMatching(/^Not checked: one vote in a term, .* `payload.term`\.$/),
      "Not checked: applied commands and restarts. The Export API has no fields for them.",
      "2 things are wrong.",
    ]);

    const json = await runCommand(["check", file, "--json"]);
    expect(json.code).toBe(4);

    expect(JSON.parse(json.out)).toMatchObject({
      source: "a.ndjson",
      frames: 2,
      wrong: 2,
      findings: [
        { kind: "unreadable", atMs: 0 },
        { kind: "refusal", level: "wrong", atMs: 1_500, nodes: [] },
      ],
    });
  });

  const FILES = fileURLToPath(new URL("../../tests/support/core/files/", import.meta.url));

  it.each(["headed.ndjson.gz", "powershell.ndjson"])("reads %s as the clean file", async (name) => {
    const folder = await folderOf({
      "clean.ndjson": gunzipSync(readFileSync(join(FILES, "headed.ndjson.gz"))).toString(),
    });
    const clean = await runCommand(["check", join(folder, "clean.ndjson")]);
    const read = await runCommand(["check", join(FILES, name)]);
    expect(read).toEqual({ ...clean, out: clean.out.replace("clean.ndjson", name) });
    const input = Readable.from([readFileSync(join(FILES, name))]);
    const piped = await runCommand(["check", "-"], { input });
    expect(piped.out).toBe(clean.out.replace("clean.ndjson", "stdin"));
  });

  it.each(["plain.ndjson", "array.json"])("reads the messages in %s", async (name) => {
    const { out, err } = await runCommand(["check", join(FILES, name)]);
    expect(out).toMatch(/: 6 frames, 0\.5 s, 3 nodes, \d leaders\n/);
    expect(err).toBe("Its messages have no times: they are shown 100 ms apart.");
  });

  it("reads a folder of logs, and says what a picture is", async () => {
    const logs = fileURLToPath(new URL("../../tests/fixtures/logs/etcd-3.5-json", import.meta.url));
    expect((await runCommand(["check", logs])).out).toMatch(
      /^etcd-3\.5-json: .* 3 nodes, 2 leaders/,
    );
    const folder = await folderOf({ "graph.log": "GIF89a\0\0" });
    const { code, err } = await runCommand(["check", join(folder, "graph.log")]);

    expect([code, err]).toEqual([
      1,
      "graph.log can't be opened. This is a picture (GIF). Open the log or the recording itself.",
    ]);
  });

  it("watches an exporter for the time that --for gives", async () => {
    const playing = startCommand(["play", CAPTURE, "--export-port", "0", "--start", "10"]);
    const url = addressIn(await playing.firstOutput, "ws");
    const { code, out, err } = await runCommand(["check", url, "--for", "0.5"]);
    expect([code, err]).toEqual([
      0,
      `Listening to ${new URL(url).origin} for 0.5 s. Ctrl-C ends it earlier.`,
    ]);
    expect(out).toMatch(
      /^ws:\S+: \d+ frames?, 0\.\d s, 5 nodes, 1 leader\nChecked.*\n(Not checked.*\n){3}Nothing is wrong\.$/,
    );
  });

  it.each([
    ["says nothing", "0.2", () => {}, "Nothing came in"],
    // It ends with the connection, long before that.
    ["vanishes", "60", (viewer: WebSocket) => viewer.terminate(), "lost and not made again"],
    [
      "sends what is no text",
      "2",
      (viewer: WebSocket) => viewer.send(Buffer.of(1)),
      "A binary frame of 1 bytes",
    ],
  ])("tells when the exporter %s", async (_what, seconds, serve, sentence) => {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    onTestFinished(() => server.close());
    server.on("connection", serve);
    await new Promise((resolve) => server.once("listening", resolve));
    const address = server.address();
    const port = typeof address === "object" && address !== null ? address.port : 0;
    const { code, out } = await runCommand(["check", `ws://127.0.0.1:${port}`, "--for", seconds]);
    expect([code, out]).toEqual([4, expect.stringContaining(sentence)]);
  });

  it("says at once when the exporter refuses it", async () => {
    const { url } = await startRefusingServer(403);
    const { code, err, out } = await runCommand(["check", url, "--for", "600"]);
    expect([code, out]).toEqual([1, ""]);
    expect(err).toContain(`${url} answered HTTP 403 instead of opening a WebSocket.`);
  });

  it("says that nothing listens", async () => {
    const url = `ws://${await stoppedServer()}`;
    const { code, err, out } = await runCommand(["check", url]);
    expect([code, out]).toEqual([1, ""]);
    expect(err).toContain(`Nothing listens at ${url}`);
  });

  it.each([
    [["check", "missing.ndjson"], 1, "no such file"],
    [["check", "ws://"], 2, "not valid"],
    [["check"], 2, "missing required argument"],
  ])("answers %j with code %d", async (words, expected, hint) => {
    const { code, err, out } = await runCommand(words);
    expect([code, out]).toEqual([expected, ""]);
    expect(err).toContain(hint);
  });
});

const VOTES = [
  { members: ["S1", "S2", "S3"] },
  { from: "S1", to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 },
  { from: "S3", to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 },
  { from: "S2", to: "S1", kind: "request-vote-reply", term: 2, granted: true },
  { from: "S2", to: "S3", kind: "request-vote-reply", term: 2, granted: true },
];
const textOf = (lines: readonly object[]): string =>
  lines.map((line, n) => `${JSON.stringify({ ts: 1_700_000_000_000 + n, ...line })}\n`).join("");

describe("raftglass check", () => {
  it("names a broken rule of Raft, the section, and the messages that prove it", async () => {
    const folder = await folderOf({ "run.ndjson": textOf(VOTES) });
    const { code, out } = await runCommand(["check", join(folder, "run.ndjson")]);
    expect(code).toBe(4);

    expect(out.split("\n").slice(1)).toEqual([
      "wrong      0.004 s  S2 voted for S1 and for S3 in term 2. (Raft paper, §5.2)",
      "           0.003 s    S2 → S1: request-vote-reply, term 2, granted true",
      "           0.004 s    S2 → S3: request-vote-reply, term 2, granted true",
      "The Raft paper: https://raft.github.io/raft.pdf",
      "Checked: one vote in a term, progress of elections.",
      expect.stringMatching(/^Not checked: one leader in a term, .*\. No leader shows its term/),
      expect.stringMatching(/^Not checked: votes for up-to-date logs\. Give a request and its/),
      expect.stringMatching(/^Not checked: applied commands\. None is reported\. Print /),
      expect.stringMatching(/^Not checked: restarts\. Print /),
      "1 thing is wrong.",
    ]);
  });

  it("takes clusters that follow each other for different ones", async () => {
    const cluster = [
      { members: ["S1", "S2", "S3"] },
      { node: "S1", role: "candidate", term: 9 },
      { node: "S1", role: "leader", term: 9, lastLogIndex: 5, lastLogTerm: 9, commitIndex: 5 },
    ];

    const next = [
      { members: ["S1", "S2", "S3"] },
      { node: "S2", role: "candidate", term: 1 },
      { node: "S2", role: "leader", term: 1, lastLogIndex: 0, lastLogTerm: 0, commitIndex: 0 },
      { node: "S1", role: "follower", term: 1, ts: 1_700_000_005_000 },
    ];

    const folder = await folderOf({ "run.ndjson": textOf([...cluster, ...next]) });
    const { out } = await runCommand(["check", join(folder, "run.ndjson")]);

    expect(out.split("\n").filter((line) => !line.startsWith("Not checked"))).toEqual([
      "run.ndjson: 7 frames, 5.0 s, 3 nodes, 2 leaders",
      "Checked: one leader in a term, followers' logs.",
      "No checked rule was broken.",
    ]);
  });

  it("has a row for a program that elects nobody, prints nothing, or panics", async () => {
    const texts = { a: textOf(VOTES.slice(0, 1)), b: "", c: "panic: oops\n" };
    const folder = await folderOf(texts);
    const files = Object.keys(texts).map((name) => join(folder, name));
    const { out } = await runCommand(["check", ...files]);

    expect(out.split("\n").map((row) => row.slice(folder.length + 1))).toEqual([
      "a  no leader was elected",
      "b  not checked: This file is empty.",
      "c  not checked: Raftglass recognises no line in it about an election or a problem of Raft.",
    ]);

    expect((await runCommand(["check", files[0]!])).out).toMatch(
      /No rule of Raft could be checked\.$/,
    );
    const rows = (await runCommand(["check", ...files, "--json"])).out.split("\n");
    expect(rows[1]).toMatch(/^\{"source":".*b","error":".*empty/);
  });

  it("remembers votes when another process names the members", async () => {
    const folder = await folderOf({ run: textOf(VOTES.toSpliced(-1, 0, ...VOTES.slice(0, 1))) });
    expect((await runCommand(["check", join(folder, "run")])).out).toContain("for S1 and for S3");
  });

  it("prints a line for each of several files, and goes on after one that is missing", async () => {
    const folder = await folderOf({
      "a.ndjson": textOf(VOTES),
      "b.ndjson": textOf([
        ...VOTES.slice(0, -1),
        { from: "S1", to: "S2", kind: "heartbeat", term: 2 },
      ]),
    });

    const a = join(folder, "a.ndjson");
    const b = join(folder, "b.ndjson");
    const { code, out, err } = await runCommand(["check", a, join(folder, "c.ndjson"), b]);

    expect(out.split("\n")).toEqual([
      expect.stringContaining(`${a}  1 wrong: two-votes; not checked: one leader in a term, `),
      expect.stringMatching(/c.ndjson {2}not checked: .*no such file/),
      expect.stringContaining(`${b}  no checked rule was broken; not checked: votes for`),
    ]);

    expect([code, err]).toEqual([1, expect.stringContaining("c.ndjson")]);
    const json = await runCommand(["check", a, b, "--json"]);
    expect(json.code).toBe(4);

    expect(json.out.split("\n").map((line) => JSON.parse(line) as unknown)).toMatchObject([
      { source: a, wrong: 1, findings: [{ kind: "two-votes", section: "§5.2" }] },
      { source: b, wrong: 0 },
    ]);
  });
});
