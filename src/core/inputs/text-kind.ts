/** Recognises a text by its beginning. */
import { isObject, parseJson } from "../base/index.ts";
import { looksLikeLog } from "../logs/index.ts";
import { frameInLine } from "../stream/printed/index.ts";
import { LINE, type RecordingHeader, readRecordingLine } from "../stream/recording/index.ts";
import { JsonCutter } from "./convert/json-cutter.ts";
import { BEGINNING } from "./recording-parts.ts";
import { type FileRefusal, textRefusal } from "./refusals.ts";

/** How a text holds what an exporter sent. */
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
      /** It continues where another recording ended. */
      readonly isContinuation?: boolean;
    }
  /** Asking takes a while. */
  | { readonly type: "text"; readonly isLog: () => boolean }
  | ({ readonly type: "refused" } & FileRefusal);

const REPLAY_PAGE = /^\s*<[^]*?<title>[^<]*\bRaftglass<\/title>/;
const HAR = /^\s*\{\s*"log"\s*:\s*\{/;
const EVENT = /^data: ?([[{].*)$/m;
/** A message that is longer than the beginning. */
const LONG_MESSAGE = /^\s*\[?\s*\{[^]{0,200}?"type"\s*:\s*"(?:state|nodechange|event)"/;
const ROW = /^\[\d{10}[\d.]*,/;
const LONG_LINE = /^\[\s*[\d.]+\s*,\s*(?:"[a-z]"\s*,\s*"|[[{])/;

export function textKindOf(beginning: string): TextKind {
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
  // A store's rows may begin with a number too.
  if (ROW.test(beginning) && !/"type\\?":/.test(beginning) && looksLikeLog(beginning))
    return { type: "text", isLog: () => true };
  if (read !== undefined || LONG_LINE.test(beginning))
    return { type: "messages", form: "recording" };
  const event = EVENT.exec(beginning)?.[1];
  if (event !== undefined && isMessage(event)) return { type: "messages", form: "events" };
  if (/^\s*[[{]/.test(beginning)) {
    const [first = ""] = new JsonCutter().add(beginning);
    if (isMessage(first) || LONG_MESSAGE.test(beginning) || isRecordingValue(first))
      return { type: "messages", form: "json" };
  }
  if (beginning.split("\n").some((line) => line.includes("}") && frameInLine(line) !== undefined))
    return { type: "messages", form: "printed" };
  return { type: "text", isLog: () => looksLikeLog(beginning) };
}

/** A message of the Export API, or several in a list. */
export function isMessage(text: string): boolean {
  const json = parseJson(text);
  const first: unknown = Array.isArray(json) ? json[0] : json;
  return isObject(first) && /^(?:state|nodechange|event)$/.test(String(first["type"]));
}

/** A line of a recording that was pretty-printed over several lines. */
function isRecordingValue(text: string): boolean {
  return readRecordingLine(JSON.stringify(parseJson(text)) ?? "") !== undefined;
}
