/** Reads the bytes of files and pipes for `core/inputs`, and stores the recording in them. */
import { createReadStream, statSync } from "node:fs";
import { type Readable, addAbortSignal } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { type Result, countOf, displayText } from "../../src/core/base/index.ts";
import { InputError, type OpenedRecording } from "../../src/core/inputs/index.ts";
import { type FoundFile, STDIN, reasonOf, reasonSentence, recordingName } from "./log-files.ts";
import { type StoredBytes, createTemporary, openStored } from "./stored-bytes.ts";

/** `notes`: what was converted or skipped. Whoever gets a recording closes it. */
export interface OpenedBytes {
  readonly recording: StoredBytes;
  readonly notes: readonly string[];
  /** Part of the input could not be read. */
  readonly isPartial?: boolean;
  /** How long an exporter was watched, from its first message. */
  readonly listenedMs?: number;
  /** The instant of the recording at which listening ended. It may begin with a past. */
  readonly stoppedAt?: number;
  /** Its connection ended early, without a goodbye. */
  readonly isBrokenOff?: boolean;
}

export interface OpenFailure {
  readonly sentence: string;
  /** The same without the file's name, if the file's content is at fault. */
  readonly reason?: string;
}

export interface FileOptions {
  /** What `-` reads. */
  readonly input?: Readable | undefined;
  readonly stop?: AbortSignal | undefined;
  readonly progress?: ((text: string) => void) | undefined;
  /** How a file is named in messages and in the history of logs. By default, by its path. */
  readonly nameOf?: (path: string) => string;
  /** A single plain recording is not copied, so it must not be overwritten while it is open. */
  readonly readsInPlace?: boolean;
  /** The script of the threads that may read logs beside this one. */
  readonly threadScript?: URL | undefined;
}

/** Opens a file, a folder or `-` as the lines of a recording. */
export type OpenBytes = (
  path: string,
  options: Pick<FileOptions, "input" | "stop">,
) => Promise<Result<OpenedBytes, OpenFailure>>;

/** A file, or the copy of a pipe: each is read twice, which a pipe does not allow. */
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
    for await (const block of addAbortSignal(stop, pipe))
      copy.write(Buffer.from(block as Buffer | string));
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
    // An `InputError` costs only this file, not those opened with it.
    throw new InputError(name, reasonSentence(error));
  } finally {
    if (stored !== copy) stored?.close();
  }
}

/** A temporary copy of the lines; or `only` itself, if it holds exactly these lines. */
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
  if (!(error instanceof InputError))
    return { sentence: `${displayText(title, 200)} can't be read: ${reasonOf(error)}` };
  const name = error.file === STDIN ? "stdin" : displayText(error.file, 200);
  return { sentence: `${name} ${error.refusal}`, reason: error.message };
}

// Says how far the files are read, and lets the user stop between two parts of one.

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
    /** A file is read up to that byte. Its beginning is read more than once. */
    onRead: (name: string, read: number) => {
      const before = furthest.get(name) ?? 0;
      furthest.set(name, Math.max(before, read));
      bytes += Math.max(0, read - before);
      show();
    },
    onUnpacked: async (length: number) => {
      unpacked += length;
      show();
      // Signals and the messages of other threads arrive only now.
      await setImmediate();
      stop?.throwIfAborted();
    },
  };
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1e6);
}
