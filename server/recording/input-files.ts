/** Reads files and pipes for `core/inputs`, and keeps a recording's lines on disk. */
import { createReadStream, statSync } from "node:fs";
import { type Readable, addAbortSignal } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { type Result, countOf, displayText } from "#viewer/core/base/index.ts";
import { InputError, type OpenedRecording } from "#workbench/core/inputs/index.ts";
import { type FoundFile, STDIN, reasonOf, reasonSentence, recordingName } from "./log-files.ts";
import {
  type StoredBytes,
  TemporaryFileError,
  createTemporary,
  openStored,
} from "./stored-bytes.ts";

/** An open recording, which the caller must close. `notes` say what was converted or skipped. */
export interface OpenedBytes {
  readonly recording: StoredBytes;
  readonly notes: readonly string[];
  /** Part of the input could not be read. */
  readonly isPartial?: boolean;
  /** How long an exporter was watched, from its first message. */
  readonly listenedMs?: number;
  /**
   * When listening ended, in the recording's time. That includes any past which the exporter sent
   * first.
   */
  readonly stoppedAt?: number;
  /** Whether the connection was lost before the exporter had ended its stream. */
  readonly isBrokenOff?: boolean;
}

export interface OpenFailure {
  readonly sentence: string;
  /** The error without the file's name. Present only if the file's content is at fault. */
  readonly reason?: string;
  /** Present if the input is fine, but its temporary copy can't be written. */
  readonly writeFailure?: string;
}

export interface FileOptions {
  /** The stream to read for the path `-`, instead of stdin. */
  readonly input?: Readable | undefined;
  readonly stop?: AbortSignal | undefined;
  readonly progress?: ((text: string) => void) | undefined;
  /** How a file is named in messages and in the history of logs. By default, by its path. */
  readonly nameOf?: (path: string) => string;
  /**
   * Reads a single plain recording without copying it. It must then not be overwritten while open.
   */
  readonly readsInPlace?: boolean;
  /** The script for worker threads that read logs in parallel. */
  readonly threadScript?: URL | undefined;
}

/** Opens a file, a folder or `-` as the lines of a recording. */
export type OpenBytes = (
  path: string,
  options: Pick<FileOptions, "input" | "stop">,
) => Promise<Result<OpenedBytes, OpenFailure>>;

/** A file to read. Input is read twice, so a pipe is first saved to the temporary file `copy`. */
export interface InputSource extends Pick<FoundFile, "refusal"> {
  readonly file: string;
  readonly size?: number;
  readonly copy?: StoredBytes;
}

export async function sourceOf(
  file: string,
  input: Readable | undefined,
  stop: AbortSignal,
): Promise<InputSource> {
  const status = file === STDIN ? undefined : statSync(file);
  if (status?.isFile()) return { file, size: status.size };

  const copy = createTemporary();
  try {
    const pipe = file === STDIN ? (input ?? process.stdin) : createReadStream(file);
    for await (const block of addAbortSignal(stop, pipe)) {
      copy.write(Buffer.from(block as Buffer | string));
    }
    return { file, size: copy.size, copy };
  } catch (error) {
    copy.close();
    throw error;
  }
}

export async function* blocksOf(
  { file, copy, refusal }: InputSource,
  name: string,
  { stop, spare }: { readonly stop: AbortSignal; readonly spare: ArrayBufferLike[] },
  onBytes: (read: number) => void,
): AsyncGenerator<Buffer> {
  if (refusal !== undefined) throw new InputError(name, refusal.message, refusal.fault);
  let read = 0;
  let stored = copy;
  try {
    stored ??= openStored(file);
    for await (const block of stored.blocksAhead(spare)) {
      read += block.length;
      onBytes(read);
      yield block;
      stop.throwIfAborted();
    }
  } catch (error) {
    stop.throwIfAborted();
    // With an `InputError` only this file is skipped, and the others are still read.
    throw new InputError(name, reasonSentence(error));
  } finally {
    if (stored !== copy) stored?.close();
  }
}

/**
 * Copies a recording's lines to a temporary file. If `only`, the sole input, already holds exactly
 * these lines, it is used instead.
 */
export async function storedLines(
  { parts }: OpenedRecording,
  only?: InputSource,
): Promise<StoredBytes> {
  let copy: StoredBytes | undefined;
  try {
    for await (const { lines, byteOffset } of parts) {
      if (only !== undefined && byteOffset !== undefined) return only.copy ?? openStored(only.file);
      copy ??= createTemporary();
      copy.write(Buffer.from(lines));
    }
    return copy ?? createTemporary();
  } catch (error) {
    copy?.close();
    throw error;
  }
}

export function failureOf(title: string, error: unknown): OpenFailure {
  if (error instanceof TemporaryFileError) {
    const writeFailure = `${error.message}. Make room there, or set TMPDIR to another folder.`;
    return {
      sentence: `${displayText(title, 200)} can't be copied: ${writeFailure}`,
      writeFailure,
    };
  }

  if (!(error instanceof InputError)) {
    return { sentence: `${displayText(title, 200)} can't be read: ${reasonOf(error)}` };
  }
  const name = error.file === STDIN ? "stdin" : displayText(error.file, 200);
  return { sentence: `${name} ${error.refusal}`, reason: error.message };
}

// Reports the progress of reading, and lets the user stop in the middle of a file.

export function trackProgress(files: readonly InputSource[], { progress, stop }: FileOptions) {
  const furthest = new Map<string, number>();
  const all = megabytes(files.reduce((sum, { size = 0 }) => sum + size, 0));
  const what =
    files.length > 1 ? countOf(files.length, "file") : recordingName(files[0]?.file ?? "");
  let bytes = 0;
  let unpacked = 0;

  const show = (): void => {
    const more = unpacked === 0 ? "" : `, ${megabytes(unpacked)} MB unpacked`;
    progress?.(`Reading ${what}: ${megabytes(bytes)} of ${all} MB${more}`);
  };

  return {
    /** Records that a file was read up to byte `read`. Bytes that are read twice count once. */
    onRead: (name: string, read: number) => {
      const before = furthest.get(name) ?? 0;
      furthest.set(name, Math.max(before, read));
      bytes += Math.max(0, read - before);
      show();
    },
    onUnpacked: async (length: number) => {
      unpacked += length;
      show();
      // Yield to the event loop, so that signals and messages from worker threads are handled.
      await setImmediate();
      stop?.throwIfAborted();
    },
  };
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1e6);
}
