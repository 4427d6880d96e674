/** Starts the worker threads that read log files in parallel with the main thread. */
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { Threads } from "#diagnosis/core/logs/index.ts";

export interface ThreadRequest {
  readonly path: string;
  readonly name: string;
  readonly size: number;
  /** How many facts the memory has room for. */
  readonly room: number;
}

/** The size of a thread's young-generation heap. V8's default of 48 MB would be barely faster. */
const YOUNG_MB = 6;

export function readingThreads(script: URL): Threads<ThreadRequest> {
  return {
    most: availableParallelism() - 1,
    now: () => performance.now(),
    start(onEvent) {
      const worker = new Worker(script, { resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB } });
      worker.on("message", onEvent);
      worker.on("error", () => undefined);
      worker.on("exit", () => onEvent({ type: "lost" }));
      return { send: (file) => worker.postMessage(file, []), close: () => void worker.terminate() };
    },
  };
}
