/** Reads a recording entry by entry, while its text is still arriving. */
import { type Result, countOf, fail, ok } from "#viewer/core/base/index.ts";
import {
  type OpenedRecording,
  type RecordingPart,
  headerNotice,
} from "#workbench/core/inputs/index.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import { type RecordingEntry, RecordingReader } from "#workbench/core/stream/recording/index.ts";
import type { StoredRecording } from "./stored-recordings.ts";

/**
 * Supplies a recording's entries one by one, whether they are parsed on the page or in a worker.
 */
export type EntrySource = Pick<
  EntryReader,
  "begin" | "next" | "loadMore" | "stop" | "close" | "isOver" | "skippedText"
>;

/**
 * Where the reader notes what it learns: the header's fields, and the positions from which the
 * recording can be read again.
 */
export type RecordingIndex = Pick<
  StoredRecording,
  "start" | "loops" | "isPrinted" | "first" | "addResumePoint"
>;

const UNREADABLE = "can't be read.";
const CUT_OFF = "It is cut off before its end; it plays up to there.";
const SKIPPED_LINES_NAMED = 3;
/** `begin()` pauses after this time, so that the page can handle input. */
const SLICE_MS = 40;

export class EntryReader {
  isOver = false;
  readonly #reader = new RecordingReader();
  /** The recording and its remaining parts. Both are absent if it was given as a complete text. */
  readonly #recording: OpenedRecording | undefined;
  readonly #parts: AsyncIterator<RecordingPart> | undefined;
  readonly #onEnd: (() => void) | undefined;
  readonly #stored: RecordingIndex | undefined;
  /** What can't be read in the header of a complete text. An opened recording has it as a note. */
  readonly #notice: string | undefined;
  #hasMore: boolean;
  /** Entries read by `begin()`, in reverse order. */
  #readAhead: RecordingEntry[] = [];
  /** Sentences about skipped lines, and about why reading ended early. */
  readonly #problems: string[] = [];
  /** Why the rest of the recording can't be read; "" if nothing has failed. */
  #failure = "";
  #isStopped = false;
  #hasText = false;

  /** `onEnd` is called once no more bytes are needed, so that a download can be cancelled. */
  constructor(from: string | OpenedRecording, stored?: RecordingIndex, onEnd?: () => void) {
    this.#stored = stored;
    this.#onEnd = onEnd;
    this.#hasMore = typeof from !== "string";

    if (typeof from === "string") {
      this.#reader.feed(from);
      this.#notice = headerNotice(from);
    } else {
      this.#recording = from;
      this.#parts = from.parts[Symbol.asyncIterator]();
    }
  }

  /**
   * Reads up to the first frame. An error, such as "can't be read.", is worded to follow the
   * recording's title.
   */
  async begin(): Promise<Result<void, string>> {
    const early: RecordingEntry[] = [];
    let until = performance.now() + SLICE_MS;
    while (!this.isOver) {
      const entry = this.next();
      if (entry === undefined && !this.isOver) await this.loadMore();

      if (entry?.type === "idle" && performance.now() > until) {
        await new Promise((resolve) => setTimeout(resolve));
        until = performance.now() + SLICE_MS;
      }

      if (entry === undefined || entry.type === "idle") continue;
      if (entry.type === "unreadable") {
        const isLost = this.#recording?.isCutOff === true && !this.#hasText;
        this.close();
        return fail(isLost ? UNREADABLE : `can't be played. ${entry.sentence}`);
      }

      early.push(entry);
      if (entry.type === "header" && this.#stored !== undefined) {
        this.#stored.start = entry.header.start;
        this.#stored.loops = entry.header.loop === true;
      }

      if (entry.type !== "frame") continue;
      if (this.#stored !== undefined) {
        this.#stored.first = entry.at;
        this.#stored.isPrinted = entry.text === ORIGIN_FRAME;
      }

      this.#readAhead = early.toReversed();
      return ok(undefined);
    }

    return fail(UNREADABLE);
  }

  /** Returns the next entry. Undefined at the end, or until `loadMore()` has brought more text. */
  next(): RecordingEntry | undefined {
    const early = this.#readAhead.pop();
    if (early !== undefined || this.isOver) return early;
    const read = this.#reader.next();
    const entry = read ?? (this.#hasMore && !this.#reader.isDone ? undefined : this.#end());
    if (entry?.type === "complaint" || entry?.type === "end") this.#problems.push(entry.sentence);
    return entry;
  }

  /** Resolves when there is more text, or none will come. Never fails. One call at a time. */
  async loadMore(): Promise<void> {
    const next = await this.#parts?.next().catch((error: unknown) => {
      this.#failure = error instanceof Error ? error.message : "It can't be read any further.";
      return undefined;
    });
    if (next === undefined || next.done === true || this.#isStopped || this.isOver) {
      this.#hasMore = false;
      return;
    }

    const { lines, byteOffset } = next.value;
    if (byteOffset !== undefined) {
      this.#stored?.addResumePoint({ byteOffset, ...this.#reader.position });
    }

    this.#hasText ||= lines !== "";
    this.#reader.feed(lines);
  }

  stop(): void {
    this.#isStopped = true;
    this.#release();
  }

  close(): void {
    this.isOver = true;
    this.#readAhead = [];
    this.#release();
  }

  /** Sentences about everything that was converted or skipped; "" if nothing was. */
  get skippedText(): string {
    const isCutOff = this.#recording?.isCutOff === true && !this.#isStopped;
    const notes = this.#recording?.notes ?? [this.#notice ?? ""];
    const texts = [
      ...notes,
      this.#failure,
      isCutOff ? CUT_OFF : "",
      this.#skippedLinesText(isCutOff),
    ];
    return texts.filter((text) => text !== "").join(" ");
  }

  #skippedLinesText(isCutOff: boolean): string {
    const count = this.#reader.skippedLines;
    if (count === 0) return this.#problems.join(" ");
    // If the only skipped line is a truncated last line, say that the file is cut off instead.
    if (this.#reader.isTruncated && count === 1) {
      return isCutOff ? "" : "It is cut off in its last line; it plays up to there.";
    }
    const lines = countOf(count, "line was", "lines were");
    const more = this.#problems.length > SKIPPED_LINES_NAMED ? " …" : "";
    return `${lines} skipped. ${this.#problems.slice(0, SKIPPED_LINES_NAMED).join(". ")}${more}`;
  }

  #end(): RecordingEntry | undefined {
    this.isOver = true;
    this.#release();
    return this.#reader.end();
  }

  #release(): void {
    void this.#parts?.return?.().catch(() => undefined);
    this.#onEnd?.();
  }
}
