/** Reads a recording from a file or stdin without holding it in memory. */
import type { Readable } from "node:stream";
import { setImmediate as nextTask } from "node:timers/promises";
import { type Result, countOf, fail, instant, ok } from "#viewer/core/base/index.ts";
import { PartCutter } from "#workbench/core/inputs/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import {
  type RecordingEntry,
  RecordingReader,
  linesOf,
  redactRecording,
} from "#workbench/core/stream/recording/index.ts";
import type { OpenBytes } from "./input-files.ts";
import { recordingName } from "./log-files.ts";
import type { StoredBytes } from "./stored-bytes.ts";

/** Frames in their order, like an array. */
export interface FrameList {
  readonly length: number;
  /** From the end if `index` is negative. */
  at(index: number): Frame | undefined;
}

interface OpenRecording {
  /** Frames, with timestamps rebased to zero. A recording may count from any instant. */
  readonly frames: FrameList;
  /** One sentence for each skipped line, and for what was converted. */
  readonly complaints: readonly string[];
  /** The lines as they are in the file, except for secrets. */
  lines(): Iterable<string>;
  close(): void;
}

/** How many entries are read before the event loop gets a turn to handle signals and sockets. */
const ENTRIES_A_TASK = 20_000;
/**
 * How many bytes are decoded at a time. V8 frees small strings cheaply, whereas strings of a
 * megabyte make it collect the whole heap.
 */
const PART_BYTES = 65_536;

/**
 * Calls `onEntry` for each entry of a recording. Fails with a sentence if it is not a recording, or
 * if `stop` comes first.
 */
export async function readEntries(
  path: string,
  bytes: StoredBytes,
  stop: AbortSignal | undefined,
  onEntry: (entry: RecordingEntry) => void,
): Promise<Result<undefined, string>> {
  let count = 0;
  for (const entry of entriesOf(bytes)) {
    if (entry.type === "unreadable") {
      return fail(`${recordingName(path)} can't be played. ${entry.sentence}`);
    }
    onEntry(entry);
    count += 1;
    if (count % ENTRIES_A_TASK !== 0) continue;
    await nextTask();
    if (stop?.aborted === true) return fail(`Stopped while reading ${recordingName(path)}.`);
  }

  return ok(undefined);
}

function* entriesOf(bytes: StoredBytes): Generator<RecordingEntry> {
  const reader = new RecordingReader();
  for (const part of partsOf(bytes)) {
    reader.feed(part);
    for (let entry = reader.next(); entry !== undefined; entry = reader.next()) yield entry;
    if (reader.isDone) break;
  }
  const last = reader.end();
  if (last !== undefined) yield last;
}

/**
 * Opens a recording to be played. The path `-` reads `input` until it ends or `stop` is aborted.
 */
export async function openRecording(
  openBytes: OpenBytes,
  path: string,
  input?: Readable,
  stop?: AbortSignal,
): Promise<Result<OpenRecording, string>> {
  const opened = await openBytes(path, { input, stop });
  if (!opened.ok) return fail(opened.error.sentence);

  const bytes = opened.value.recording;
  const complaints = [...opened.value.notes];
  let length = 0;
  const ends: { first?: Frame; last?: Frame } = {};

  const read = await readEntries(path, bytes, stop, (entry) => {
    if (entry.type === "frame") {
      length += 1;
      ends.last = { at: entry.at, wire: entry.text };
      ends.first ??= ends.last;
    } else if (entry.type === "complaint" || entry.type === "end") {
      complaints.push(entry.sentence);
    }
  });

  const { first, last } = ends;
  if (!read.ok || first === undefined || last === undefined) {
    bytes.close();
    return read.ok ? fail(`${recordingName(path)} has no frames.`) : read;
  }

  return ok({
    frames: new StoredFrames(bytes, length, first, last),
    complaints,
    *lines() {
      for (const part of partsOf(bytes)) yield* linesOf(redactRecording(part));
    },
    close: () => bytes.close(),
  });
}

/**
 * Reads frames from the disk on demand. Going forwards is fast; going back rereads from the start.
 */
class StoredFrames implements FrameList {
  readonly length: number;
  readonly #bytes: StoredBytes;
  readonly #start: number;
  readonly #last: Frame;
  #entries: Generator<RecordingEntry>;
  #index = -1;
  #frame: Frame | undefined;

  constructor(bytes: StoredBytes, length: number, first: Frame, last: Frame) {
    this.length = length;
    this.#bytes = bytes;
    this.#start = first.at;
    this.#last = this.#fromStart(last);
    this.#entries = entriesOf(bytes);
  }

  at(index: number): Frame | undefined {
    const wanted = index < 0 ? this.length + index : index;
    if (wanted === this.length - 1) return this.#last;
    if (wanted < 0 || wanted >= this.length) return undefined;

    if (wanted < this.#index) {
      this.#entries = entriesOf(this.#bytes);
      this.#index = -1;
    }

    while (this.#index < wanted) {
      const next = this.#entries.next();
      // The file has become shorter since it was opened.
      if (next.done === true) return undefined;
      const entry = next.value;
      if (entry.type !== "frame") continue;
      this.#index += 1;
      this.#frame = this.#fromStart({ at: entry.at, wire: entry.text });
    }

    return this.#frame;
  }

  #fromStart({ at, wire }: Frame): Frame {
    return { at: instant(at - this.#start), wire };
  }
}

/** Describes the recording's length. */
export function recordingSizeText(frames: FrameList): string {
  const seconds = ((frames.at(-1)?.at ?? 0) / 1_000).toFixed(1);
  return `${countOf(frames.length, "frame")}, ${seconds} s`;
}

/** Decodes the bytes into parts that consist of whole lines. Only the last may lack its newline. */
export function* partsOf(bytes: StoredBytes): Generator<string> {
  const cutter = new PartCutter();
  for (const block of bytes.blocks(PART_BYTES)) {
    for (const { lines } of cutter.add(block)) yield lines;
  }
  for (const { lines } of cutter.end()) yield lines;
}
