/** Runs the exporter that the guide prints. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { decode } from "#viewer/core/protocol/index.ts";
import { addressIn, runCommand } from "../support/server/run-command.ts";
import { schemaErrors } from "./schema-errors.ts";

const SAMPLE = "samples/exporter.mjs";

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

it("reports a write and a value with the code that the guide adds", async () => {
  const blocks = readFileSync("docs/guides/exporter.md", "utf8").match(/(?<=```js\n).*?(?=```)/gs);
  const words = ["--input-type=module", "--eval", blocks!.join("\n")];
  const exporter = spawn(process.execPath, words, { env: { ...process.env, EXPORT_PORT: "0" } });
  onTestFinished(() => void exporter.kill());
  const url = addressIn(String(await once(exporter.stdout, "data")).trim(), "ws");
  const viewer = new WebSocket(url);
  onTestFinished(() => viewer.terminate());
  const wire = String((await once(viewer, "message"))[0]);
  expect(schemaErrors([JSON.parse(wire)])).toEqual([]);

  const own = {
    raft: { stored: "x = 7", logTerms: "1:1 3:2", lastEntries: [{ label: "x = 7" }] },
    requests: [{ value: "7", answer: "ok", outcome: "committed" }],
  };

  expect(decode(wire)).toMatchObject([{ value: { nodes: [own, {}, {}] } }]);
});
