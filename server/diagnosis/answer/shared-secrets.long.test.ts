import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { hashOf, randomFrom } from "#viewer/core/base/index.ts";
import { redactFrame } from "#viewer/core/protocol/index.ts";
import { redactRecording } from "#workbench/core/stream/recording/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { PRINTED_SECRETS } from "#tests/support/core/printed-secrets.ts";
import { SEED } from "#tests/support/core/seed.ts";
import { seededRandom } from "#tests/support/core/seeded-random.ts";
import { FORMS, wrapped } from "#tests/support/server/log-wrappers.ts";
import { BY_HOST } from "#tests/support/server/logs-by-host.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { watch } from "#tests/support/server/test-viewer.ts";
import { LiveLogs } from "../live/live-logs.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

/** Any five of its letters give it away. */
const SECRET = "zQzQzQzQzQzQzQzQzQ";
/** With what the wrappers say beside the message, which no rule could recognise as secret. */
const LEAK =
  /zQzQ|(?:space|\bq\w{5})\W+kube-|system a server|\/etc\/server|_CMDLINE|s=7f|a@1 b=|app=/;

const time = (second: number): string => `2026-01-05T10:00:0${second}.123Z`;
const zap = (second: number, level: string, msg: string, error?: string): string =>
  JSON.stringify({ level, ts: time(second), caller: "etcdmain/etcd.go:1", msg, error });
const hclog = (second: number, level: string, message: string): string =>
  `${time(second)} [${level}] agent.server.raft: ${message}`;
const ETCD = zap(1, "info", "8e9e05c52164694d became leader at term 2");
const CONSUL = hclog(1, "INFO", 'entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"');

/** Each has the error in a line that is quoted: as evidence, last words, a warning, or unread. */
const LOGS: readonly ((error: string) => readonly string[])[] = [
  (error) => [ETCD, zap(2, "fatal", "discovery failed", error)],
  (error) => [ETCD, zap(2, "warn", "the backup failed", error)],
  (error) => [ETCD, zap(2, "info", `8e9e05c52164694d became leader at dawn with ${error}`)],
  (error) => [
    CONSUL,
    hclog(
      2,
      "ERROR",
      `failed to commit logs: error=${JSON.stringify(`${error} : no space left on device`)}`,
    ),
  ],
  (error) => [CONSUL, hclog(2, "WARN", `the backup failed with ${error}`)],
];

/** What `history` prints and writes with its texts, unpacked. */
async function outputsOf(input: string): Promise<readonly string[]> {
  const file = join(await folderOf({}), "out.ndjson.gz");
  const outputs: string[] = [];
  for (const flags of [["--json"], ["--markdown"], ["--output", file]]) {
    const { out, err, code } = await runCommand(["history", input, "--verbatim", ...flags]);
    outputs.push(`${out}\n${err}`);
    if (code === 0 && flags.includes(file)) {
      outputs.push(gunzipSync(await readFile(file)).toString());
    }
  }

  return outputs;
}

/** What is left of a secret that was itself cut or wrapped may look like any word or host. */
function isTorn(log: string): boolean {
  return log.replaceAll(new RegExp(`${SECRET}(?=..)`, "g"), "").includes("zQ");
}

function followed(files: Readonly<Record<string, string>>): string {
  const live = new LiveLogs(() => Date.parse(time(9)));
  for (const [name, text] of Object.entries(files)) live.open(name).add(text);
  return JSON.stringify([live.news(), live.past(), live.state()]);
}

it.each([...Object.keys({ ...FORMS, ...BY_HOST }), "clean"])(
  "passes on no secret from logs in the form %s",
  async (form) => {
    const seed = SEED + hashOf(form);
    const random = seededRandom(seed);
    const chance = randomFrom(seed + 1);

    // A log may be too damaged to be quoted at all, and then it doesn't count.
    let masked = 0;
    for (let tries = 1; masked < shortOrLong(1, 30); tries += 1) {
      expect(tries).toBeLessThan(20 + 10 * masked);
      const padding = (): string => "very ".repeat(random.oneOf([0, 0, random.below(50)]));
      const printed = random.oneOf(PRINTED_SECRETS).replaceAll("§", SECRET);
      const error = `${padding()}${printed} ${padding()}bad`;

      const { files: whole, steps } = wrapped(
        { "a.log": random.oneOf(LOGS)(error) },
        chance,
        false,
        [form],
      );

      const text = Object.values(whole).join("");
      const end = text.length - random.oneOf([0, 0, 0, random.below(150)]);
      const files = { "a.log": text.slice(0, end) };
      if (isTorn(files["a.log"])) continue;

      const all = [...(await outputsOf(await folderOf(files))), followed(files)].join("\n");
      expect(all, `seed ${SEED}: ${steps.join(", ")}`).not.toMatch(LEAK);
      if (all.includes("***")) masked += 1;
    }
  },
  60_000,
);

it("keeps the program's own line and fields, but not those that a shipper adds", async () => {
  const own = zap(2, "fatal", "discovery failed", "no space left on device");
  const merged = own.replace(/\}$/, ',"environment":"hidden"}');
  const folder = await folderOf({ "a.log": `${ETCD}\n${merged}\n` });
  const { out } = await runCommand(["history", folder, "--json"]);
  expect(out).toContain(`"text":${JSON.stringify(own)}`);
});

it("masks the fields of the messages that check quotes", async () => {
  const lines = ["a", "c"].map((from) =>
    JSON.stringify({ from, to: "b", type: "AppendEntries", term: 1, password: "short" }),
  );
  const file = join(await folderOf({ "run.txt": lines.join("\n") }), "run.txt");
  for (const flags of [[], ["--json"]]) {
    expect((await runCommand(["check", file, ...flags])).out).toContain("password ***");
  }
});

const applies = (...tokens: readonly string[]) =>
  tokens.map((token, at) => ({ node: `S${at}`, applied: 1, command: { token: SECRET + token } }));

it.each([
  [applies("a", "b"), 4],
  [applies("a", "a"), 0],
  [["auth:server-1", "auth:server-2"].map((node) => ({ node, role: "leader", term: 1 })), 4],
])("leaves the verdict of check on %j as it was", async (lines, code) => {
  const all = [{ node: "S0", role: "leader", term: 2 }, ...lines];
  const folder = await folderOf({ run: all.map((line) => JSON.stringify(line)).join("\n") });
  const copy = join(folder, "copy.ndjson");
  await runCommand(["history", join(folder, "run"), "--output", copy, "--verbatim"]);
  expect(await readFile(copy, "utf8")).not.toMatch(LEAK);
  expect(await runCommand(["check", copy])).toMatchObject({ code });
});

it.each([
  '{"password":123456}',
  '{"tokens":["123456"]}',
  '{"name":"DB_PASSWORD","value":"123456"}',
])("masks the payload %s", (payload) => {
  expect(redactFrame(payload)).toBe(payload.replace(/"?123456"?/, '"***"'));
});

describe("an older recording, whose evidence is a whole journal record", () => {
  const file = join(import.meta.dirname, "../../../tests/fixtures/recordings/raw-evidence.ndjson");
  const RAW = /MADEUPKEY|_CMDLINE/;

  const expectRedacted = (text: string): void => {
    expect(text).not.toMatch(RAW);
    expect(text).toMatch(/no\s+space\s+left/);
  };

  it("gives the same answer once it is written again, without the record", async () => {
    expect(await readFile(file, "utf8")).toMatch(RAW);
    const outputs = await outputsOf(file);
    for (const output of outputs) expectRedacted(output);
    const folder = await folderOf({ "again.ndjson": outputs[3] ?? "" });
    const again = await outputsOf(join(folder, "again.ndjson"));
    expect(again.with(2, "")).toEqual(outputs.with(2, ""));
  });

  it("loses a line that is cut off within the record", async () => {
    const text = await readFile(file, "utf8");
    expect(redactRecording(text.slice(0, text.indexOf("MADEUPKEY")))).not.toMatch(RAW);
  });

  it("is played and recorded without the record", async () => {
    const playing = startCommand(["play", file, "--loop", "--speed", "1000", "--export-port", "0"]);
    const url = addressIn(await playing.firstOutput, "ws");
    const viewer = await watch(url);
    await viewer.received((await readFile(file, "utf8")).split("\n").length);
    expectRedacted(viewer.texts.join());
    const copy = join(await folderOf({}), "copy.ndjson");
    await runCommand(["record", url, "--output", copy]);
    expectRedacted(await readFile(copy, "utf8"));
  });

  it("is relayed without the record", async () => {
    const exporter = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    onTestFinished(() => exporter.close());
    await once(exporter, "listening");
    const connected = new Promise<WebSocket>((resolve) => exporter.once("connection", resolve));
    const { port } = exporter.address() as AddressInfo;
    const page = await folderOf({ "index.html": "<html><head></head></html>" });
    const ports = ["--port", "0", "--export-port", "0", "--json"];
    const relay = startCommand(["relay", `ws://127.0.0.1:${port}`, ...ports], page);
    const { exporter: url } = JSON.parse(await relay.firstOutput) as { exporter: string };
    const upstream = await connected;
    const viewer = await watch(url);
    const recording = parseRecording(await readFile(file, "utf8"));
    const frames = recording.ok ? recording.value.frames : [];
    for (const { wire } of frames) upstream.send(wire);
    await viewer.received(frames.length);
    expectRedacted(viewer.texts.join());
  });
});
