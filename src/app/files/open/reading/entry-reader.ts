/** Reads a recording entry by entry, while its text is still arriving. */
import { type Result, countOf, fail, ok } from "../../../../core/base/index.ts";
import {
  RECORDING_LIMITS,
  type RecordingEntry,
  RecordingReader,
} from "../../../../core/stream/recording/index.ts";
import type { LineSource } from "./line-source.ts";
import { UNREADABLE } from "./read-text.ts";
import type { StoredRecording } from "../stored-recordings.ts";

/** Entries one by one, read here or in a worker. */
export type EntrySource = Pick<
  EntryReader,
  "begin" | "next" | "loadMore" | "stop" | "close" | "isOver" | "skippedText"
>;

/** Records from where the recording can be read again. */
export type RecordingIndex = Pick<StoredRecording, "start" | "first" | "addResumePoint">;

const SKIPPED_LINES_NAMED = 3;
/** `begin()` pauses after so long, so that the page can handle input. */
const SLICE_MS = 40;

export class EntryReader {
  isOver = false;
  readonly #reader = new RecordingReader();
  /** Absent for a text, which is complete. */
  readonly #chunks: LineSource | undefined;
  readonly #stored: RecordingIndex | undefined;
  #hasMore: boolean;
  /** Entries read by `begin()`, in reverse order. */
  #readAhead: RecordingEntry[] = [];
  /** Sentences about skipped lines, and about why reading ended early. */
  readonly #problems: string[] = [];
  #isStopped = false;
  #hasText = false;

  constructor(from: string | LineSource, stored?: RecordingIndex) {
    this.#stored = stored;
    this.#hasMore = typeof from !== "string";
    if (typeof from === "string") this.#reader.feed(from);
    else this.#chunks = from;
  }

  /** Reads up to the first frame. An error is a sentence without its subject, the recording. */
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
        const isLost = this.#chunks?.ending === "broken" && !this.#hasText;
        this.close();
        return fail(isLost ? UNREADABLE : `can't be played. ${entry.sentence}`);
      }
      early.push(entry);
      if (entry.type === "header" && this.#stored !== undefined) {
        this.#stored.start = entry.header.start;
      }
      if (entry.type !== "frame") continue;
      if (this.#stored !== undefined) this.#stored.first = entry.at;
      this.#readAhead = early.toReversed();
      return ok(undefined);
    }
    return fail(UNREADABLE);
  }

  /** Undefined at the end, or until `loadMore()` has brought more text. */
  next(): RecordingEntry | undefined {
    const early = this.#readAhead.pop();
    if (early !== undefined || this.isOver) return early;
    const read = this.#reader.next();
    const entry = read ?? (this.#hasMore && !this.#reader.isDone ? undefined : this.#end());
    if (entry?.type === "complaint" || entry?.type === "end") this.#problems.push(entry.sentence);
    return entry;
  }

  /** Resolves when there is more text, or none will come. */
  async loadMore(): Promise<void> {
    const chunk = await this.#chunks?.next();
    if (chunk === undefined) this.#hasMore = false;
    else {
      const { byteOffset } = chunk;
      if (byteOffset !== undefined)
        this.#stored?.addResumePoint({ byteOffset, ...this.#reader.position });
      this.#hasText ||= chunk.lines !== "";
      this.#reader.feed(chunk.lines);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#chunks?.close();
  }

  close(): void {
    this.isOver = true;
    this.#readAhead = [];
    this.#chunks?.close();
  }

  /** Sentences about everything that was converted or skipped; "" where nothing was. */
  get skippedText(): string {
    const texts = [...(this.#chunks?.notes ?? []), this.#skippedLinesText()];
    return texts.filter((text) => text !== "").join(" ");
  }

  #skippedLinesText(): string {
    const breaks = this.#isStopped ? "" : this.#truncationText();
    const count = this.#reader.skippedLines;
    if (count === 0) return [...this.#problems, breaks].filter((text) => text !== "").join(" ");
    // The one skipped line is the one in which the bytes ended.
    if (this.#reader.isTruncated && count === 1) {
      if (this.#isStopped) return "";
      return breaks || "It is cut off in its last line; it plays up to there.";
    }
    const lines = countOf(count, "line was", "lines were");
    const more = this.#problems.length > SKIPPED_LINES_NAMED ? " …" : "";
    const quoted = this.#problems.slice(0, SKIPPED_LINES_NAMED).join(". ");
    const skipped = `${lines} passed over. ${quoted}${more}`;
    return breaks === "" ? skipped : `${breaks} ${skipped}`;
  }

  #truncationText(): string {
    const ending = this.#chunks?.ending;
    if (ending === "broken") return "It breaks off before its end; it plays up to there.";
    if (ending !== "too-long") return "";
    return `It has more than ${RECORDING_LIMITS.bytes / 1e6} MB; it plays up to there.`;
  }

  #end(): RecordingEntry | undefined {
    this.isOver = true;
    this.#chunks?.close();
    return this.#reader.end();
  }
}
