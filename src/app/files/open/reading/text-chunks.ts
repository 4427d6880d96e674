/** Turns a stream of bytes, gzipped or not, into chunks of whole lines of text. */
import type { RecordingPart } from "../../../../core/inputs/index.ts";
import { RECORDING_LIMITS } from "../../../../core/stream/recording/index.ts";
import type { ChunksEnding, LineSource } from "./line-source.ts";

const LINE_END = 0x0a;
const PACKED = [0x1f, 0x8b] as const;

export class TextChunks implements LineSource {
  ending: ChunksEnding | undefined;
  readonly notes: readonly string[] = [];
  #isPacked = false;
  size = 0;
  #reader: ReadableStreamDefaultReader<Uint8Array>;
  readonly #decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  #waiting: RecordingPart | undefined;
  readonly #limit: number;
  /** The beginning of a line whose end has not arrived. */
  #unfinishedLine: Uint8Array[] = [];
  #begins = 0;
  #hasBegun = false;

  constructor(
    bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
    limit: number = RECORDING_LIMITS.bytes,
  ) {
    this.#reader = bytes.getReader();
    this.#limit = limit;
  }

  /** Undefined at the end. Never fails: `ending` says why it is over. One call at a time. */
  async next(): Promise<RecordingPart | undefined> {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    if (waiting !== undefined) return waiting;
    while (this.ending === undefined) {
      const bytes = await this.#read();
      if (bytes === undefined) break;
      this.size += bytes.length;
      if (this.size > this.#limit) {
        this.close("too-long");
        break;
      }
      const part = this.#linesOf(bytes);
      if (part !== undefined) return part;
    }
    return this.#rest();
  }

  /** The end of the unfinished line becomes a chunk of its own, so that the rest is not copied. */
  #linesOf(bytes: Uint8Array): RecordingPart | undefined {
    const end = bytes.lastIndexOf(LINE_END) + 1;
    if (end === 0) {
      this.#unfinishedLine.push(bytes);
      return undefined;
    }
    const first = this.#unfinishedLine.length > 0 ? bytes.indexOf(LINE_END) + 1 : 0;
    const line =
      first > 0 ? this.#part([...this.#unfinishedLine, bytes.subarray(0, first)]) : undefined;
    const lines = first < end ? this.#part([bytes.subarray(first, end)]) : undefined;
    this.#unfinishedLine = end < bytes.length ? [bytes.subarray(end)] : [];
    if (line !== undefined) this.#waiting = lines;
    return line ?? lines;
  }

  close(ending: ChunksEnding = "closed"): void {
    this.ending ??= ending;
    // A pending read ends, too; its result does not matter.
    void this.#reader.cancel().catch(() => undefined);
  }

  #part(bytes: readonly Uint8Array[]): RecordingPart {
    const [first = new Uint8Array()] = bytes;
    const all = bytes.length > 1 ? joined(bytes) : first;
    const byteOffset = this.#begins;
    this.#begins += all.length;
    const lines = this.#decoder.decode(all);
    return this.#isPacked ? { lines } : { lines, byteOffset };
  }

  #rest(): RecordingPart | undefined {
    const held = this.#unfinishedLine;
    this.#unfinishedLine = [];
    return held.length > 0 ? this.#part(held) : undefined;
  }

  async #read(): Promise<Uint8Array | undefined> {
    try {
      if (!this.#hasBegun) await this.#begin();
      const { done, value } = await this.#reader.read();
      if (!done) return value;
      this.ending ??= "whole";
    } catch {
      this.ending ??= "broken";
    }
    return undefined;
  }

  /** Unpacks whatever begins with the two bytes of gzip: no recording does. */
  async #begin(): Promise<void> {
    this.#hasBegun = true;
    const reader = this.#reader;
    let head = new Uint8Array();
    let last: Promise<ReadableStreamReadResult<Uint8Array>> | undefined;
    // The first piece may be shorter than these two bytes.
    while (head.length < PACKED.length && last === undefined) {
      const next = reader.read();
      const { done, value } = await next.catch(() => ({ done: true, value: undefined }));
      if (done || value === undefined) last = next;
      else head = joined([head, value]);
    }
    this.#isPacked = PACKED.every((byte, at) => head[at] === byte);
    const again = new ReadableStream<Uint8Array<ArrayBuffer>>(
      {
        async pull(control) {
          if (head.length > 0) {
            control.enqueue(head);
            head = new Uint8Array();
            return;
          }
          const { done, value } = await (last ?? reader.read());
          if (done) control.close();
          else control.enqueue(value as Uint8Array<ArrayBuffer>);
        },
        cancel: (reason) => reader.cancel(reason),
      },
      { highWaterMark: 0 },
    );
    this.#reader = (
      this.#isPacked ? again.pipeThrough(new DecompressionStream("gzip")) : again
    ).getReader();
    if (this.ending !== undefined) void this.#reader.cancel().catch(() => undefined);
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Small at first, so that the picture appears soon; then large, for fewer steps. */
const SLICE = { first: 262_144, next: 1_048_576 };

const AHEAD = 4;

export function streamOf(blob: Blob, from = 0): ReadableStream<Uint8Array<ArrayBuffer>> {
  let at = from;
  const slices: Promise<ArrayBuffer>[] = [];
  const ahead = (): void => {
    while (slices.length < AHEAD && at < blob.size) {
      const end = Math.min(blob.size, at + (at === from ? SLICE.first : SLICE.next));
      const bytes = blob.slice(at, end).arrayBuffer();
      // The reader gets the error when it requests this slice.
      bytes.catch(() => undefined);
      slices.push(bytes);
      at = end;
    }
  };
  return new ReadableStream(
    {
      async pull(control) {
        ahead();
        const bytes = await slices.shift();
        ahead();
        if (bytes === undefined) control.close();
        else control.enqueue(new Uint8Array(bytes));
      },
    },
    { highWaterMark: 0 },
  );
}

/** The same bytes, each piece of which `onPiece` gets first. */
export function tapBytes(
  bytes: ReadableStream<Uint8Array<ArrayBuffer>>,
  onPiece: (piece: Uint8Array<ArrayBuffer>) => void,
): ReadableStream<Uint8Array<ArrayBuffer>> {
  return bytes.pipeThrough(
    new TransformStream({
      transform(piece, next) {
        onPiece(piece);
        next.enqueue(piece);
      },
    }),
  );
}
