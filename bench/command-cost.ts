/** Runs a command, and measures its time and memory. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const COMMAND = fileURLToPath(new URL("../../server/cli.js", import.meta.url));
/** Linux counts processor time in hundredths of a second. */
export const TICK_MS = 10;

export interface Cost {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly memoryMb: number;
}

export type Words = readonly [program: string, ...string[]];

export function ownCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Of all processes that this one has waited for. */
function childrenCpuMs(): number {
  const fields = readFileSync("/proc/self/stat", "utf8").replace(/.*\) /, "").split(" ");
  return (Number(fields[13]) + Number(fields[14])) * TICK_MS;
}

/** The output is read: grep stops at its first match if that goes to /dev/null. */
export function run([program, ...words]: Words, home: string): Cost {
  const cpu = childrenCpuMs();
  const began = performance.now();

  const { status, output, error } = spawnSync(program, words, {
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    maxBuffer: Infinity,
    env: { PATH: process.env["PATH"], HOME: home, LC_ALL: "C" },
  });

  const wallMs = performance.now() - began;
  if (status !== 0 || output[1]?.length === 0) {
    throw new Error(`${program} failed: ${error?.message ?? String(output[2])}`);
  }

  return { wallMs, cpuMs: childrenCpuMs() - cpu, memoryMb: Number(String(output[3])) / 1_000 };
}
