/** Reads parts of an open recording again: the page keeps only the blob that holds its text. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type RecordingPart, openPlainRecording } from "#workbench/core/inputs/index.ts";
import {
  type RecordingEntry,
  type RecordingPosition,
  RecordingReader,
} from "#workbench/core/stream/recording/index.ts";
import { blobBytes } from "./blob-bytes.ts";

/** The most characters that `text()` returns as one string. */
const TEXT_LIMIT = 256_000_000;
const RESUME_POINT_DISTANCE = 1_000_000;
const TOO_LONG = `The recording has more than ${TEXT_LIMIT / 1e6} MB, too much for one page.`;
/** The range of `Date`, in milliseconds. */
const DATE_LIMIT = 8.64e15;

export interface ResumePoint extends RecordingPosition {
  readonly byteOffset: number;
}

export class StoredRecording {
  /** The recording's timestamp of its first frame, which is instant 0 on the page. */
  first: Instant | undefined;
  /** The Unix time of the recording's instant 0, from its header. */
  start: number | undefined;
  /** Whether the recording's header asks for it to be played in a loop. */
  loops = false;
  /** The recording was made of the lines that a Raft program printed. */
  isPrinted = false;
  readonly #blob: () => Blob;
  readonly #convert: (() => AsyncIterable<RecordingPart>) | undefined;
  readonly #resumePoints: ResumePoint[] = [];

  /**
   * `blob` returns the file. If that may be compressed or in another format, `convert` must read it
   * from the start as a plain recording.
   */
  constructor(blob: () => Blob, convert?: () => AsyncIterable<RecordingPart>) {
    this.#blob = blob;
    this.#convert = convert;
  }

  addResumePoint(point: ResumePoint): void {
    const last = this.#resumePoints.at(-1)?.byteOffset ?? 0;
    if (point.byteOffset - last >= RESUME_POINT_DISTANCE) this.#resumePoints.push(point);
  }

  /** The Unix time of the first frame. */
  get startedAt(): number | undefined {
    const startedAt = (this.start ?? Number.NaN) + (this.first ?? 0);
    return Math.abs(startedAt) <= DATE_LIMIT ? startedAt : undefined;
  }

  /** Returns the whole recording as one string. Rejects if it is longer than `TEXT_LIMIT`. */
  async text(): Promise<string> {
    let text = "";
    for await (const { lines } of this.#parts()) {
      if (text.length + lines.length > TEXT_LIMIT) throw new Error(TOO_LONG);
      text += lines;
    }
    return text;
  }

  /** Returns the entries after `from` and up to `to`. All instants count from the first frame. */
  async between(from: Instant, to: Instant): Promise<readonly StoredEntry[]> {
    const first = this.first ?? instant(0);
    const point = this.#resumePoints.findLast(({ micros }) => micros / 1_000 <= first + from);
    const reader = new RecordingReader(point);
    const entries: StoredEntry[] = [];
    for await (const { lines } of this.#parts(point?.byteOffset)) {
      reader.feed(lines);
      for (let entry = reader.next(); entry !== undefined; entry = reader.next()) {
        if (!("at" in entry)) continue;
        const at = instant(entry.at - first);
        if (at > to) return entries;
        if (at > from) entries.push({ ...entry, at });
      }
    }

    return entries;
  }

  /**
   * Reads the recording from `byteOffset`, or from its start. Only a plain recording can be read
   * from an offset, because only it has resume points.
   */
  #parts(byteOffset?: number): AsyncIterable<RecordingPart> {
    if (byteOffset === undefined && this.#convert !== undefined) return this.#convert();
    return openPlainRecording(blobBytes(this.#blob(), byteOffset)).parts;
  }
}

export type StoredEntry = Extract<RecordingEntry, { readonly at: Instant }>;
