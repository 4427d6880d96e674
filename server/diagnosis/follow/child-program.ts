/** Runs ssh or kubectl so that it can't prompt, can't hang unnoticed, and leaves nothing behind. */
import { spawn } from "node:child_process";
import type { Writable } from "node:stream";
import { displayText } from "#viewer/core/base/index.ts";

/** A program failed. The message is the reason, in the program's own words if it printed any. */
export class ProgramError extends Error {
  isNotInstalled = false;
}

export interface ChildProgram {
  readonly input: Writable;
  /** The next piece of stdout; undefined after a successful end. Throws a `ProgramError`. */
  next(timeoutMs?: number): Promise<Buffer | undefined>;
  kill(): void;
}

export const PROGRAM_TIMEOUT_MS = 15_000;
const STDERR_KEPT = 4_096;
/** How long to wait for stderr after exit: a grandchild process may hold it open. */
const STDERR_WAIT_MS = 500;
/**
 * Except on Windows, a program runs in its own session. It then has no terminal to prompt on, and
 * can be killed together with its children.
 */
const HAS_SESSIONS = process.platform !== "win32";

export function startProgram(
  name: string,
  words: readonly string[],
  stop: AbortSignal,
): ChildProgram {
  stop.throwIfAborted();
  const child = spawn(name, words, { detached: HAS_SESSIONS, windowsHide: true });
  let stderr = "";
  let failure: ProgramError | undefined;

  const kill = (): void => {
    stop.removeEventListener("abort", kill);
    try {
      if (child.exitCode === null && child.signalCode === null && child.pid !== undefined) {
        process.kill(HAS_SESSIONS ? -child.pid : child.pid, "SIGKILL");
      }
    } catch {
      // The program has just ended by itself.
    }
    for (const stream of [child.stdin, child.stdout, child.stderr]) stream.destroy();
  };

  stop.addEventListener("abort", kill);
  child.stdin.on("error", () => {});
  child.stderr.on("data", (bytes: Buffer) => {
    stderr = (stderr + String(bytes)).slice(-STDERR_KEPT);
  });

  const ended = new Promise<void>((resolve) => {
    child.once("error", (error: NodeJS.ErrnoException) => {
      const isNotInstalled = error.code === "ENOENT";
      failure = new ProgramError(isNotInstalled ? `${name} is not installed` : error.message);
      failure.isNotInstalled = isNotInstalled;
      resolve();
    });
    child.once("exit", () => setTimeout(resolve, STDERR_WAIT_MS).unref());
    child.once("close", () => resolve());
  });

  // Node throws away the output of a program that has ended, unless somebody listens for it.
  child.stdout.on("readable", () => {});
  const pieces: AsyncIterator<Buffer> = child.stdout[Symbol.asyncIterator]();

  const next = async (timeoutMs?: number): Promise<Buffer | undefined> => {
    const giveUp = (): void => {
      failure = new ProgramError(`no answer in ${(timeoutMs ?? 0) / 1_000} s`);
      kill();
    };

    const timer = timeoutMs === undefined ? undefined : setTimeout(giveUp, timeoutMs);
    try {
      const piece = await pieces.next().catch(() => undefined);
      stop.throwIfAborted();
      if (piece?.done === false) return piece.value;
      await ended;
      kill();
      stop.throwIfAborted();
      if (failure === undefined && child.exitCode === 0) return undefined;
      const code = child.exitCode ?? child.signalCode;
      throw failure ?? new ProgramError(lastLineOf(stderr) ?? `${name} exited with ${code}`);
    } finally {
      clearTimeout(timer);
    }
  };

  return { input: child.stdin, next, kill };
}

function lastLineOf(stderr: string): string | undefined {
  const line = stderr.split(/[\r\n]/).findLast((text) => /\w/.test(text));
  return line && displayText(line.trim().replace(/^(?:ssh|error): |\.$/g, ""), 300);
}
