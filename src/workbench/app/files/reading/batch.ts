/** Packs the entries of a recording into typed arrays, which the worker sends to the page. */
import { instant } from "#viewer/core/base/index.ts";
import type { RecordingEntry } from "#workbench/core/stream/recording/index.ts";
import type { ResumePoint } from "./stored-recordings.ts";

export interface EntryBatch {
  readonly type: "batch";
  /** The instant of each entry in milliseconds; 0 for entries without one. */
  readonly at: Float64Array<ArrayBuffer>;
  /** For each entry the index of its text in `texts`, or `OTHER` if it is not a frame. */
  readonly text: Uint32Array<ArrayBuffer>;
  /** The distinct frame texts of this batch, each stored once. */
  readonly texts: readonly string[];
  /** The entries that are not frames, in order. */
  readonly others: readonly RecordingEntry[];
  readonly resumePoints: readonly ResumePoint[];
  /** Sentences for the viewer about everything that has been skipped so far. */
  readonly skippedText: string;
  readonly isOver: boolean;
}

type BatchInfo = Pick<EntryBatch, "resumePoints" | "skippedText" | "isOver">;

const MAX_ENTRIES = 65_536;
const OTHER = 0xffff_ffff;

export class BatchWriter {
  #at: number[] = [];
  #text: number[] = [];
  #places = new Map<string, number>();
  #others: RecordingEntry[] = [];

  get isFull(): boolean {
    return this.#at.length >= MAX_ENTRIES;
  }

  add(entry: RecordingEntry): void {
    this.#at.push("at" in entry ? entry.at : 0);
    if (entry.type !== "frame") {
      this.#text.push(OTHER);
      this.#others.push(entry);
      return;
    }

    let place = this.#places.get(entry.text);
    if (place === undefined) {
      place = this.#places.size;
      this.#places.set(entry.text, place);
    }

    this.#text.push(place);
  }

  batch(info: BatchInfo): EntryBatch {
    const batch: EntryBatch = {
      type: "batch",
      at: Float64Array.from(this.#at),
      text: Uint32Array.from(this.#text),
      texts: [...this.#places.keys()],
      others: this.#others,
      ...info,
    };

    this.#at = [];
    this.#text = [];
    this.#places = new Map();
    this.#others = [];

    return batch;
  }
}

export class BatchReader {
  readonly #batch: EntryBatch;
  #place = 0;
  #other = 0;

  constructor(batch: EntryBatch) {
    this.#batch = batch;
  }

  next(): RecordingEntry | undefined {
    const { at, text, texts, others } = this.#batch;
    const place = text[this.#place];
    const ms = at[this.#place];
    if (place === undefined || ms === undefined) return undefined;
    this.#place += 1;
    if (place !== OTHER) return { type: "frame", at: instant(ms), text: texts[place] ?? "" };
    this.#other += 1;
    return others[this.#other - 1];
  }
}
