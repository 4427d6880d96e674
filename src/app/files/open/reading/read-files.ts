/** Reads files in a worker, and gives the page the entries of a recording batch by batch. */
import type { Result } from "../../../../core/base/index.ts";
import type { RecordingEntry } from "../../../../core/stream/recording/index.ts";
import { type EntryBatch, BatchReader } from "./batch.ts";
import type { EntrySource } from "./entry-reader.ts";
import type { OpenedFile } from "../../../store/index.ts";
import type { FilesRefused, ReadingStart } from "./read-ahead.ts";
import { LogHistories } from "./log-histories.ts";
import type { LogsRead } from "./read-log-files.ts";
import type { OpenReadingPort, ReadingListeners, ReadingPort } from "./reading-port.ts";
import type { StoredRecording } from "../stored-recordings.ts";
import type { LoadingTask } from "../loading-progress.ts";

/** Logs that were read, and whoever can tell more of them. */
export interface OpenLogs extends LogsRead {
  readonly histories: LogHistories;
}

/** What the files hold. A recording comes batch by batch. */
export type FilesRead =
  | { readonly type: "recording"; readonly entries: EntrySource }
  | OpenLogs
  | FilesRefused;

/** Undefined once the viewer has stopped loading. */
export async function readFiles(
  files: readonly OpenedFile[],
  stored: StoredRecording,
  task: Pick<LoadingTask, "addBytes" | "signal">,
  open: Promise<OpenReadingPort | undefined> = loadReadingWorker(),
): Promise<FilesRead | undefined> {
  const openWorker = await open;
  const read = openWorker && (await readThrough(openWorker, files, stored, task));
  if (read !== "failed" && read !== undefined) return read;
  if (task.signal.aborted) return undefined;
  // Without a worker the page reads them itself.
  const { openHere } = await import("./read-here.ts");
  const readHere = await readThrough(openHere, files, stored, task);
  return readHere === "failed" ? undefined : readHere;
}

/** "failed" if the worker does not start. */
function readThrough(
  open: OpenReadingPort,
  files: readonly OpenedFile[],
  stored: StoredRecording,
  task: Pick<LoadingTask, "addBytes" | "signal">,
): Promise<FilesRead | "failed" | undefined> {
  return new Promise((resolve) => {
    let entries: BatchedEntries | undefined;
    let histories: LogHistories | undefined;
    const finish = (read: FilesRead | "failed" | undefined): void => {
      task.signal.removeEventListener("abort", stop);
      if (entries === undefined && histories === undefined) port?.close();
      resolve(read);
    };
    const stop = (): void => finish(undefined);
    const begin = ({ result, start, first }: ReadingStart): void => {
      if (port === undefined) return;
      entries = new BatchedEntries(result, port, stored);
      stored.start = start;
      stored.first = first;
      finish({ type: "recording", entries });
    };
    const port = tryOpen(open, {
      onEvent(event) {
        if (event.type === "came") task.addBytes(event.length);
        else if (event.type === "begun") begin(event);
        else if (event.type === "batch") entries?.take(event.batch);
        else if (event.type === "history") histories?.take(event);
        else if (event.type === "logs" && port !== undefined)
          finish({ ...event, histories: (histories = new LogHistories(port)) });
        else if (event.type === "refused") finish(event);
      },
      onFailure(reason) {
        entries?.break(reason);
        histories?.close();
        if (entries === undefined && histories === undefined) finish("failed");
      },
    });
    if (port === undefined) return finish("failed");
    if (task.signal.aborted) return stop();
    task.signal.addEventListener("abort", stop);
    port.send({ type: "read", files });
  });
}

/** Loaded on its own, because the worker's script has no address in a page without workers. */
function loadReadingWorker(): Promise<OpenReadingPort | undefined> {
  if (typeof Worker === "undefined") return Promise.resolve(undefined);
  return import("./reading-worker.ts").then(
    ({ openReadingWorker }) => openReadingWorker,
    () => undefined,
  );
}

function tryOpen(open: OpenReadingPort, listeners: ReadingListeners): ReadingPort | undefined {
  try {
    return open(listeners);
  } catch {
    return undefined;
  }
}

class BatchedEntries implements EntrySource {
  isOver = false;
  readonly #firstFrame: Result<void, string>;
  readonly #port: ReadingPort;
  readonly #stored: StoredRecording;
  readonly #waiting: EntryBatch[] = [];
  #batch: BatchReader | undefined;
  #skippedText = "";
  #failureText = "";
  #isEnded = false;
  #resume: (() => void) | undefined;

  constructor(firstFrame: Result<void, string>, port: ReadingPort, stored: StoredRecording) {
    this.#firstFrame = firstFrame;
    this.#port = port;
    this.#stored = stored;
  }

  get skippedText(): string {
    return [this.#skippedText, this.#failureText].filter((text) => text !== "").join(" ");
  }

  async begin(): Promise<Result<void, string>> {
    if (!this.#firstFrame.ok) this.close();
    return this.#firstFrame;
  }

  next(): RecordingEntry | undefined {
    if (this.isOver) return undefined;
    const entry = this.#batch?.next();
    if (entry === undefined) this.isOver = this.#isEnded && this.#waiting.length === 0;
    return entry;
  }

  async loadMore(): Promise<void> {
    if (this.#waiting.length === 0 && !this.#isEnded) {
      await new Promise<void>((resolve) => (this.#resume = resolve));
    }
    const batch = this.#waiting.shift();
    if (batch === undefined || this.isOver) return;
    this.#batch = new BatchReader(batch);
    this.#skippedText = batch.skippedText;
    for (const point of batch.resumePoints) this.#stored.addResumePoint(point);
    if (!this.#isEnded) this.#port.send({ type: "taken" });
  }

  take(batch: EntryBatch): void {
    this.#waiting.push(batch);
    if (batch.isOver) this.#end();
    this.#resume?.();
  }

  break(reason: string): void {
    this.#failureText = `It is read no further, by a mistake of ours: ${reason}.`;
    this.#end();
  }

  stop(): void {
    this.#end();
  }

  close(): void {
    this.isOver = true;
    this.#waiting.length = 0;
    this.#batch = undefined;
    this.#end();
  }

  #end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#port.close();
    this.#resume?.();
  }
}
