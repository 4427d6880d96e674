/** Reads parts of an open recording again: the page keeps only the blob that holds its text. */
import { type Instant, instant } from "../../../core/base/index.ts";
import {
  type RecordingEntry,
  type RecordingPosition,
  RecordingReader,
} from "../../../core/stream/recording/index.ts";
import type { OpenedFile, SourceName } from "../../store/index.ts";
import { TEXT_LIMIT } from "./reading/read-text.ts";
import type { LineSource } from "./reading/line-source.ts";
import { TextChunks, streamOf } from "./reading/text-chunks.ts";

const RESUME_POINT_DISTANCE = 1_000_000;
const TOO_LONG = `The recording has more than ${TEXT_LIMIT / 1e6} MB, too much for one page.`;
/** The range of `Date`, in milliseconds. */
const DATE_LIMIT = 8.64e15;

export interface ResumePoint extends RecordingPosition {
  readonly byteOffset: number;
}

export class StoredRecording {
  /** The instant of the first frame, from which the page counts. */
  first: Instant | undefined;
  /** The Unix time of the recording's instant 0, from its header. */
  start: number | undefined;
  readonly #source: () => Blob | readonly OpenedFile[];
  readonly #resumePoints: ResumePoint[] = [];

  /** `source`: a recording, or the files that it was made of. */
  constructor(source: () => Blob | readonly OpenedFile[]) {
    this.#source = source;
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

  /** Fails if it is too long for one text. */
  async text(): Promise<string> {
    let text = "";
    const chunks = await this.#open();
    for await (const { lines } of chunksOf(chunks)) {
      if (text.length + lines.length > TEXT_LIMIT) {
        chunks.close();
        throw new Error(TOO_LONG);
      }
      text += lines;
    }
    return text;
  }

  /** The entries after `from` up to `to`, with the page's instants. */
  async between(from: Instant, to: Instant): Promise<readonly StoredEntry[]> {
    const first = this.first ?? instant(0);
    const point = this.#resumePoints.findLast(({ micros }) => micros / 1_000 <= first + from);
    const reader = new RecordingReader(point);
    const chunks = await this.#open(point?.byteOffset);
    const entries: StoredEntry[] = [];
    for await (const { lines } of chunksOf(chunks)) {
      reader.feed(lines);
      for (let entry = reader.next(); entry !== undefined; entry = reader.next()) {
        if (!("at" in entry)) continue;
        const at = instant(entry.at - first);
        if (at > to) {
          chunks.close();
          return entries;
        }
        if (at > from) entries.push({ ...entry, at });
      }
    }
    return entries;
  }

  /** Only a plain recording, which needs no conversion, is read from another place on. */
  async #open(byteOffset?: number): Promise<LineSource> {
    const source = this.#source();
    if (source instanceof Blob) return new TextChunks(streamOf(source, byteOffset));
    const [file] = source;
    if (byteOffset !== undefined && file !== undefined)
      return new TextChunks(streamOf(file.data, byteOffset));
    const { openLines } = await import("./reading/recording-lines.ts");
    return openLines(source);
  }
}

export type StoredEntry = Extract<RecordingEntry, { readonly at: Instant }>;

async function* chunksOf(chunks: LineSource): AsyncGenerator<{ readonly lines: string }> {
  for (let chunk = await chunks.next(); chunk !== undefined; chunk = await chunks.next())
    yield chunk;
}

const stored = new WeakMap<SourceName, StoredRecording>();

export function setStoredRecording(name: SourceName, recording: StoredRecording): void {
  stored.set(name, recording);
}

export function storedRecordingOf(name: SourceName): StoredRecording | undefined {
  return stored.get(name);
}
