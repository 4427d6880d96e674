/** Starts real servers as processes on free ports, and ends them with the test. */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readFileSync, readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { IS_TIMED } from "./timed.ts";

export interface ServerProcess {
  readonly pid: number;
  /** Resolves when the process has ended, however it came to that. */
  readonly ended: Promise<void>;
  readonly isRunning: () => boolean;
  readonly signal: (signal: NodeJS.Signals) => void;
}

const running = new Set<ChildProcess>();
// Should the tests themselves be ended, nothing of theirs stays behind.
process.on("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

export interface ServerProcessOptions {
  readonly program: string;
  readonly words: readonly string[];
  /** Its output goes there, at the end of what is there. */
  readonly logFile: string;
  readonly environment?: Readonly<Record<string, string>>;
}

export function startServer({
  program,
  words,
  logFile,
  environment,
}: ServerProcessOptions): ServerProcess {
  const log = openSync(logFile, "a");
  const env = { ...process.env, ...environment };
  const child = spawn(program, words, { stdio: ["ignore", log, log], env });
  closeSync(log);
  running.add(child);

  const ended = new Promise<void>((resolve) => {
    const gone = (): void => {
      running.delete(child);
      resolve();
    };
    child.once("exit", gone);
    child.once("error", gone);
  });

  onTestFinished(async () => {
    // A process that was stopped ends by this signal too.
    child.kill("SIGKILL");
    await ended;
  });

  return {
    pid: child.pid ?? 0,
    ended,
    isRunning: () => running.has(child),
    signal: (signal) => void child.kill(signal),
  };
}

/** A folder that vanishes with the test. */
export async function freeFolder(parent: string = tmpdir()): Promise<string> {
  const folder = await mkdtemp(join(parent, "raftglass-cluster-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

/** Processor time of all threads of a process so far, in milliseconds. Linux alone tells. */
export function processorTime(pid: number): number {
  const tasks = `/proc/${pid}/task`;
  return readdirSync(tasks)
    .map((task) => Number(readFileSync(`${tasks}/${task}/schedstat`, "utf8").split(" ")[0]) / 1e6)
    .reduce((sum, time) => sum + time, 0);
}

/** The limit of a wait. It only matters when a test fails, so it allows for a very busy machine. */
export const TIMEOUT_MS = 60_000;
const RETRY_MS = IS_TIMED ? 20 : 100;

/** Retries until `ask` returns a value. Fails with `what` after the limit, even if `ask` hangs. */
export async function eventually<T>(
  what: string,
  ask: () => Promise<T | undefined> | T | undefined,
  withinMs = TIMEOUT_MS,
): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`waited ${withinMs} ms for ${what}`)), withinMs);
  });
  try {
    for (;;) {
      const value = await Promise.race([ask(), timeout]);
      if (value !== undefined) return value;
      await Promise.race([sleep(RETRY_MS), timeout]);
    }
  } finally {
    clearTimeout(timer);
  }
}

export function sleep(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}
