/** Reads files in a worker, or in the page itself if no worker starts. */
import { BatchedEntries } from "#workbench/app/files/reading/batched-entries.ts";
import type { OpenLogs } from "#diagnosis/app/play-logs.ts";
import type { OpenedFile } from "#workbench/app/store/index.ts";
import type { LoadingTask } from "#workbench/app/files/open/loading-progress.ts";
import { StoredRecording } from "#workbench/app/files/reading/stored-recordings.ts";
import type { EntrySource } from "#workbench/app/files/reading/entry-reader.ts";
import type {
  FilesRefused,
  OpenReadingPort,
  ReadingAnswers,
  ReadingEvent,
  ReadingPort,
  ReadingRequest,
} from "./file-reader.ts";

type FilesRead =
  | { readonly type: "recording"; readonly entries: EntrySource; readonly stored: StoredRecording }
  | OpenLogs
  | FilesRefused;

type Progress = Pick<LoadingTask, "addBytes" | "signal">;

/** Reads the files, and says what they hold. Returns undefined if the viewer stops the loading. */
export async function readFiles(
  files: readonly OpenedFile[],
  task: Progress,
  open: Promise<OpenReadingPort | undefined> = loadReadingWorker(),
): Promise<FilesRead | undefined> {
  const openWorker = await open;
  const read = openWorker && (await readThrough(openWorker, files, task));
  if (read !== undefined || task.signal.aborted) return read;
  // No worker has started, so the page reads the files itself.
  return readThrough((await import("./file-reader.ts")).openHere, files, task);
}

/**
 * Loads the code that starts the worker. It is a separate module, because the worker's script has
 * no address in a page without workers.
 */
function loadReadingWorker(): Promise<OpenReadingPort | undefined> {
  if (typeof Worker === "undefined") return Promise.resolve(undefined);
  return import("./port-to-worker.ts").then(
    ({ openReadingWorker }) => openReadingWorker,
    () => undefined,
  );
}

/**
 * Reads the files through one port. Returns undefined if the viewer stops the loading, or the
 * worker does not start.
 */
async function readThrough(
  open: OpenReadingPort,
  files: readonly OpenedFile[],
  { addBytes, signal }: Progress,
): Promise<FilesRead | undefined> {
  if (signal.aborted) return undefined;
  const reading = new Reading(open, addBytes);
  const stop = (): void => reading.close();
  signal.addEventListener("abort", stop);
  const found = await reading.ask({ type: "open", files });
  signal.removeEventListener("abort", stop);
  if (found?.type === "logs") return { ...found, reading };

  if (found?.type !== "recording") {
    reading.close();
    return found;
  }

  const stored = new StoredRecording(
    () => files[0]?.data ?? new Blob(),
    async function* () {
      yield* (await import("./file-reader.ts")).readAgain(files);
    },
  );

  stored.start = found.start;
  stored.loops = found.loops;
  stored.isPrinted = found.isPrinted;
  stored.first = found.first;

  return { type: "recording", entries: new BatchedEntries(found.result, reading, stored), stored };
}

/** The page's end of the connection to a `FilesReader`. */
class Reading {
  /** Why the reader crashed, in the browser's words. */
  failure: string | undefined;
  #port: ReadingPort | undefined;
  readonly #waiting: ((answer: ReadingEvent | undefined) => void)[] = [];

  constructor(open: OpenReadingPort, onBytes: (length: number) => void) {
    const onEvent = (event: ReadingEvent): void =>
      event.type === "progress" ? onBytes(event.length) : this.#waiting.shift()?.(event);
    try {
      this.#port = open(onEvent, (reason) => {
        if (this.#port !== undefined) this.failure = reason;
        this.close();
      });
    } catch {
      // The page's policy forbids the worker: no request gets an answer.
    }
  }

  /**
   * Sends a request. Resolves to its answer, or to undefined if the reader crashes or is closed.
   */
  ask<Request extends ReadingRequest>(
    request: Request,
  ): Promise<ReadingAnswers[Request["type"]] | undefined> {
    return new Promise((resolve) => {
      if (this.#port === undefined) return resolve(undefined);
      this.#waiting.push((answer) => resolve(answer as ReadingAnswers[Request["type"]]));
      this.#port.send(request);
    });
  }

  close(): void {
    this.#port?.close();
    this.#port = undefined;
    for (const resolve of this.#waiting.splice(0)) resolve(undefined);
  }
}
