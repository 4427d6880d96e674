/** Runs the exporter that the guide prints. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { decode } from "#viewer/core/protocol/index.ts";
import { addressIn, runCommand } from "../support/server/run-command.ts";
import { tryToWatch, watch } from "../support/server/test-viewer.ts";
import { schemaErrors } from "./schema-errors.ts";

const SAMPLE = "samples/exporter.mjs";

/** Runs an exporter's source, and returns its port. */
async function startCopy(source: string): Promise<string> {
  const words = ["--input-type=module", "--eval", source];
  const exporter = spawn(process.execPath, words, { env: { ...process.env, EXPORT_PORT: "0" } });
  onTestFinished(() => void exporter.kill());
  return new URL(addressIn(String(await once(exporter.stdout, "data")).trim(), "ws")).port;
}

it("is printed in full by the guide", () => {
  expect(readFileSync("docs/guides/exporter.md", "utf8")).toContain(readFileSync(SAMPLE, "utf8"));
});

it("shows a sound cluster in valid messages, until Enter stops a member", async () => {
  const exporter = spawn(process.execPath, [SAMPLE], { env: { ...process.env, EXPORT_PORT: "0" } });
  onTestFinished(() => void exporter.kill());
  const url = addressIn(String(await once(exporter.stdout, "data")).trim(), "ws");
  const messages: { readonly type: string }[] = [];
  const viewer = new WebSocket(url);
  onTestFinished(() => viewer.terminate());
  viewer.on("message", (data: Buffer) =>
    messages.push(JSON.parse(String(data)) as { type: string }),
  );

  const doctor = await runCommand(["doctor", url, "--second-client", "--wait", "30"]);
  expect(doctor.code).toBe(0);

  expect(doctor.out.match(/(?<=^noted +fields +)\S.*/gm)).toEqual([
    "No node has `raft.term`.",
    "No node has `raft.commitIndex`.",
    "No node has `raft.lastLogIndex`.",
    "No event has `payload`.",
  ]);

  const sound = await runCommand(["status", url]);
  expect([sound.code, sound.out]).toEqual([0, expect.stringContaining("node-1")]);

  exporter.stdin.write("\n");
  await expect.poll(() => messages.map(({ type }) => type)).toContain("nodechange");
  const degraded = await runCommand(["status", url]);
  expect([degraded.code, degraded.out]).toEqual([4, expect.stringContaining("node-3")]);
  expect(schemaErrors(messages)).toEqual([]);
});

it("refuses other sites' pages, and admits programs, loopback and its own host", async () => {
  const url = `ws://127.0.0.1:${await startCopy(readFileSync(SAMPLE, "utf8"))}`;
  const host = "raft.example:10100";

  const strangers = [
    "other.test",
    "localhost.other.test",
    "127.0.0.1.other.test",
    "a.raft.example",
  ];
  for (const origin of [...strangers.map((name) => `http://${name}`), "null", "file://"]) {
    expect(await tryToWatch(url, { host, origin }), origin).toMatchObject({ status: 403 });
  }

  await (await watch(url, { host })).received(1);
  for (const name of ["localhost:5173", "127.0.0.1:10101", "127.0.0.2", "[::1]", "raft.example"]) {
    await (await watch(url, { host, origin: `http://${name}` })).received(1);
  }
});

const outerAddress = Object.values(networkInterfaces())
  .flatMap((found) => found ?? [])
  .find(({ internal, family }) => !internal && family === "IPv4")?.address;

it.runIf(outerAddress)("answers status when a copy listens at another address", async () => {
  const source = readFileSync(SAMPLE, "utf8").replace('"127.0.0.1"', `"${outerAddress}"`);
  const { code, out } = await runCommand(["status", `${outerAddress}:${await startCopy(source)}`]);
  expect([code, out]).toEqual([0, expect.stringContaining("Healthy: node-1")]);
});

it("reports a write and a value with the code that the guide adds", async () => {
  const blocks = readFileSync("docs/guides/exporter.md", "utf8").match(/(?<=```js\n).*?(?=```)/gs);
  const viewer = new WebSocket(`ws://127.0.0.1:${await startCopy(blocks!.join("\n"))}`);
  onTestFinished(() => viewer.terminate());
  const wire = String((await once(viewer, "message"))[0]);
  expect(schemaErrors([JSON.parse(wire)])).toEqual([]);

  const own = {
    raft: { stored: "x = 7", logTerms: "1:1 3:2", lastEntries: [{ label: "x = 7" }] },
    requests: [{ value: "7", answer: "ok", outcome: "committed" }],
  };

  expect(decode(wire)).toMatchObject([{ value: { nodes: [own, {}, {}] } }]);
});
