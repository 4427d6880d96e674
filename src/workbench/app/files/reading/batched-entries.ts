/** Gives the page the entries of a recording that a worker reads, batch by batch. */
import type { Result } from "#viewer/core/base/index.ts";
import type { RecordingEntry } from "#workbench/core/stream/recording/index.ts";
import type { StoredRecording } from "./stored-recordings.ts";
import { BatchReader, type EntryBatch } from "./batch.ts";
import type { EntrySource } from "./entry-reader.ts";

/** How many batches the worker reads ahead of the page. */
const AHEAD = 3;

/** The page's end of the connection to the worker. */
interface BatchSource {
  readonly failure: string | undefined;
  ask(request: { type: "batch" }): Promise<EntryBatch | undefined>;
  close(): void;
}

export class BatchedEntries implements EntrySource {
  isOver = false;
  readonly #firstFrame: Result<void, string>;
  readonly #reading: BatchSource;
  readonly #stored: StoredRecording;
  readonly #requested: Promise<EntryBatch | undefined>[] = [];
  #batch: BatchReader | undefined;
  #skippedText = "";
  #hasMore = true;

  constructor(firstFrame: Result<void, string>, reading: BatchSource, stored: StoredRecording) {
    this.#firstFrame = firstFrame;
    this.#reading = reading;
    this.#stored = stored;
    if (!firstFrame.ok) this.close();
    while (this.#requested.length < AHEAD) this.#requested.push(reading.ask({ type: "batch" }));
  }

  get skippedText(): string {
    const { failure } = this.#reading;
    if (failure === undefined) return this.#skippedText;
    return `${this.#skippedText} Reading stopped because of an internal error: ${failure}.`.trim();
  }

  async begin(): Promise<Result<void, string>> {
    return this.#firstFrame;
  }

  next(): RecordingEntry | undefined {
    const entry = this.#batch?.next();
    if (entry === undefined) this.isOver = !this.#hasMore;
    return entry;
  }

  async loadMore(): Promise<void> {
    const batch = await this.#requested.shift();
    this.#hasMore &&= batch?.isOver === false;
    if (batch === undefined || this.isOver) return;

    this.#batch = new BatchReader(batch);
    this.#skippedText = batch.skippedText;
    for (const point of batch.resumePoints) this.#stored.addResumePoint(point);

    if (batch.isOver) {
      this.#reading.close();
    } else {
      this.#requested.push(this.#reading.ask({ type: "batch" }));
    }
  }

  stop(): void {
    this.#reading.close();
  }

  close(): void {
    this.isOver = true;
    this.#hasMore = false;
    this.#requested.length = 0;
    this.#batch = undefined;
    this.#reading.close();
  }
}
