/** Runs a command inside the test, without a process of its own. */
import { onTestFinished } from "vitest";
import { runCommandLine } from "#server/cli/program.ts";
import { type Io, escapedLinesTo } from "#server/shared/io.ts";

export interface RunningCommand {
  readonly out: string[];
  readonly err: string[];
  /** Resolves when there is a line on stdout. */
  readonly firstOutput: Promise<string>;
  /** Resolves when there is a line on stderr. */
  readonly firstError: Promise<string>;
  readonly code: Promise<number>;
  stop(): void;
}

export function startCommand(
  words: readonly string[],
  pageFolder = "/nowhere",
  process: Partial<Io> = {},
): RunningCommand {
  const stopping = new AbortController();
  onTestFinished(() => stopping.abort());
  const out: string[] = [];
  const err: string[] = [];
  let resolveOutput = (_line: string): void => {};
  let resolveError = (_line: string): void => {};
  const firstOutput = new Promise<string>((resolve) => {
    resolveOutput = resolve;
  });
  const firstError = new Promise<string>((resolve) => {
    resolveError = resolve;
  });

  const lines = escapedLinesTo({
    out(line) {
      out.push(line);
      resolveOutput(line);
    },
    err(line) {
      err.push(line);
      resolveError(line);
    },
  });

  const io = {
    ...lines,
    stop: stopping.signal,
    ...process,
  };

  const code = runCommandLine(words, io, { version: "1.2.3", pageFolder });
  return { out, err, firstOutput, firstError, code, stop: () => stopping.abort() };
}

export async function runCommand(
  words: readonly string[],
  process: Partial<Io> = {},
): Promise<{ code: number; out: string; err: string }> {
  const running = startCommand(words, undefined, process);
  const code = await running.code;
  return { code, out: running.out.join("\n"), err: running.err.join("\n") };
}

/** The output as one line. Where it wraps depends on the length of the paths in it. */
export function unwrapped(output: string): string {
  return output.replaceAll(/\s+/g, " ");
}

/** The first address of that scheme in the line. */
export function addressIn(line: string, scheme: string): string {
  return new RegExp(`${scheme}://\\S+`).exec(line)?.[0] ?? "";
}
