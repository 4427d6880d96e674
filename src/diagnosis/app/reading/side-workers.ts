/** The workers that read some of the log files while the first worker reads the others. */
import { type ThreadEvent, type Threads, readAlone } from "#diagnosis/core/logs/index.ts";
import type { OpenedFile } from "#workbench/app/store/index.ts";
import { namedBytes } from "#workbench/app/files/reading/blob-bytes.ts";

export interface SideRequest extends OpenedFile {
  readonly type: "aside";
  readonly size: number;
}

export function sideWorkers(script: string): Threads<SideRequest> {
  return {
    most: typeof Worker === "undefined" ? 0 : navigator.hardwareConcurrency - 1,
    now: () => performance.now(),
    start(onEvent) {
      const worker = new Worker(script, { type: "module" });
      worker.addEventListener("message", ({ data }: MessageEvent<ThreadEvent>) => onEvent(data));
      worker.addEventListener("error", (event) => {
        // Keep the error from propagating to the worker that started this one.
        event.preventDefault();
        onEvent({ type: "lost" });
      });
      return { send: (file) => worker.postMessage(file, []), close: () => worker.terminate() };
    },
  };
}

/**
 * Reads one file in a side worker. A file that needs unpacking or decoding is left to the first
 * worker, which must keep its text.
 */
export async function readAside(
  file: SideRequest,
  send: (event: ThreadEvent) => void,
): Promise<void> {
  const spare: ArrayBufferLike[] = [];
  const bytes = namedBytes(file, (length) => send({ type: "progress", length }), spare);
  const onUsed = ({ buffer }: Uint8Array): void => {
    spare[0] = buffer;
  };

  send(
    await readAlone(bytes, new Date().getFullYear(), {
      now: Date.now,
      onUsed,
      takesOnlyPlain: true,
    }),
  );
}
