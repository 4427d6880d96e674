/** Answers the page's requests about files. Runs in the worker, or in a page that has none. */
import { type Instant, type Result, displayText } from "#viewer/core/base/index.ts";
import {
  InputError,
  type OpenedRecording,
  type RecordingPart,
  openInputs,
} from "#workbench/core/inputs/index.ts";
import { ReadAhead, type Threads } from "#diagnosis/core/logs/index.ts";
import { TEXT_FORMATS } from "../text-formats.ts";
import type { HistoryChoice } from "#diagnosis/app/opened-logs.ts";
import type { OpenedFile } from "#workbench/app/store/index.ts";
import type { ResumePoint } from "#workbench/app/files/reading/stored-recordings.ts";
import { BatchWriter, type EntryBatch } from "#workbench/app/files/reading/batch.ts";
import { namedBytes } from "#workbench/app/files/reading/blob-bytes.ts";
import { EntryReader, type RecordingIndex } from "#workbench/app/files/reading/entry-reader.ts";
import {
  type LogFilesReading,
  type LogsRead,
  type PlayableHistory,
  readLogFiles,
} from "#diagnosis/app/reading/read-log-files.ts";
import type { SideRequest } from "#diagnosis/app/reading/side-workers.ts";

/**
 * What the page asks the reader: first "open", then "batch" for a recording or "choose" for logs.
 */
export type ReadingRequest =
  | { readonly type: "open"; readonly files: readonly OpenedFile[] }
  | { readonly type: "batch" }
  | { readonly type: "choose"; readonly choice: HistoryChoice };

/** The answer to each type of request. Answers come in the order of the requests. */
export interface ReadingAnswers {
  readonly open: ReadingStart | LogsRead | FilesRefused;
  /** The next entries of a recording. Requests after the last batch get no answer. */
  readonly batch: EntryBatch;
  readonly choose: PlayableHistory;
}

/** An answer, or the number of bytes that were read since the last progress report. */
export type ReadingEvent =
  | ReadingAnswers[keyof ReadingAnswers]
  | { readonly type: "progress"; readonly length: number };

/** The answer to "open" if the files are a recording: what reading its beginning has shown. */
interface ReadingStart extends Pick<RecordingIndex, "start" | "loops" | "isPrinted"> {
  readonly type: "recording";
  readonly result: Result<void, string>;
  readonly first: Instant | undefined;
}

/** The answer to "open" if the files can't be opened. `sentence` says which file, and why. */
export interface FilesRefused {
  readonly type: "refused";
  readonly sentence: string;
}

export interface ReadingPort {
  send(request: ReadingRequest): void;
  close(): void;
}

/** Starts a reader of files. If it crashes, `onFailure` gets the browser's error message. */
export type OpenReadingPort = (
  onEvent: (event: ReadingEvent) => void,
  onFailure: (reason: string) => void,
) => ReadingPort;

export class FilesReader {
  readonly #send: (event: ReadingEvent) => void;
  readonly #threads: Threads<SideRequest> | undefined;
  #batches: AsyncGenerator<EntryBatch> | undefined;
  #logs: LogFilesReading | undefined;

  constructor(send: (event: ReadingEvent) => void, threads?: Threads<SideRequest>) {
    this.#send = send;
    this.#threads = threads;
  }

  async answer(request: ReadingRequest): Promise<void> {
    if (request.type === "open") {
      this.#send(await this.#open(request.files));
    } else if (request.type === "batch") {
      const next = await this.#batches?.next();
      if (next?.done === false) this.#send(next.value);
    } else if (this.#logs !== undefined) {
      this.#send(this.#logs.choose(request.choice));
    }
  }

  async #open(files: readonly OpenedFile[]): Promise<ReadingAnswers["open"]> {
    const tell = (length: number): void => this.#send({ type: "progress", length });
    const requests = files.map((file): SideRequest => ({
      ...file,
      type: "aside",
      size: file.data.size,
    }));

    const ahead =
      this.#threads && new ReadAhead(requests, this.#threads, (...[, , length]) => tell(length));
    const spare: ArrayBufferLike[] = [];
    try {
      const opened = await openInputs(
        files.map((file) => namedBytes(file, tell, spare)),
        TEXT_FORMATS,
      );
      if (opened.type === "refused") throw new InputError(opened.name, opened.sentence);
      if (opened.type === "recording") return await this.#begin(opened, files.length === 1);

      this.#logs = await readLogFiles(opened, files, {
        onUsed: ({ buffer }) => {
          spare[0] = buffer;
        },
        ahead,
      });

      return this.#logs.read;
    } catch (error) {
      const isOurs = error instanceof InputError;
      const name = displayText(isOurs ? error.file : (files[0]?.name ?? ""), 200);
      const why = isOurs ? error.refusal : "can't be read.";
      return { type: "refused", sentence: `${name} ${why}` };
    } finally {
      ahead?.close();
    }
  }

  /**
   * Starts reading a recording. Resume points are offsets into a file, so they are kept only if the
   * recording is a single file.
   */
  async #begin(recording: OpenedRecording, isOnlyFile: boolean): Promise<ReadingStart> {
    const points: ResumePoint[] = [];
    const index: RecordingIndex = {
      start: undefined,
      loops: false,
      isPrinted: false,
      first: undefined,
      addResumePoint: (point) => {
        if (isOnlyFile) points.push(point);
      },
    };

    const entries = new EntryReader(recording, index);
    const result = await entries.begin();
    this.#batches = batchesOf(entries, points);
    const { start, loops, isPrinted, first } = index;

    return { type: "recording", result, start, loops, isPrinted, first };
  }
}

/**
 * Yields a recording's entries in batches. `points` fills up while the entries are read, and each
 * batch takes the new ones.
 */
async function* batchesOf(entries: EntryReader, points: ResumePoint[]): AsyncGenerator<EntryBatch> {
  const batches = new BatchWriter();
  for (;;) {
    let entry = entries.next();
    while (entry !== undefined) {
      batches.add(entry);
      entry = batches.isFull ? undefined : entries.next();
    }

    const needsText = !batches.isFull;
    const { isOver, skippedText } = entries;
    yield batches.batch({ resumePoints: points.splice(0), skippedText, isOver });
    if (isOver) return;

    if (needsText) await entries.loadMore();
  }
}

/** Reads files in the page itself. */
export const openHere: OpenReadingPort = (onEvent, onFailure) => {
  let isClosed = false;
  const reader = new FilesReader((event) => {
    // Throwing stops a reader that is still at work after the port was closed.
    if (isClosed) throw new Error("closed");
    onEvent(event);
  });

  return {
    send: (request) =>
      void reader.answer(request).catch((error: unknown) => onFailure(String(error))),
    close() {
      isClosed = true;
    },
  };
};

/** Reads a recording's files a second time. A damaged file ends where playing it ended. */
export async function* readAgain(files: readonly OpenedFile[]): AsyncGenerator<RecordingPart> {
  const opened = await openInputs(
    files.map((file) => namedBytes(file)),
    TEXT_FORMATS,
  );
  if (opened.type !== "recording") throw new Error("The file has changed since it was opened.");

  try {
    yield* opened.parts;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
}
