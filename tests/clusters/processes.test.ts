/** The built command line as a process: killed, interrupted and piped. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { eventually, freeFolder, sleep } from "./support/servers.ts";
import { parseRecording } from "../support/core/parse-recording.ts";

const CLI = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));

beforeAll(() => {
  if (!existsSync(CLI)) throw new Error("The command line is not built: npm run build.");
});

interface Program {
  readonly child: ChildProcessWithoutNullStreams;
  /** All that it said so far, on either stream. */
  readonly said: () => string;
  readonly code: Promise<number | null>;
}

function run(...words: readonly string[]): Program {
  const child = spawn(process.execPath, [CLI, ...words]);
  onTestFinished(() => void child.kill("SIGKILL"));
  let said = "";
  const collect = (part: Buffer): void => {
    said += part.toString();
  };
  child.stdout.on("data", collect);
  child.stderr.on("data", collect);

  // At "exit", its last output may not have been read yet.
  const code = once(child, "close").then(([exitCode]) => exitCode as number | null);
  return { child, said: () => said, code };
}

async function addressOf(program: Program): Promise<string> {
  return eventually("an address", () => /ws:\/\/[0-9.]+:[0-9]+/.exec(program.said())?.[0]);
}

it("record loses no line but the last when it is killed", async () => {
  const daemon = run("demo", "--port", "0", "--export-port", "0", "--speed", "20");
  const file = join(await freeFolder(), "run.ndjson");
  const recording = run("record", await addressOf(daemon), "-o", file);
  const lines = (): readonly string[] =>
    existsSync(file) ? readFileSync(file, "utf8").split("\n") : [];
  await eventually("a thousand lines", () => (lines().length > 1_000 ? true : undefined));
  const before = lines().slice(0, -1);
  recording.child.kill("SIGKILL");
  await recording.code;
  const after = lines();
  expect(after.slice(0, before.length)).toEqual(before);
  const read = parseRecording(after.join("\n"));
  if (!read.ok) throw new Error(read.error);

  // All is whole but, perhaps, what it was writing.
  expect(read.value.complaints.length).toBeLessThanOrEqual(after.at(-1) === "" ? 0 : 1);
  expect(read.value.frames.length).toBeGreaterThanOrEqual(before.length - 1);
});

it("ends cleanly with the first Ctrl-C, and at once with the second", async () => {
  const clean = run("demo", "--port", "0", "--export-port", "0");
  await addressOf(clean);
  clean.child.kill("SIGINT");
  expect(await clean.code).toBe(0);
  expect(clean.said()).toContain("Stopping. Press Ctrl-C again to stop at once.");

  const stuck = run("demo", "--port", "0", "--export-port", "0");
  const { hostname, port } = new URL(await addressOf(stuck));

  // A viewer that answers no goodbye keeps it for a second.
  const viewer = connect(Number(port), hostname);
  onTestFinished(() => void viewer.destroy());

  viewer.write(
    `GET / HTTP/1.1\r\nHost: ${hostname}:${port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n",
  );

  await once(viewer, "data");
  stuck.child.kill("SIGINT");
  await once(stuck.child.stderr, "data");

  // Any sooner would count as the same press. It is frozen meanwhile, or on a busy machine it
  // could finish by itself before the second one.
  stuck.child.kill("SIGSTOP");
  await sleep(500);
  stuck.child.kill("SIGINT");
  stuck.child.kill("SIGCONT");
  expect(await stuck.code).toBe(130);
});

it("record stops when nobody reads on", async () => {
  const daemon = run("demo", "--port", "0", "--export-port", "0");
  const recording = run("record", await addressOf(daemon));
  await eventually("a frame", () => (recording.said().includes('"f"') ? true : undefined));
  recording.child.stdout.destroy();
  expect(await recording.code).toBe(0);
});
