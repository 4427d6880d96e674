/** Converts an exporter's messages from other formats into the lines of a recording. */
import { instant, isObject, parseJson } from "#viewer/core/base/index.ts";
import { FRAME_LIMIT, base64FrameText } from "#viewer/core/protocol/index.ts";
import {
  LINE,
  RECORDING_LIMITS,
  createLineWriter,
  headerLine,
  readRecordingLine,
} from "../stream/recording/index.ts";
import { JsonCutter, LONG_VALUE } from "./json-cutter.ts";
import { type Converter, InputError } from "./input-types.ts";
import { LineSplitter } from "./line-splitter.ts";
import { type MessageForm, isExportMessage } from "./texts-in.ts";

type Texts = AsyncIterable<string>;
type Note = (sentence: string, isLoss?: boolean) => void;

/** The interval between messages without timestamps. */
export const STEP_MS = 100;
export const NO_TIMES = `Its messages have no times: they are shown ${STEP_MS} ms apart.`;

export const CONVERTERS: Readonly<
  Record<Exclude<MessageForm, "recording" | "printed">, Converter>
> = {
  json: fromJson,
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
      // The value may be a pretty-printed line of a recording. If so, put it back on one line.
      const line = isExportMessage(value) ? undefined : JSON.stringify(parseJson(value));
      const isLine = line !== undefined && readRecordingLine(line) !== undefined;
      lines += isLine ? `${line}\n` : frame(value);
    }
    yield lines;
  }

  if (cutter.hasSkipped) note(LONG_VALUE, true);
}

const DATA = /^data: ?(.*)/;

async function* fromEvents(texts: Texts, note: Note): AsyncGenerator<string> {
  const frame = createFrameWriter(note);
  const splitter = new LineSplitter(RECORDING_LIMITS.lineLetters);
  let data = "";

  const take = (line: string): string => {
    const more = DATA.exec(line)?.[1]?.trimEnd();
    if (more !== undefined) data = data === "" ? more : `${data}\n${more}`;
    // An empty line ends an event. An overlong event is passed on early, for the decoder to refuse.
    if (data === "" || (line.trim() !== "" && data.length <= FRAME_LIMIT)) return "";
    const whole = data;
    data = "";
    return frame(whole);
  };
  for await (const text of texts) yield splitter.add(text).map(take).join("");
  yield splitter.end().map(take).join("");

  // If curl was stopped, the last event may lack its end.
  if (isExportMessage(data)) yield frame(data);
  if (splitter.note !== undefined) note(splitter.note, true);
}

function createFrameWriter(note: Note): (text: string) => string {
  const write = createLineWriter("input");
  let at = 0;
  return (text) => {
    if (at === 0) note(NO_TIMES);
    // The header says that these are an exporter's own messages, and no older recording.
    const line = (at === 0 ? headerLine({}) : "") + write(instant(at), LINE.frame, text);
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
  if (splitter.note !== undefined) note(splitter.note, true);
}

// Reads the WebSocket messages in a browser's network log (HAR), with their times.

const MESSAGES = /"_webSocketMessages"\s*:\s*\[/g;
/** The longest text that can be an incomplete match of `MESSAGES`. */
const MESSAGES_LENGTH = 64;
const TEXT_FRAME = 1;
const BINARY_FRAME = 2;
const NO_MESSAGES =
  "This is a browser's network log (HAR) without messages of an exporter. Open the network " +
  "tools, then the page that connects to the exporter, and save the log again.";
const OTHER_CONNECTION =
  "It holds several connections at the same time: the first one is shown. " +
  "To compare exporters, record each one.";

async function* messagesInHar(
  texts: AsyncIterable<string>,
  note: (sentence: string, isLoss?: boolean) => void,
  name: string,
): AsyncGenerator<string> {
  const connections = new HarConnections(note);
  let rest = "";
  let cutter: JsonCutter | undefined;
  for await (const text of texts) {
    rest += text;
    let lines = "";
    for (;;) {
      if (cutter === undefined) {
        MESSAGES.lastIndex = 0;
        if (!MESSAGES.test(rest)) break;
        rest = rest.slice(MESSAGES.lastIndex);
        cutter = new JsonCutter(true);
        connections.begin();
      }

      for (const value of cutter.add(rest)) lines += connections.linesOf(value);
      if (cutter.hasSkipped) note(LONG_VALUE, true);
      rest = cutter.rest ?? "";
      if (cutter.rest === undefined) break;

      cutter = undefined;
    }

    if (cutter === undefined) rest = rest.slice(-MESSAGES_LENGTH);
    yield lines;
  }

  if (!connections.hasMessages) throw new InputError(name, NO_MESSAGES);
}

/** Turns a HAR file's successive connections into one recording, with gaps between them. */
class HarConnections {
  readonly #write = createLineWriter("input");
  readonly #note: (sentence: string, isLoss?: boolean) => void;
  /** Unix time of the first and of the last message, in milliseconds. */
  #start: number | undefined;
  #last = 0;
  /**
   * Whether to keep the current connection: it must be to an exporter, and begin after the previous
   * one. Undefined until its first message.
   */
  #isWanted: boolean | undefined;

  constructor(note: (sentence: string, isLoss?: boolean) => void) {
    this.#note = note;
  }

  get hasMessages(): boolean {
    return this.#start !== undefined;
  }

  begin(): void {
    this.#isWanted = undefined;
  }

  /** Converts one WebSocket message, as the browser saved it, into lines of a recording. */
  linesOf(value: string): string {
    const json = parseJson(value);
    const { type, time, opcode, data } = isObject(json) ? json : {};
    if (type !== "receive" || typeof data !== "string" || typeof time !== "number") return "";

    const isBinary = opcode === BINARY_FRAME;
    if (!isBinary && (opcode ?? TEXT_FRAME) !== TEXT_FRAME) return "";

    const wire = isBinary ? base64FrameText(data) : data;
    if (wire === undefined) return "";

    const at = Math.round(time * 1e6) / 1_000;
    const before = this.#isWanted === undefined ? this.#beginWith(wire, at) : "";
    if (this.#isWanted !== true) return "";

    this.#last = Math.max(this.#last, at);
    return before + this.#line(LINE.frame, wire);
  }

  #beginWith(data: string, at: number): string {
    const isFromExporter = isExportMessage(data);
    this.#isWanted = isFromExporter && at >= this.#last;
    if (isFromExporter && !this.#isWanted) this.#note(OTHER_CONNECTION);
    if (!this.#isWanted) return "";

    if (this.#start === undefined) {
      this.#start = at;
      return headerLine({ start: at });
    }

    const lost = this.#line(LINE.gap, "lost");
    this.#last = at;
    return lost + this.#line(LINE.gap, "open");
  }

  #line(kind: typeof LINE.frame | typeof LINE.gap, text: string): string {
    return this.#write(instant(this.#last - (this.#start ?? 0)), kind, text);
  }
}
