/** How soon the built command line prints its first word: `npm run verify -- cost`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { freePorts } from "./support/free-ports.ts";
import { freeFolder } from "./support/servers.ts";

const CLI = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));

beforeAll(() => {
  if (!existsSync(CLI)) throw new Error("The command line is not built: npm run build.");
});

/** Milliseconds from the start of a program to its first word on a terminal. */
async function firstWord(words: readonly string[]): Promise<number> {
  const began = performance.now();
  const line = [process.execPath, ...words].map((word) => `'${word}'`).join(" ");

  // A terminal of its own, as a person has.
  const child = spawn("script", ["-qec", line, "/dev/null"]);
  const ended = once(child, "exit");
  await once(child.stdout, "data");
  const took = performance.now() - began;
  child.kill("SIGTERM");
  await ended;

  return took;
}

/** Node alone, saying one word. */
const BARE = ["-e", "console.log(1)"];
const RUNS = 5;
/** The promise, where a bare Node starts as soon as it does on a machine at rest. */
const PROMISED_MS = 100;
const BARE_MS = 40;

it("has something on the screen within 100 ms, where a bare Node takes 40 ms", async () => {
  const [port = 0] = await freePorts(1);
  const nobody = `ws://127.0.0.1:${port}`;

  const commands = {
    help: [CLI, "--help"],
    demo: [CLI, "demo", "--port", "0", "--export-port", "0"],
    record: [CLI, "record", nobody, "-o", join(await freeFolder(), "run.ndjson")],
    doctor: [CLI, "doctor", nobody],
  };
  for (const [name, words] of Object.entries(commands)) {
    // In turn with the bare one, so that a busy machine slows down both.
    const ours: number[] = [];
    const bare: number[] = [];
    for (let n = 0; n < RUNS; n += 1) {
      ours.push(await firstWord(words));
      bare.push(await firstWord(BARE));
    }

    const took = median(ours);
    const least = median(bare);
    console.log(
      `${name}: first word after ${took.toFixed(0)} ms, bare Node ${least.toFixed(0)} ms`,
    );
    expect(took / least).toBeLessThan(PROMISED_MS / BARE_MS);
  }
});

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
