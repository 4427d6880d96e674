/** Reads recordings (docs/reference/recordings.md). Unreadable lines are reported and skipped. */
import { type Instant, instant, displayText } from "#viewer/core/base/index.ts";
import { RecentTexts } from "#viewer/core/protocol/index.ts";
import { withMaker } from "./earlier-origins.ts";
import {
  LINE,
  RECORDING_LIMITS,
  RECORDING_VERSION,
  type RecordingHeader,
  type RecordingLine,
  readRecordingLine,
} from "./recording-line.ts";

export const COMPLAINTS_LIMIT = 20;
/** Reading stops after this many unreadable lines: the file is no recording, or is hostile. */
const SKIPPED_LIMIT = 100_000;
/**
 * After this many lines without an entry, the reader returns "idle", so that the caller can pause.
 */
const IDLE_LINES = 64;

interface TimedEntry<Type> {
  readonly type: Type;
  readonly at: Instant;
  readonly text: string;
}

/** The meaning of one line. */
export type RecordingEntry =
  | TimedEntry<"frame">
  | TimedEntry<"marker">
  | TimedEntry<"gap">
  | TimedEntry<"delay">
  | { readonly type: "header"; readonly header: RecordingHeader }
  /** `IDLE_LINES` lines gave no entry. */
  | { readonly type: "idle" }
  /** A line was skipped, or reading stops here. `limit` names one that is the reason. */
  | { readonly type: "complaint" | "end"; readonly sentence: string; readonly limit?: string }
  /** The file is no recording. */
  | { readonly type: "unreadable"; readonly sentence: string };

/** Names a limit, as in “10,000 leaders”. */
export function limitText(count: number, what: string): string {
  return `${count.toLocaleString("en")} ${what}`;
}

/** Reads all entries, then returns the number of skipped lines. */
export function* readRecording(text: string): Generator<RecordingEntry, number> {
  const reader = new RecordingReader();
  reader.feed(text);
  for (let entry = reader.next(); entry !== undefined; entry = reader.next()) yield entry;
  const last = reader.end();
  if (last !== undefined) yield last;
  return reader.skippedLines;
}

/** A position in a recording from which reading can continue. */
export interface RecordingPosition {
  readonly frames: number;
  readonly micros: number;
  /** What the last header says. */
  readonly explicitOrigins: boolean;
}

/**
 * Reads a recording entry by entry, so that callers can pause. The recording may come in parts,
 * each of whole lines; only the very last line may lack its end.
 */
export class RecordingReader {
  skippedLines = 0;
  /** The last line is incomplete. */
  isTruncated = false;
  /** Reading has stopped for good, and further parts are ignored. */
  isDone = false;
  #lines = "";
  #start = 0;
  #lineNumber = 0;
  /** Lines since the last entry. */
  #idle = 0;
  #firstComplaint = "";
  #frames: number;
  #marks = 0;
  /** The time of the last line, in whole microseconds, because sums of fractions would drift. */
  #micros: number;
  #explicitOrigins: boolean;
  #texts = new FrameLineCache();

  constructor(from: RecordingPosition = { frames: 0, micros: 0, explicitOrigins: false }) {
    this.#frames = from.frames;
    this.#micros = from.micros;
    this.#explicitOrigins = from.explicitOrigins;
  }

  /** The position before the next line. */
  get position(): RecordingPosition {
    return { frames: this.#frames, micros: this.#micros, explicitOrigins: this.#explicitOrigins };
  }

  /** Supplies the next part of the recording. Call it after `next()` has returned undefined. */
  feed(lines: string): void {
    this.#lines = lines;
    // Some editors start a file with a byte-order mark.
    this.#start = this.#lineNumber === 0 && lines.startsWith("\u{feff}") ? 1 : 0;
  }

  /** Returns the next entry, or undefined if the reader needs another part or is done. */
  next(): RecordingEntry | undefined {
    while (!this.isDone && this.#start < this.#lines.length) {
      if (this.#skipEmptyLine()) continue;
      const end = this.#lines.indexOf("\n", this.#start);
      const line = this.#lines.slice(this.#start, end === -1 ? undefined : end);
      this.#start = end === -1 ? this.#lines.length : end + 1;
      this.#lineNumber += 1;
      const read = this.#texts.read(line);
      const entry = read === undefined ? this.#skip(line, end === -1) : this.#entryOf(read);
      this.#idle = entry === undefined ? this.#idle + 1 : 0;
      if (entry !== undefined) return entry;
      if (this.#idle % IDLE_LINES === 0) return { type: "idle" };
    }

    return undefined;
  }

  /** Skips an empty line. Millions of them fit into a short link, so this must be cheap. */
  #skipEmptyLine(): boolean {
    if (this.#lines.charCodeAt(this.#start) !== LINE_END) return false;
    this.#start += 1;
    this.#lineNumber += 1;
    return true;
  }

  /**
   * Call this after the last part. It returns a final entry if the recording had no frames, or too
   * many.
   */
  end(): RecordingEntry | undefined {
    // Drop the cache, whose strings may be slices that keep whole parts of the file in memory.
    this.#texts = new FrameLineCache();
    this.#lines = "";
    this.#start = 0;
    if (this.#frames > 0 || this.isDone) return this.#tooMany();

    const sentence =
      this.skippedLines === 0
        ? "The recording is empty. It must hold one line a frame: [milliseconds, message]."
        : `No line is a frame. A line must be [milliseconds, message]. ${this.#firstComplaint}`;

    return { type: "unreadable", sentence };
  }

  #tooMany(): RecordingEntry | undefined {
    if (this.#frames < RECORDING_LIMITS.frames) return undefined;
    const limit = limitText(RECORDING_LIMITS.frames, "frames");
    return { type: "end", sentence: `Only the first ${limit} are read.`, limit };
  }

  #entryOf(line: RecordingLine): RecordingEntry | undefined {
    if (line.type === "header") {
      this.#explicitOrigins = line.explicitOrigins;
      if (line.version <= RECORDING_VERSION) return { type: "header", header: line.header };
      this.isDone = true;
      return { type: "unreadable", sentence: newerVersionText(line) };
    }

    if (line.type === "old") {
      // Time never runs backwards.
      this.#micros = Math.max(this.#micros, line.at * 1_000);
      return this.#frame(line.wire);
    }

    this.#micros += Math.round(line.since * 1_000);
    if (line.type === "other" || line.type === LINE.binary) return undefined;
    if (line.type === LINE.marker) return this.#mark("marker", line.text);
    if (line.type === LINE.gap) return this.#mark("gap", line.text);
    if (line.type === LINE.delay) return this.#mark("delay", line.text);

    // A keyframe repeats what earlier frames said, so it is used only if there were none.
    return line.type === LINE.frame || this.#frames === 0 ? this.#frame(line.text) : undefined;
  }

  /** Reports a line that can't be read. */
  #skip(line: string, isLast: boolean): RecordingEntry | undefined {
    if (BLANK.test(line)) return undefined;
    const sentence = `Line ${this.#lineNumber} is no frame: “${displayText(line, 60)}”`;
    if (this.skippedLines === 0) this.#firstComplaint = sentence;
    this.skippedLines += 1;
    this.isTruncated = isLast;
    if (this.skippedLines >= SKIPPED_LIMIT) return this.#giveUp();
    return this.skippedLines <= COMPLAINTS_LIMIT ? { type: "complaint", sentence } : undefined;
  }

  #giveUp(): RecordingEntry {
    this.isDone = true;
    const sentence = `It is read no further: ${SKIPPED_LIMIT} of its lines are no frames.`;
    const limit = limitText(SKIPPED_LIMIT, "unreadable lines");
    if (this.#frames > 0) return { type: "end", sentence, limit };
    return { type: "unreadable", sentence: `${sentence} ${this.#firstComplaint}` };
  }

  #frame(text: string): RecordingEntry {
    this.#frames += 1;
    if (this.#frames >= RECORDING_LIMITS.frames) this.isDone = true;
    return { type: "frame", at: this.#at, text: this.#explicitOrigins ? text : withMaker(text) };
  }

  #mark(type: "marker" | "gap" | "delay", text: string): RecordingEntry | undefined {
    this.#marks += 1;
    const { marks } = RECORDING_LIMITS;
    if (this.#marks <= marks) return { type, at: this.#at, text };
    if (this.#marks > marks + 1) return undefined;

    const limit = limitText(marks, "markers and gaps");
    return { type: "complaint", sentence: `Only the first ${limit} are read.`, limit };
  }

  get #at(): Instant {
    return instant(this.#micros / 1_000);
  }
}

/** Parses frame lines, and reuses the result for texts that repeat. */
class FrameLineCache {
  readonly #cache = new RecentTexts<string>();

  read(line: string): RecordingLine | undefined {
    if (this.#cache.isDisabled) return readRecordingLine(line);
    const comma = line.indexOf(",");
    if (!line.startsWith(FRAME, comma)) return readRecordingLine(line);

    const rest = line.slice(comma);
    const text = this.#cache.get(rest);
    const since = line.slice(1, comma);
    if (text !== undefined && PLAIN_NUMBER.test(since)) {
      return { type: LINE.frame, since: Number(since), text };
    }

    const read = readRecordingLine(line);
    if (read?.type === LINE.frame) this.#cache.set(rest, read.text);
    return read;
  }
}

const LINE_END = 0x0a;
const FRAME = ',"f","';
const BLANK = /^\s*$/;
const PLAIN_NUMBER = /^(?:0|[1-9]\d*)(?:\.\d+)?$/;

function newerVersionText({ version }: { readonly version: number }): string {
  return (
    `It is a recording of version ${version}, and this Raftglass reads up to version ` +
    `${RECORDING_VERSION}. Open it with a newer Raftglass.`
  );
}

/** Yields the lines of a text, without their line breaks. */
export function* linesOf(text: string): Generator<string> {
  // Some editors put a byte-order mark first; it is no part of the first line.
  let start = text.startsWith("\u{feff}") ? 1 : 0;
  while (start < text.length) {
    const end = text.indexOf("\n", start);
    yield text.slice(start, end === -1 ? text.length : end);
    if (end === -1) return;
    start = end + 1;
  }
}
