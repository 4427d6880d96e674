/** An exporter's stream as a list of decoded messages, which the laws can change and write again. */
import { instant } from "#viewer/core/base/index.ts";
import { ExporterStream } from "#workbench/core/stream/merge/exporter-stream.ts";
import { type Message, type StateMessage, decode, encode } from "#viewer/core/protocol/index.ts";
import {
  LINE,
  type RecordingEntry,
  createLineWriter,
  headerLine,
} from "#workbench/core/stream/recording/index.ts";

/** A frame, or a change of the connection. */
export interface Line {
  /** Milliseconds after the start of the run. */
  readonly at: number;
  readonly messages: readonly Message[];
  readonly gap?: "lost" | "open";
}

export type Stream = readonly Line[];

/** What was recorded of one cluster: the stream of one exporter, or those of several. */
export interface Run {
  readonly name: string;
  /** The Unix time of instant 0. */
  readonly start: number | undefined;
  readonly streams: readonly Stream[];
}

export function messagesIn(frame: string): readonly Message[] {
  return decode(frame).flatMap((each) => (each.ok ? each.value : []));
}

export function endOf(stream: Stream): number {
  return stream.at(-1)?.at ?? 0;
}

/** Replaces each message. It is left out if `change` returns undefined. */
export function mapMessages(
  stream: Stream,
  change: (message: Message, at: number) => Message | undefined,
): Stream {
  return stream.flatMap((line) => {
    if (line.gap !== undefined) return line;
    const messages = line.messages.flatMap((message) => change(message, line.at) ?? []);
    return messages.length === 0 ? [] : { at: line.at, messages };
  });
}

/** For changes that add, drop or move messages: a gap in `seq` would mean that some were lost. */
export function withoutSeq(stream: Stream): Stream {
  return mapMessages(stream, ({ seq: _seq, ...message }) => message);
}

/** Follows a stream, to say at any time what its exporter would tell a new viewer. */
export class Greeter {
  #known = new ExporterStream("", instant(0));

  add({ at, messages, gap }: Line): void {
    if (gap === "lost") this.#known = new ExporterStream("", instant(at));
    for (const message of messages) this.#known.read(message, instant(at));
  }

  /** Undefined while the exporter is away, or has yet to list its members. */
  stateAt(at: number): StateMessage | undefined {
    const { nodes, offset } = this.#known;
    if (nodes.size === 0) return undefined;
    const { origin, ...state } = this.#known.state();
    const stamp = offset === undefined ? {} : { ts: at - offset };
    if (origin === undefined) return { ...state, ...stamp };
    const { afterGap: _, ...withoutGap } = origin;
    return { ...state, origin: withoutGap, ...stamp };
  }
}

/** What a viewer gets who comes at `from`. It is greeted when the exporter next speaks. */
export function startingAt(stream: Stream, from: number): Stream {
  const greeter = new Greeter();
  for (const [index, line] of stream.entries()) {
    greeter.add(line);
    const state = line.at >= from ? greeter.stateAt(line.at) : undefined;
    if (state !== undefined) {
      return [{ at: line.at, messages: [state] }, ...stream.slice(index + 1)];
    }
  }
  return [];
}

const wires = new WeakMap<Line, string>();

export function wireOf(line: Line): string {
  let wire = wires.get(line);
  if (wire === undefined) {
    const texts = line.messages.map((message) => encode(message)).join(",");
    wire = line.messages.length === 1 ? texts : `[${texts}]`;
    wires.set(line, wire);
  }
  return wire;
}

/** The entries that the commands would read from the stream's file. */
export function* entriesOf(stream: Stream, start: number | undefined): Generator<RecordingEntry> {
  yield { type: "header", header: start === undefined ? {} : { start } };
  for (const line of stream) {
    const at = instant(line.at);
    if (line.gap === undefined) {
      yield { type: "frame", at, text: wireOf(line) };
    } else {
      yield { type: "gap", at, text: line.gap };
    }
  }
}

export function recordingText(stream: Stream, start: number | undefined): string {
  const write = createLineWriter("input");
  const lines = stream.map((line) =>
    write(instant(line.at), line.gap ? LINE.gap : LINE.frame, line.gap ?? wireOf(line)),
  );
  return headerLine(start === undefined ? {} : { start }) + lines.join("");
}
