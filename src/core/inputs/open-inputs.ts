/** Opens files together: as one recording, or as the logs of a cluster's members. */
import { countOf, displayText } from "../base/index.ts";
import type { RecordingHeader } from "../stream/recording/index.ts";
import {
  InputError,
  type InputText,
  type LogTexts,
  type NamedBytes,
  type OpenedInput,
  type RefusedInput,
} from "./input-types.ts";
import { Notes } from "./notes.ts";
import { type FoundRecording, openRecordings } from "./open-recordings.ts";
import { textsIn, weightOf } from "./texts-in.ts";

/** How many texts of an archive are searched for a log or a recording. */
const TEXTS_LOOKED_AT = 1_000;
const NOTHING_IN_IT = "It holds no text that can be read.";
const SEVERAL_RECORDINGS =
  "Several recordings open together only if each continues where another ended. " +
  "Open one, then put another beside it with Compare.";

interface Survey {
  readonly file: NamedBytes;
  readonly type: "recordings" | "logs" | "others";
  readonly recordings: readonly FoundRecording[];
  /** What else its archives hold, if it is opened as a recording. */
  readonly others: Notes;
}

/** Reads only the beginning of each file; the rest is read on demand. */
export async function openInputs(files: readonly NamedBytes[]): Promise<OpenedInput> {
  const notes = new Notes();
  const surveys: Survey[] = [];
  let withLogs: Survey | undefined;
  let refused: RefusedInput | undefined;
  for (const file of files) {
    try {
      const found = await survey(file, withLogs !== undefined);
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
  if (first === undefined) return logTexts(surveys, notes);
  if (withLogs !== undefined) return mixture(first.name, withLogs.file.name);
  const parts = partsInOrder(recordings);
  if (parts === undefined)
    return { type: "refused", name: first.name, sentence: SEVERAL_RECORDINGS };
  for (const { file, type, others } of surveys) {
    if (type === "others") notes.skipOther(file.name);
    else for (const sentence of others.sentences) notes.add(sentence);
  }
  try {
    return await openRecordings(parts, notes);
  } catch (error) {
    return refusalOf(error);
  }
}

/** Rethrows errors that are not about a file's content, such as those of a disk. */
function refusalOf(error: unknown): RefusedInput {
  if (!(error instanceof InputError)) throw error;
  return { type: "refused", name: error.file, sentence: error.message };
}

/** `hasLogs`: an earlier file is a log, so any text may be taken for one. */
async function survey(file: NamedBytes, hasLogs: boolean): Promise<Survey> {
  const recordings: FoundRecording[] = [];
  const others = new Notes();
  let count = 0;
  try {
    for await (const { name, kind, isInArchive } of textsIn(file, others.skipInArchive)) {
      count += weightOf(name);
      if (kind.type === "messages") {
        recordings.push({ file, name, kind });
        if (!isInArchive) break;
      } else if (
        recordings.length === 0 &&
        (hasLogs || count >= TEXTS_LOOKED_AT || (weightOf(name) === 1 && kind.isLog()))
      )
        return { file, type: "logs", recordings, others };
      else others.skipOther(name);
    }
  } catch (error) {
    if (!(error instanceof InputError) || error.fault === "limit" || count === 0) throw error;
    others.skipRest(error);
  }
  if (count > 0)
    return { file, type: recordings.length > 0 ? "recordings" : "others", recordings, others };
  const sentence = [NOTHING_IN_IT, ...others.sentences].join(" ");
  throw new InputError(file.name, sentence, others.lacksLines ? "unreadable" : "no-log");
}

/** Undefined if they are not the parts of one recording. */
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

function logTexts(surveys: readonly Survey[], notes: Notes): LogTexts {
  return {
    type: "logs",
    texts: textsOf(surveys, notes),
    get notes() {
      return notes.sentences;
    },
    get lacksLines() {
      return notes.lacksLines;
    },
  };
}

async function* textsOf(surveys: readonly Survey[], notes: Notes): AsyncGenerator<InputText> {
  for (const { file } of surveys) {
    try {
      for await (const { name, kind, content, start } of textsIn(file, notes.skipInArchive)) {
        if (kind.type !== "messages")
          yield { name, file: file.name, parts: content.pieces(), isPlain: start !== undefined };
        else notes.skipOther(name, "It is a recording.");
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      notes.skipRest(error);
    }
  }
}
