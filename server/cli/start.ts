/** Runs the program in this process: connects its output, signals and exit code. */
import { fstatSync } from "node:fs";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import {
  EXIT,
  type Installation,
  escapedBatchesTo,
  escapedLinesTo,
  escapedPartsTo,
  writeProblem,
} from "../shared/io.ts";
import { progressLine } from "../shared/progress-line.ts";
import { listenForSignals } from "../shared/signals.ts";
import { runCommandLine } from "./program.ts";

const LARGE_HEAP_BYTES = 40e6;
/** By so many percent a large heap may grow between two collections. */
const GROWTH = { whileReading: 40, afterwards: 5 } as const;

/**
 * V8 would let the heap grow to four times what is in use before it collects the garbage. A small
 * heap is left alone, which is faster. Returns a function to call when the reading has ended.
 */
function collectSoonerOnceLarge(): () => void {
  const growBy = (percent: number): void => {
    clearInterval(timer);
    setFlagsFromString(`--heap-growing-percent=${percent}`);
  };
  const timer = setInterval(() => {
    if (getHeapStatistics().used_heap_size >= LARGE_HEAP_BYTES) growBy(GROWTH.whileReading);
  }, 50).unref();
  return () => growBy(GROWTH.afterwards);
}

export async function start(installed: Installation, threadScript: URL): Promise<void> {
  const readsLogs = ["history", "status"].includes(process.argv[2] ?? "");
  const saveMemory = readsLogs ? collectSoonerOnceLarge() : undefined;
  const stopping = new AbortController();
  const unread = new AbortController();
  const progress = progressLine(process.stderr, () => performance.now());
  const to =
    (stream: NodeJS.WriteStream) =>
    (line: string): void => {
      progress("");
      stream.write(`${line}\n`);
    };
  const lines = escapedLinesTo({ out: to(process.stdout), err: to(process.stderr) });
  const write = (text: string): Promise<void> => {
    progress("");
    // The listener below gets any error.
    return new Promise((resolve) => void process.stdout.write(text, () => resolve()));
  };
  const io = {
    ...lines,
    outAll: escapedBatchesTo(write),
    outInParts: escapedPartsTo(write),
    progress,
    saveMemory,
    threadScript,
    stop: stopping.signal,
    stopAtOnce: () => removeListeners(),
    isTerminal: process.stdout.isTTY,
    columns: process.stdout.columns || undefined,
    isMerged: process.stdout.isTTY || goTogether(),
    stdoutClosed: unread.signal,
  };
  let exitCode: number = EXIT.done;
  // A server keeps running even if nobody reads its output.
  process.stdout.on("error", (error) => {
    const why = writeProblem(error);
    if (why !== undefined && !unread.signal.aborted) {
      io.err(`Stdout can't be written: ${why}.`);
      exitCode = EXIT.failed;
      process.exitCode = exitCode;
    }
    unread.abort(error);
  });
  process.stderr.on("error", () => {});

  const removeListeners = listenForSignals(process, () => performance.now(), {
    first(signal) {
      io.err(signal === "SIGINT" ? "Stopping. Press Ctrl-C again to stop at once." : "Stopping.");
      stopping.abort();
    },
    second: (exitCode) => process.exit(exitCode),
  });

  const code = await runCommandLine(process.argv.slice(2), io, installed);
  progress("");
  process.exitCode = code === EXIT.done ? exitCode : code;
  removeListeners();
}

/** Whether stdout and stderr are one file or pipe, as after `2>&1`. Windows numbers no pipes. */
function goTogether(): boolean {
  try {
    const [out, err] = [fstatSync(1, { bigint: true }), fstatSync(2, { bigint: true })];
    return out.ino !== 0n && out.ino === err.ino && out.dev === err.dev;
  } catch {
    return false;
  }
}
