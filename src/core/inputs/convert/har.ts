/** Reads the WebSocket messages in a browser's network log (HAR), with their times. */
import { instant, isObject, parseJson } from "../../base/index.ts";
import { LINE, createLineWriter, headerLine } from "../../stream/recording/index.ts";
import { InputError } from "../input-types.ts";
import { JsonCutter, LONG_VALUE } from "./json-cutter.ts";
import { isMessage } from "../text-kind.ts";

const MESSAGES = /"_webSocketMessages"\s*:\s*\[/g;
/** The longest text that can be an incomplete match of `MESSAGES`. */
const MESSAGES_LENGTH = 64;
const TEXT_FRAME = 1;
const NO_MESSAGES =
  "This is a browser's network log (HAR) without messages of an exporter. Open the network " +
  "tools, then the page that connects to the exporter, and save the log again.";
const OTHER_CONNECTION =
  "It holds several connections at the same time: the first one is shown. " +
  "To compare exporters, record each one.";

export async function* messagesInHar(
  texts: AsyncIterable<string>,
  note: (sentence: string) => void,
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
      if (cutter.hasSkipped) note(LONG_VALUE);
      rest = cutter.rest ?? "";
      if (cutter.rest === undefined) break;
      cutter = undefined;
    }
    if (cutter === undefined) rest = rest.slice(-MESSAGES_LENGTH);
    yield lines;
  }
  if (!connections.hasMessages) throw new InputError(name, NO_MESSAGES);
}

/** Joins connections that follow each other; what was between them is a gap. */
class HarConnections {
  readonly #write = createLineWriter("input");
  readonly #note: (sentence: string) => void;
  /** Unix time of the first and of the last message, in milliseconds. */
  #start: number | undefined;
  #last = 0;
  /** Whether the current connection is to an exporter, and after the one before. */
  #isWanted: boolean | undefined;

  constructor(note: (sentence: string) => void) {
    this.#note = note;
  }

  get hasMessages(): boolean {
    return this.#start !== undefined;
  }

  begin(): void {
    this.#isWanted = undefined;
  }

  /** `value`: a message as the browser saved it. */
  linesOf(value: string): string {
    const json = parseJson(value);
    const { type, time, opcode, data } = isObject(json) ? json : {};
    const isText = type === "receive" && (opcode ?? TEXT_FRAME) === TEXT_FRAME;
    if (!isText || typeof data !== "string" || typeof time !== "number") return "";
    const at = Math.round(time * 1e6) / 1_000;
    const before = this.#isWanted === undefined ? this.#beginWith(data, at) : "";
    if (this.#isWanted !== true) return "";
    this.#last = Math.max(this.#last, at);
    return before + this.#line(LINE.frame, data);
  }

  #beginWith(data: string, at: number): string {
    const isFromExporter = isMessage(data);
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
