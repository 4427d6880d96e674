/** Programs that compiled with the types of an earlier release still compile. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const PROGRAMS = {
  "0.6.0 reads details as text": `
    export const isReply = (message: Message) =>
      message.type === "event" && message.data.details.endsWith("-reply");
    export const count = (counts: Record<string, number>, event: EventData) =>
      counts[event.details]++;`,
  "0.7.0 writes any JSON there": `
    export const events: EventData[] = [{ type: "heartbeat", term: 3 }, ["mkdir"], 7, true, "ping"]
      .map((details) => ({ source: "a", target: "b", details }));
    export const message: Message =
      { type: "event", data: { source: "a", target: "b", details: { type: "vote" } } };`,
};

test.each(Object.entries(PROGRAMS))("a program for %s", { tags: "long" }, (_, program) => {
  const cwd = mkdtempSync(join(tmpdir(), "raftglass-types-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync("clients/export-api/messages.d.ts", join(cwd, "messages.d.ts"));
  const imports = 'import type { EventData, Message } from "./messages.js";';
  writeFileSync(join(cwd, "program.ts"), imports + program);

  const command = [
    resolve("node_modules/typescript/bin/tsc"),
    "--strict",
    "--noEmit",
    "program.ts",
  ];

  const { status, stdout } = spawnSync(process.execPath, command, { cwd, encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
