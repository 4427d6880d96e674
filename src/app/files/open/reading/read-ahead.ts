/** Runs in the worker: reads files, a recording up to `AHEAD` batches ahead of the page. */
import type { OpenedFile } from "../../../store/index.ts";
import { type Instant, type Result, displayText } from "../../../../core/base/index.ts";
import { InputError, openInputs } from "../../../../core/inputs/index.ts";
import { type EntryBatch, BatchWriter } from "./batch.ts";
import { EntryReader, type RecordingIndex } from "./entry-reader.ts";
import { namedBytes } from "./input-file.ts";
import type { HistoryChoice } from "../../../logs/opened/index.ts";
import {
  type LogFilesReading,
  type LogsRead,
  type PlayableHistory,
  readLogFiles,
} from "./read-log-files.ts";
import { RecordingLines } from "./recording-lines.ts";
import type { ResumePoint } from "../stored-recordings.ts";

/** The files are a recording: the result of `EntryReader.begin`, and what is known by then. */
export interface ReadingStart {
  readonly type: "begun";
  readonly result: Result<void, string>;
  readonly start: number | undefined;
  readonly first: Instant | undefined;
}

/** `sentence`: which file, and why. */
export interface FilesRefused {
  readonly type: "refused";
  readonly sentence: string;
}

/**
 * After a good start come batches, up to the last. After logs comes a history for each "choose".
 * `came`: the length of newly read bytes.
 */
export type ReadingEvent =
  | ReadingStart
  | LogsRead
  | PlayableHistory
  | FilesRefused
  | { readonly type: "came"; readonly length: number }
  | { readonly type: "batch"; readonly batch: EntryBatch };

/** From the page: first the files, then "taken" for each batch that it has taken, or "choose". */
export type ReadingRequest =
  | { readonly type: "read"; readonly files: readonly OpenedFile[] }
  | { readonly type: "taken" }
  | { readonly type: "choose"; readonly choice: HistoryChoice };

const AHEAD = 3;

export interface FileReading {
  /** Of what the page requests after the files. */
  onRequest(request: Exclude<ReadingRequest, { readonly type: "read" }>): void;
  readonly finished: Promise<void>;
}

export function readAhead(
  files: readonly OpenedFile[],
  send: (event: ReadingEvent) => void,
): FileReading {
  let free = AHEAD;
  let resume: (() => void) | undefined;
  let logs: LogFilesReading | undefined;
  const waitForRoom = async (): Promise<void> => {
    if (free === 0) await new Promise<void>((resolve) => (resume = resolve));
    free -= 1;
  };
  return {
    onRequest(request) {
      if (request.type === "choose") {
        if (logs !== undefined) send(logs.choose(request.choice));
        return;
      }
      free += 1;
      resume?.();
    },
    finished: readAll(files, send, waitForRoom).then((read) => void (logs = read)),
  };
}

async function readAll(
  files: readonly OpenedFile[],
  send: (event: ReadingEvent) => void,
  waitForRoom: () => Promise<void>,
): Promise<LogFilesReading | undefined> {
  const onPiece = (length: number): void => send({ type: "came", length });
  try {
    const opened = await openInputs(files.map((file) => namedBytes(file, onPiece)));
    if (opened.type === "refused") throw new InputError(opened.name, opened.sentence);
    if (opened.type === "logs") {
      const logs = await readLogFiles(opened, files);
      send(logs.read);
      return logs;
    }
    await readRecording(new RecordingLines(opened), files.length === 1, send, waitForRoom);
  } catch (error) {
    const isOurs = error instanceof InputError;
    const name = displayText(isOurs ? error.file : (files[0]?.name ?? ""), 200);
    const why = isOurs ? `can't be opened. ${error.message}` : "can't be read.";
    send({ type: "refused", sentence: `${name} ${why}` });
  }
  return undefined;
}

/** `isOnlyFile`: the places in it are those of the recording. */
async function readRecording(
  lines: RecordingLines,
  isOnlyFile: boolean,
  send: (event: ReadingEvent) => void,
  waitForRoom: () => Promise<void>,
): Promise<void> {
  let resumePoints: ResumePoint[] = [];
  const index: RecordingIndex = {
    start: undefined,
    first: undefined,
    addResumePoint: (point) => void (isOnlyFile && resumePoints.push(point)),
  };
  const entries = new EntryReader(lines, index);
  const result = await entries.begin();
  const { start, first } = index;
  send({ type: "begun", result, start, first });
  const batches = new BatchWriter();
  while (result.ok) {
    let entry = entries.next();
    while (entry !== undefined) {
      batches.add(entry);
      entry = batches.isFull ? undefined : entries.next();
    }
    const isEmpty = !batches.isFull;
    const { isOver, skippedText } = entries;
    await waitForRoom();
    send({ type: "batch", batch: batches.batch({ resumePoints, skippedText, isOver }) });
    if (isOver) return;
    resumePoints = [];
    if (isEmpty) await entries.loadMore();
  }
}
