/** Converts an exporter's messages from other formats into the lines of a recording. */
import { instant, parseJson } from "../../base/index.ts";
import { FRAME_LIMIT } from "../../stream/protocol/index.ts";
import {
  LINE,
  RECORDING_LIMITS,
  createLineWriter,
  readRecordingLine,
} from "../../stream/recording/index.ts";
import { LineSplitter } from "../line-splitter.ts";
import { messagesInHar } from "./har.ts";
import { JsonCutter, LONG_VALUE } from "./json-cutter.ts";
import { NO_TIMES, STEP_MS, messagesInOutput } from "./printed.ts";
import { type MessageForm, isMessage } from "../text-kind.ts";

type Texts = AsyncIterable<string>;
type Note = (sentence: string) => void;
/** `name`: that of the file. */
type Converter = (texts: Texts, note: Note, name: string) => AsyncGenerator<string>;

export const CONVERTERS: Readonly<Record<Exclude<MessageForm, "recording">, Converter>> = {
  json: fromJson,
  printed: messagesInOutput,
  events: fromEvents,
  har: messagesInHar,
  page: fromPage,
};

async function* fromJson(texts: Texts, note: Note): AsyncGenerator<string> {
  const cutter = new JsonCutter();
  const frame = createFrameWriter(note);
  for await (const text of texts) {
    let lines = "";
    for (const value of cutter.add(text)) {
      // Recordings are printed over many lines, too.
      const line = isMessage(value) ? undefined : JSON.stringify(parseJson(value));
      const isLine = line !== undefined && readRecordingLine(line) !== undefined;
      lines += isLine ? `${line}\n` : frame(value);
    }
    yield lines;
  }
  if (cutter.hasSkipped) note(LONG_VALUE);
}

const DATA = /^data: ?(.*)/;

async function* fromEvents(texts: Texts, note: Note): AsyncGenerator<string> {
  const frame = createFrameWriter(note);
  const splitter = new LineSplitter(RECORDING_LIMITS.lineLetters);
  let data = "";
  const take = (line: string): string => {
    const more = DATA.exec(line)?.[1]?.trimEnd();
    if (more !== undefined) data = data === "" ? more : `${data}\n${more}`;
    // An empty line ends an event. One that never ends is cut into frames that are refused.
    if (data === "" || (line.trim() !== "" && data.length <= FRAME_LIMIT)) return "";
    const whole = data;
    data = "";
    return frame(whole);
  };
  for await (const text of texts) yield splitter.add(text).map(take).join("");
  yield splitter.end().map(take).join("");
  // If curl was stopped, the last event may lack its end.
  if (isMessage(data)) yield frame(data);
  if (splitter.note !== undefined) note(splitter.note);
}

function createFrameWriter(note: Note): (text: string) => string {
  const write = createLineWriter("input");
  let at = 0;
  return (text) => {
    if (at === 0) note(NO_TIMES);
    const line = write(instant(at), LINE.frame, text);
    at += STEP_MS;
    return line;
  };
}

const SCRIPT = /<script type="application\/x-ndjson"[^>]*>/;
const SCRIPT_END = "</script>";

async function* fromPage(texts: Texts, note: Note): AsyncGenerator<string> {
  const splitter = new LineSplitter(RECORDING_LIMITS.lineLetters);
  let isInside = false;
  let isOver = false;
  const take = (line: string): string => {
    const begin = isInside ? undefined : SCRIPT.exec(line);
    if (begin === null || isOver) return "";
    isInside = true;
    const inside = begin === undefined ? line : line.slice(begin.index + begin[0].length);
    const end = inside.indexOf(SCRIPT_END);
    isOver = end !== -1;
    return isOver ? inside.slice(0, end) : `${inside}\n`;
  };
  for await (const text of texts) yield splitter.add(text).map(take).join("");
  yield splitter.end().map(take).join("");
  if (splitter.note !== undefined) note(splitter.note);
}
