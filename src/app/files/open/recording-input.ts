/** Prepares text, bytes or a file as the input of the recording player. */
import type { OpenedLogs } from "../../logs/opened/index.ts";
import { readRecordingLine } from "../../../core/stream/recording/index.ts";
import { type EntrySource, EntryReader } from "./reading/entry-reader.ts";
import { TextChunks, tapBytes } from "./reading/text-chunks.ts";
import { StoredRecording } from "./stored-recordings.ts";
import type { LoadingTask } from "./loading-progress.ts";

export interface RecordingInput {
  readonly entries: EntrySource;
  readonly stored: StoredRecording;
  /** Absent for a text, which is complete. */
  readonly loading?: LoadingTask;
  /** The log files that it was made of. */
  readonly logs?: OpenedLogs;
  /** False once the viewer has opened something else. */
  readonly isWanted: () => boolean;
}

export function inputFromText(text: string, isWanted: () => boolean): RecordingInput {
  const blob = new Blob([text]);
  const stored = new StoredRecording(() => blob);
  return { entries: new EntryReader(text, stored), stored, isWanted };
}

export function inputFromBytes(
  loading: LoadingTask,
  bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
  blob: () => Blob,
  isWanted: () => boolean,
): RecordingInput {
  const chunks = new TextChunks(tapBytes(bytes, ({ length }) => loading.addBytes(length)));
  const stored = new StoredRecording(blob);
  const entries = new EntryReader(chunks, stored);
  stopOnAbort(loading.signal, entries);
  return { entries, stored, loading, isWanted };
}

function stopOnAbort(signal: AbortSignal, entries: EntrySource): void {
  if (signal.aborted) entries.close();
  else signal.addEventListener("abort", () => entries.stop());
}

const BEGINNING = { letters: 65_536, lines: 20 };

/** Only the beginning counts. Other texts are read as files are. */
export function isRecordingText(text: string): boolean {
  const lines = text.slice(0, BEGINNING.letters).split("\n", BEGINNING.lines);
  return lines.some((line) => readRecordingLine(line) !== undefined);
}
