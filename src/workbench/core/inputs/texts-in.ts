/** Finds the texts in a file or an archive, and recognises each one's format by its beginning. */
import { isObject, parseJson } from "#viewer/core/base/index.ts";
import { frameParts } from "#viewer/core/protocol/index.ts";
import { LINE, type RecordingHeader, readRecordingLine } from "../stream/recording/index.ts";
import { InputError, type NamedBytes, type TextFormats } from "./input-types.ts";
import { JsonCutter } from "./json-cutter.ts";
import { BEGINNING } from "./recording-parts.ts";
import { type FileRefusal, JUDGED_BYTES, binaryRefusal, textRefusal } from "./refusals.ts";
import { ByteReader } from "./unpack/byte-reader.ts";
import { toUtf8 } from "./unpack/encoding.ts";
import { type OnSkip, type UnpackedFile, unpack } from "./unpack/unpack.ts";

/** A text that was found. Its `content` is UTF-8 without a byte-order mark, whatever the file's. */
export interface FoundText {
  readonly name: string;
  readonly kind: Exclude<TextKind, { type: "refused" }>;
  readonly content: ByteReader;
  /** The text's byte offset in the file; undefined if it had to be unpacked or recoded. */
  readonly start: number | undefined;
  readonly isInArchive: boolean;
}

/**
 * Yields each text in a file. Binary files in an archive are reported to `onSkip`. If `file` itself
 * is neither a text nor an archive, this throws an `InputError`.
 */
export async function* textsIn(
  file: NamedBytes,
  formats: TextFormats,
  onSkip: OnSkip = () => undefined,
): AsyncGenerator<FoundText> {
  for await (const found of unpack(file, onSkip)) {
    try {
      yield await readBeginning(found, formats);
    } catch (error) {
      if (!(error instanceof InputError) || error.fault === "limit" || !found.isInArchive) {
        throw error;
      }
      onSkip(error);
    }
  }
}

async function readBeginning(found: UnpackedFile, formats: TextFormats): Promise<FoundText> {
  const { name, isExtracted, isInArchive } = found;
  const raw = await found.content.peek(JUDGED_BYTES);
  const { bytes, start } = await toUtf8(found.content);
  const content = new ByteReader(bytes);
  const head = (await content.peek(BEGINNING.bytes)).subarray(0, BEGINNING.bytes);

  // A file also looks empty if reading it failed. In that case `read` throws the real error.
  if (head.length === 0) await content.read();
  // Decode as a stream, because the head may end in the middle of a character.
  const beginning = new TextDecoder().decode(head, { stream: true });
  // Leading zeros may be part of a signature, or may hide all that tells a binary file.
  const isBehindZeros = raw[0] === 0;
  const refusal = binaryRefusal(raw) ?? (isBehindZeros ? binaryRefusal(head) : undefined);
  const kind: TextKind = refusal ? { type: "refused", ...refusal } : textKindOf(beginning, formats);
  if (kind.type === "refused") {
    throw new InputError(name, kind.sentence, kind.hidesLog === true ? "unreadable" : "no-log");
  }

  return {
    name,
    kind,
    content,
    start: isExtracted ? undefined : start,
    isInArchive,
  };
}

/**
 * How much a file counts towards the limits on files that are not logs. A YAML file counts more,
 * because a support bundle has thousands of manifests, and each is slow to read.
 */
export function bundleWeightOf(name: string): number {
  return name.endsWith(".yaml") ? 5 : 1;
}

// The rest of this file recognises a text's format by its beginning.

/** The formats in which a file can hold an exporter's messages. */
export type MessageForm =
  /** Our recording, which is read as it is. */
  | "recording"
  /** JSON values, one a line, printed over many lines, or in a list. */
  | "json"
  /** What a Raft program printed, among other output. */
  | "printed"
  /** Server-sent events, as curl saves them. */
  | "events"
  /** A browser's network log, with WebSocket messages. */
  | "har"
  /** A page of ours that replays the recording in it. */
  | "page";

export type TextKind =
  | {
      readonly type: "messages";
      readonly form: MessageForm;
      readonly header?: RecordingHeader;
      /** The recording continues where another recording ended. */
      readonly isContinuation?: boolean;
    }
  /** Any other text. `isLog` is a function because the check is slow, and often not needed. */
  | { readonly type: "text"; readonly isLog: () => boolean }
  | ({ readonly type: "refused" } & FileRefusal);

const ONE_A_LINE = "Write one JSON object a line, without indentation or a list around them.";
const REPLAY_PAGE = /^\s*<[^]*?<title>[^<]*\bRaftglass<\/title>/;
const HAR = /^\s*\{\s*"log"\s*:\s*\{/;
const EVENT = /^data: ?([[{].*)$/m;
/** Matches the start of a message that is too long to be parsed from the file's beginning. */
const LONG_MESSAGE = /^\s*\[?\s*\{[^]{0,200}?"type"\s*:\s*"(?:state|nodechange|event)"/;
const ROW = /^\[\d{10}[\d.]*,/;
const LONG_LINE = /^\[\s*[\d.]+\s*,\s*(?:"[a-z]"\s*,\s*"|[[{])/;

function textKindOf(beginning: string, { looksLikeLog, printed }: TextFormats): TextKind {
  if (REPLAY_PAGE.test(beginning)) return { type: "messages", form: "page" };
  const sentence = textRefusal(beginning);
  if (sentence !== undefined) return { type: "refused", sentence };
  if (HAR.test(beginning)) return { type: "messages", form: "har" };

  const lines = beginning.split("\n", BEGINNING.lines);
  const [read, next] = lines.map(readRecordingLine).filter((line) => line !== undefined);
  if (read?.type === "header") {
    const isContinuation = next?.type === LINE.keyframe;
    return { type: "messages", form: "recording", header: read.header, isContinuation };
  }

  // Rows exported from a log store may begin with `[` and a number, like a recording's lines.
  if (ROW.test(beginning) && !/"type\\?":/.test(beginning) && looksLikeLog(beginning)) {
    return { type: "text", isLog: () => true };
  }

  if (read !== undefined || LONG_LINE.test(beginning)) {
    return { type: "messages", form: "recording" };
  }

  const event = EVENT.exec(beginning)?.[1];
  if (event !== undefined && isExportMessage(event)) return { type: "messages", form: "events" };

  const [first] = /^\s*[[{]/.test(beginning) ? new JsonCutter().add(beginning) : [];
  if (
    LONG_MESSAGE.test(beginning) ||
    (first && (isExportMessage(first) || isRecordingValue(first)))
  ) {
    return { type: "messages", form: "json" };
  }

  if (printed?.recognises(beginning)) return { type: "messages", form: "printed" };
  if (first && printed?.recognises(first.replaceAll(/[\r\n]/g, "")) && !looksLikeLog(beginning)) {
    return { type: "refused", sentence: ONE_A_LINE };
  }

  return { type: "text", isLog: () => looksLikeLog(beginning) };
}

/** Whether the text is a message of the Export API, or a list that begins with one. */
export function isExportMessage(text: string): boolean {
  const json = frameParts(text)[0]?.json;
  const first: unknown = Array.isArray(json) ? json[0] : json;
  return isObject(first) && /^(?:state|nodechange|event)$/.test(String(first["type"]));
}

/** Whether the text is a line of a recording, even if it was pretty-printed over several lines. */
function isRecordingValue(text: string): boolean {
  return readRecordingLine(JSON.stringify(parseJson(text)) ?? "") !== undefined;
}
