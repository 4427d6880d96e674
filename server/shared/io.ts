/** The process as a command sees it, so that tests can run commands without one. */
import type { Readable } from "node:stream";
import { terminalText } from "#viewer/core/base/index.ts";

export interface Io {
  /** Prints a line to stdout, for scripts. Control characters are escaped. */
  out(line: string, style?: { readonly isBold: boolean }): void;
  /** Like `out`, for a line that is too long to hold at once. */
  readonly outInParts?: (parts: Iterable<string>) => Promise<void>;
  /** Like `out` for each of many lines, with few writes. */
  readonly outAll?: (lines: Iterable<string>) => Promise<void>;
  /** Prints a line to stderr, for the user. Control characters are escaped. */
  err(line: string): void;
  /** Prints a line to stdout without escaping it. Don't use this if stdout is a terminal. */
  data(line: string): void;
  /** Shows how far a slow command is, on a terminal, until the next output or an empty text. */
  readonly progress?: (text: string) => void;
  /**
   * Makes V8 collect garbage sooner. Call it before a long computation, when no timer can watch the
   * heap.
   */
  readonly saveMemory?: (() => void) | undefined;
  /** The script of the threads that read logs; absent in tests. */
  readonly threadScript?: URL;
  /** Aborted when the user asks to stop. */
  readonly stop: AbortSignal;
  /**
   * Lets signals kill the process directly. Call it before a long computation, which blocks their
   * listeners.
   */
  readonly stopAtOnce?: () => void;
  /** Replaces the process's own stdin. */
  readonly input?: Readable;
  /** Stdout is a terminal. */
  readonly isTerminal?: boolean;
  /** The terminal's width, if stdout is one. */
  readonly columns?: number | undefined;
  /** Stdout and stderr go to the same terminal, file or pipe. */
  readonly isMerged?: boolean;
  /** Aborted with the error when stdout can't be written any more. */
  readonly stdoutClosed?: AbortSignal;
}

const BATCH_LINES = 500;

/** Writes lines unchanged. */
interface Streams {
  readonly out: (line: string) => void;
  readonly err: (line: string) => void;
}

/**
 * The only way to the output streams. Names, addresses and frames from outside may hold control
 * characters that move the cursor, set a title or reverse text, so every line is escaped here.
 */
export function escapedLinesTo({ out, err }: Streams): Pick<Io, "out" | "err" | "data"> {
  return {
    out: (line, style) =>
      out(style?.isBold === true ? `\u001b[1m${terminalText(line)}\u001b[0m` : terminalText(line)),
    err: (line) => err(terminalText(line)),
    data: out,
  };
}

/**
 * Escapes and writes one long line in parts. It awaits each write, or a slow pipe would buffer them
 * all.
 */
export function escapedPartsTo(
  write: (text: string) => Promise<void>,
): NonNullable<Io["outInParts"]> {
  return async (parts) => {
    for (const part of parts) await write(terminalText(part));
    await write("\n");
  };
}

/** Escapes many lines, and writes them in batches. */
export function escapedBatchesTo(
  write: (text: string) => Promise<void>,
): NonNullable<Io["outAll"]> {
  return async (lines) => {
    const batch: string[] = [];
    for (const line of lines) {
      if (batch.push(terminalText(line)) === BATCH_LINES) {
        await write(`${batch.splice(0).join("\n")}\n`);
      }
    }
    if (batch.length > 0) await write(`${batch.join("\n")}\n`);
  };
}

export function eachLine(text: string, say: (line: string) => void): void {
  for (const line of text.trimEnd().split("\n")) say(line);
}

export const EXIT = {
  done: 0,
  failed: 1,
  usage: 2,
  /** `status` can't tell whether the cluster is healthy. */
  unknown: 3,
  /** A property of Raft was violated in a simulation. */
  violation: 4,
  /** `status`, `check` or `doctor` found a problem. */
  wrong: 4,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** Prints why a command can't go on, and returns its exit code. */
export function exitWith(io: Io, sentence: string, code: ExitCode = EXIT.failed): ExitCode {
  io.err(sentence);
  return code;
}

/** Why stdout can't be written; undefined if its reader is gone, as after `| head -1`. */
export function writeProblem(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("code" in error)) return undefined;
  // Only system errors have a string as their code.
  return typeof error.code === "string" && error.code !== "EPIPE" ? error.message : undefined;
}

/** Resolves when the user asks to stop. */
export function untilStopped(stop: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (stop.aborted) {
      resolve();
    } else {
      stop.addEventListener("abort", () => resolve(), { once: true });
    }
  });
}

/** The installed program, as its commands see it. */
export interface Installation {
  readonly version: string;
  /** The folder of the built page. */
  readonly pageFolder: string;
  /** The path of the script that was run; absent in tests. */
  readonly script?: string;
}

/** What a command's action needs from the program. */
export interface CommandContext {
  readonly io: Io;
  readonly installed: Installation;
  readonly ended: (exitCode: ExitCode) => void;
}
