/** Opens files together: as one recording, or as the logs of a cluster's members. */
import { countOf, displayText, instant, requireValue } from "#viewer/core/base/index.ts";
import { LINE, type RecordingHeader, createLineWriter } from "../stream/recording/index.ts";
import {
  InputError,
  type InputText,
  type LogTexts,
  type NamedBytes,
  type OpenedInput,
  type OpenedRecording,
  type RecordingPart,
  type RefusedInput,
  type TextFormats,
} from "./input-types.ts";
import { InputNotes } from "./notes.ts";
import { limited, recordingOf, wholeLines } from "./recording-parts.ts";
import { type FoundText, type TextKind, textsIn, bundleWeightOf } from "./texts-in.ts";
import { decoded } from "./unpack/encoding.ts";
import { CONVERTERS } from "./to-recording.ts";

/** How many texts of an archive are searched for a log or a recording. */
const TEXTS_LOOKED_AT = 1_000;
const NOTHING_IN_IT = "It holds no text that can be read.";
const SEVERAL_RECORDINGS =
  "Several recordings open together only if each continues where another ended. " +
  "Open one, then put another beside it with Compare.";

/** What a first look at a file has found in it. */
interface Survey {
  readonly file: NamedBytes;
  readonly type: "recordings" | "logs" | "others";
  readonly recordings: readonly FoundRecording[];
  /** Notes on the other files in its archives, which are shown if it is opened as a recording. */
  readonly others: InputNotes;
}

/**
 * Opens files as one recording or as logs, or refuses them. It reads only the beginning of each
 * file; the rest is read on demand.
 */
export async function openInputs(
  files: readonly NamedBytes[],
  formats: TextFormats,
): Promise<OpenedInput> {
  const notes = new InputNotes();
  const surveys: Survey[] = [];
  let withLogs: Survey | undefined;
  let refused: RefusedInput | undefined;
  for (const file of files) {
    try {
      const found = await survey(file, formats, withLogs !== undefined);
      surveys.push(found);
      if (found.type === "logs") withLogs ??= found;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      refused ??= refusalOf(error);
      notes.skip(error);
    }
  }

  const recordings = surveys.flatMap((found) => found.recordings);
  const [first] = recordings;
  if (surveys.length === 0) {
    const { name = "", sentence = "There is no file." } = refused ?? {};
    const others = countOf(files.length - 1, "other file");
    const more = files.length > 1 ? ` ${others} can't be opened either.` : "";
    return { type: "refused", name, sentence: sentence + more };
  }

  if (first === undefined) return logTexts(surveys, formats, notes);
  if (withLogs !== undefined) return mixture(first.name, withLogs.file.name);

  const parts = partsInOrder(recordings);
  if (parts === undefined) {
    return { type: "refused", name: first.name, sentence: SEVERAL_RECORDINGS };
  }

  for (const { file, type, others } of surveys) {
    if (type === "others") {
      notes.skipOther(file.name);
    } else {
      for (const sentence of others.sentences) notes.add(sentence);
    }
  }

  try {
    return await openRecordings(parts, notes);
  } catch (error) {
    return refusalOf(error);
  }
}

/** Turns an `InputError` into a refusal. Other errors, such as a disk's, are thrown again. */
function refusalOf(error: unknown): RefusedInput {
  if (!(error instanceof InputError)) throw error;
  return { type: "refused", name: error.file, sentence: error.message };
}

/**
 * Finds out whether a file holds recordings, logs or neither. `hasLogs` says that an earlier file
 * is a log; any plain text then counts as one too, without the slow check.
 */
async function survey(file: NamedBytes, formats: TextFormats, hasLogs: boolean): Promise<Survey> {
  const recordings: FoundRecording[] = [];
  const others = new InputNotes();
  let count = 0;
  try {
    for await (const { name, kind, isInArchive } of textsIn(file, formats, others.skipInArchive)) {
      count += bundleWeightOf(name);
      if (kind.type === "messages") {
        recordings.push({ file, formats, name, kind });
        if (!isInArchive) break;
      } else if (
        recordings.length === 0 &&
        (hasLogs || count >= TEXTS_LOOKED_AT || (bundleWeightOf(name) === 1 && kind.isLog()))
      ) {
        return { file, type: "logs", recordings, others };
      } else {
        others.skipOther(name);
      }
    }
  } catch (error) {
    if (!(error instanceof InputError) || error.fault === "limit" || count === 0) throw error;
    others.skipRest(error);
  }

  if (count > 0) {
    return { file, type: recordings.length > 0 ? "recordings" : "others", recordings, others };
  }

  const sentence = [NOTHING_IN_IT, ...others.sentences].join(" ");
  throw new InputError(file.name, sentence, others.lacksLines ? "unreadable" : "no-log");
}

/** Sorts recordings by their start. Returns undefined unless they are parts of one recording. */
function partsInOrder(found: readonly FoundRecording[]): readonly FoundRecording[] | undefined {
  const headerOf = ({ kind }: FoundRecording): RecordingHeader => kind.header ?? {};
  const startOf = (part: FoundRecording): number => headerOf(part).start ?? Number.NaN;
  const parts = found.toSorted((a, b) => startOf(a) - startOf(b) || 0);
  const [first, ...next] = parts;

  const isNext = (part: FoundRecording): boolean =>
    first !== undefined &&
    part.kind.isContinuation === true &&
    headerOf(part).source === headerOf(first).source &&
    startOf(part) > startOf(first);

  return next.every(isNext) ? parts : undefined;
}

function mixture(recording: string, log: string): RefusedInput {
  const name = displayText(log, 80);
  const sentence = `It is a recording, and ${name} is a log. Open one of them alone.`;
  return { type: "refused", name: recording, sentence };
}

function logTexts(surveys: readonly Survey[], formats: TextFormats, notes: InputNotes): LogTexts {
  return {
    type: "logs",
    texts: textsOf(surveys, formats, notes),
    get notes() {
      return notes.sentences;
    },
    get lacksLines() {
      return notes.lacksLines;
    },
  };
}

async function* textsOf(
  surveys: readonly Survey[],
  formats: TextFormats,
  notes: InputNotes,
): AsyncGenerator<InputText> {
  for (const { file } of surveys) {
    try {
      for await (const { name, kind, content, start } of textsIn(
        file,
        formats,
        notes.skipInArchive,
      )) {
        if (kind.type !== "messages") {
          yield { name, file: file.name, parts: content.pieces(), isPlain: start !== undefined };
        } else {
          notes.skipOther(name, "It is a recording.");
        }
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      notes.skipRest(error);
    }
  }
}

// The rest of this file reads the parts of a recording in turn, and joins their lines.

interface FoundRecording {
  readonly file: NamedBytes;
  readonly formats: TextFormats;
  readonly name: string;
  readonly kind: Extract<TextKind, { readonly type: "messages" }>;
}

type RecordingParts = AsyncGenerator<RecordingPart>;

/** Opens recordings, sorted by time, as one. Throws if not even the first can be read. */
async function openRecordings(
  found: readonly FoundRecording[],
  notes: InputNotes,
): Promise<OpenedRecording> {
  const [first, ...more] = found;
  const lines =
    first === undefined || more.length > 0 ? joined(found, notes) : linesOf(first, notes);
  const parts = limited(lines, notes);
  const begun = await parts.next();
  async function* all(): RecordingParts {
    if (begun.done === true) return;
    yield begun.value;
    yield* parts;
  }

  return recordingOf(all(), notes);
}

async function* linesOf(
  { file, formats, name }: FoundRecording,
  notes: InputNotes,
): RecordingParts {
  for await (const found of textsIn(file, formats)) {
    if (found.name !== name) continue;
    yield* recordingLines(found, formats, notes);
    return;
  }
}

async function* recordingLines(
  { name, kind, content, start }: FoundText,
  { printed }: TextFormats,
  notes: InputNotes,
): RecordingParts {
  if (kind.type !== "messages") return;
  if (kind.form === "recording") {
    yield* wholeLines(content.pieces(), start);
  } else {
    const convert =
      kind.form === "printed"
        ? requireValue(printed, "the format recognised the text").convert
        : CONVERTERS[kind.form];
    const converted = convert(decoded(content.pieces()), notes.add, name);
    for await (const lines of converted) if (lines !== "") yield { lines };
  }
}

/** Two parts may be apart or overlap by this much, since the clock may have been adjusted. */
const TOLERANCE_MS = 2_000;

async function* joined(found: readonly FoundRecording[], notes: InputNotes): RecordingParts {
  let end: number | undefined;
  for (const recording of found) {
    const start = recording.kind.header?.start ?? 0;
    const missing = end === undefined ? 0 : start - end;
    if (missing < -TOLERANCE_MS) {
      notes.skip(new InputError(recording.name, "It starts before the previous part ends."));
      continue;
    }

    const clock = new LineClock();
    let isFirst = true;
    for await (const { lines } of linesOf(recording, notes)) {
      clock.add(lines);
      const isNext = isFirst && end !== undefined;
      isFirst = false;
      yield { lines: isNext ? continuedLines(lines, missing) : lines };
    }

    end = start + clock.ms;
    if (missing <= TOLERANCE_MS) continue;

    const seconds = (missing / 1_000).toFixed(1);
    notes.add(`${seconds} s are missing before ${displayText(recording.name, 200)}.`);
  }
}

const KEYFRAME = `"${LINE.keyframe}"`;

/**
 * Prepares the first lines of a later part for joining, by dropping its header. If time is missing
 * before it, a gap is inserted, and its keyframe becomes an ordinary frame, like the state that a
 * viewer gets on reconnecting.
 */
function continuedLines(lines: string, missing: number): string {
  const own = lines.slice(lines.indexOf("\n") + 1);
  if (missing <= TOLERANCE_MS) return own;
  const write = createLineWriter("input");
  const gap = write(instant(0), LINE.gap, "lost") + write(instant(missing), LINE.gap, "open");
  return gap + own.replace(KEYFRAME, `"${LINE.frame}"`);
}

/** Adds up the intervals in the lines of a recording, without parsing the lines. */
class LineClock {
  #micros = 0;

  get ms(): number {
    return this.#micros / 1_000;
  }

  /** Adds the intervals of these lines, which must be whole. */
  add(lines: string): void {
    for (let at = 0; at < lines.length;) {
      const comma = lines.indexOf(",", at);
      const since = comma === -1 ? Number.NaN : Number(lines.slice(at + 1, comma));
      if (since >= 0) this.#micros += Math.round(since * 1_000);
      const end = lines.indexOf("\n", at);
      at = end === -1 ? lines.length : end + 1;
    }
  }
}
