/**
 * Reads a recording in parts of whole lines. This file imports no unpacker and no log parser, so a
 * plain recording opens without loading them.
 */
import { RECORDING_LIMITS, readRecordingLine } from "../stream/recording/index.ts";
import type { OpenedRecording, RecordingPart } from "./input-types.ts";
import { InputNotes } from "./notes.ts";
import { joinBytes } from "#viewer/core/base/index.ts";

const LINE_END = 0x0a;
const LINE_MB = Math.floor(RECORDING_LIMITS.lineBytes / 1e6);
/** Replaces a line that is too long. The user sees it quoted in the error about that line. */
const LONG_LINE = `(longer than the limit of ${LINE_MB} MB for a line)`;

/** How much of a text is looked at to recognise it. */
export const BEGINNING = { bytes: 65_536, lines: 20 } as const;

/** Whether a text is a recording that needs no conversion. Only its beginning counts. */
export function isPlainRecording(text: string): boolean {
  const lines = text.slice(0, BEGINNING.bytes).split("\n", BEGINNING.lines);
  // Rule out a tar archive, in which the lines of a recording would follow a binary header.
  if (lines[0]?.includes("\0") === true) return false;
  return lines.some((line) => readRecordingLine(line) !== undefined);
}

/** Opens bytes that are already known to be a recording which needs no conversion. */
export function openPlainRecording(bytes: AsyncIterable<Uint8Array>): OpenedRecording {
  const notes = new InputNotes();
  return recordingOf(limited(wholeLines(bytes, 0), notes), notes);
}

export function recordingOf(
  parts: AsyncIterable<RecordingPart>,
  notes: InputNotes,
): OpenedRecording {
  return {
    type: "recording",
    parts,
    get notes() {
      return notes.sentences;
    },
    get lacksLines() {
      return notes.lacksLines;
    },
    get isCutOff() {
      return notes.isCutOff;
    },
  };
}

/** Says what can't be read in the header with which these lines begin. */
export function headerNotice(lines: string): string | undefined {
  const [first = ""] = lines.slice(0, BEGINNING.bytes).trimStart().split("\n", 1);
  const read = readRecordingLine(first);
  return read?.type === "header" ? read.notice : undefined;
}

/**
 * Passes parts on until the size limit, or until the file is cut off, and notes which it was. It
 * also notes a fault in the header.
 */
export async function* limited(
  parts: AsyncIterable<RecordingPart>,
  notes: InputNotes,
): AsyncGenerator<RecordingPart> {
  let length = 0;
  for await (const part of notes.untilCutOff(parts)) {
    const notice = length === 0 ? headerNotice(part.lines) : undefined;
    if (notice !== undefined) notes.add(notice);
    length += part.lines.length;
    if (length > RECORDING_LIMITS.bytes) {
      notes.add(`It has more than ${RECORDING_LIMITS.bytes / 1e6} MB; it plays up to there.`, true);
      return;
    }
    yield part;
  }
}

/**
 * Cuts bytes into parts of whole lines. `start` is the offset of the first byte in the file; leave
 * it out if the bytes were unpacked or recoded.
 */
export async function* wholeLines(
  bytes: AsyncIterable<Uint8Array>,
  start?: number,
): AsyncGenerator<RecordingPart> {
  const cutter = new PartCutter(start);
  for await (const piece of bytes) yield* cutter.add(piece);
  yield* cutter.end();
}

/** Cuts UTF-8 text into parts of whole lines, and tracks their offsets. */
export class PartCutter {
  readonly #decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  #offset: number | undefined;
  #unfinished: Uint8Array[] = [];
  #length = 0;

  constructor(start?: number) {
    this.#offset = start;
  }

  *add(piece: Uint8Array): Generator<RecordingPart> {
    const end = piece.lastIndexOf(LINE_END) + 1;
    if (end > 0) {
      const isCut = this.#length > RECORDING_LIMITS.lineBytes;
      // A line that began earlier becomes a part of its own, so that the rest is not copied.
      const first = this.#unfinished.length > 0 ? piece.indexOf(LINE_END) + 1 : 0;
      const rest = piece.subarray(isCut ? first - 1 : 0, first);
      if (first > 0) yield this.#part(joinBytes([...this.#unfinished, rest]));
      if (first < end) yield this.#part(piece.subarray(first, end));
      this.#unfinished = [];
      this.#length = 0;
    }

    if (end === piece.length) return;
    this.#length += piece.length - end;

    if (this.#length <= RECORDING_LIMITS.lineBytes) {
      this.#unfinished.push(piece.subarray(end));
    } else {
      this.#unfinished = [new TextEncoder().encode(LONG_LINE)];
      this.#offset = undefined;
    }
  }

  /** Call this at the end of the text. Yields the last line if no line end followed it. */
  *end(): Generator<RecordingPart> {
    if (this.#unfinished.length > 0) yield this.#part(joinBytes(this.#unfinished));
  }

  #part(bytes: Uint8Array): RecordingPart {
    const lines = this.#decoder.decode(bytes);
    const byteOffset = this.#offset;
    if (byteOffset === undefined) return { lines };
    this.#offset = byteOffset + bytes.length;
    return { lines, byteOffset };
  }
}
