/**
 * Reads the entries of a journal segment in order. The segment may still be growing. Each class
 * undoes one layer of the encoding: `SegmentReader` that of `JournalSegment`, `MessageReader` that
 * of `MessageWriter`, and `NumberReader` that of `NumberLog`.
 *
 * Most frames hold one event that changes nothing, and have only a time and a length. The others
 * are *logged*: they have an entry in the byte log, which begins with the number of frames since
 * the last.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { DecodeResult, Message, NodeReport } from "#viewer/core/protocol/index.ts";
import {
  type JournalEntry,
  type JournalFrame,
  type JournalSegment,
  STATUS,
  UNDERSTOOD,
} from "./journal-segment.ts";
import { FLOAT_BYTES, type NumberLog } from "./number-log.ts";
import { LastNumbers, MESSAGE, type MessageWriter, REFUSAL, STATE } from "./message-log.ts";
import type { Template, TemplateTable } from "./templates.ts";
import type { ConnectionStatus } from "../stream-state/index.ts";

const NOTHING: readonly DecodeResult[] = [];

export class SegmentReader<Status extends ConnectionStatus> {
  readonly #segment: JournalSegment<Status>;
  readonly #messages: MessageReader;
  /** The number of the next frame. */
  #frame = 0;
  /** The number of frames before the next entry in the log, if there is one. */
  #logged = 0;
  #hasLogged = false;
  /** An entry that was read ahead, and is kept because it is later than the instant asked for. */
  #peeked: JournalEntry<Status> | undefined;

  constructor(segment: JournalSegment<Status>) {
    this.#segment = segment;
    this.#messages = new MessageReader(segment.messages);
  }

  /** Returns the next entry, unless it is later than `until`. */
  next(until: Instant): JournalEntry<Status> | undefined {
    const entry = this.#peeked ?? this.#read();
    this.#peeked = entry !== undefined && entry.at > until ? entry : undefined;
    return this.#peeked === undefined ? entry : undefined;
  }

  /** The next entry that may change the cluster or the connection. */
  nextChange(): JournalEntry<Status> | undefined {
    this.#findLogged();
    if (!this.#hasLogged) return undefined;
    this.#frame = this.#logged;
    return this.#readLogged();
  }

  #read(): JournalEntry<Status> | undefined {
    this.#findLogged();
    if (this.#hasLogged && this.#frame === this.#logged) return this.#readLogged();
    return this.#frame < this.#segment.length ? this.#frameWith(1, NOTHING, true) : undefined;
  }

  #findLogged(): void {
    const { numbers } = this.#messages;
    if (this.#hasLogged || numbers.isAtEnd) return;
    this.#logged += numbers.readCount();
    this.#hasLogged = true;
  }

  #readLogged(): JournalEntry<Status> {
    this.#hasLogged = false;
    const { numbers } = this.#messages;
    const type = numbers.readCount();
    if (type === STATUS) return this.#messages.nextObject() as JournalEntry<Status>;
    const events = numbers.readCount();
    const decoded = Array.from({ length: numbers.readCount() }, () => this.#messages.read());
    return this.#frameWith(events, decoded, type === UNDERSTOOD);
  }

  #frameWith(
    events: number,
    decoded: readonly DecodeResult[],
    isUnderstood: boolean,
  ): JournalFrame {
    const frame = this.#frame;
    this.#frame += 1;
    const at = this.#segment.atOf(frame);
    const bytes = this.#segment.bytesOf(frame);
    return { at, bytes, events, decoded, isUnderstood };
  }
}

/** Reads back the messages of a `MessageWriter`, which may still be adding more. */
class MessageReader {
  readonly numbers: NumberReader;
  readonly #templates: TemplateTable;
  readonly #objects: readonly unknown[];
  #nextObject = 0;
  readonly #last = new LastNumbers();
  #lastNodes: readonly NodeReport[] = [];

  constructor({ log, objects, templates }: MessageWriter) {
    this.numbers = new NumberReader(log);
    this.#objects = objects;
    this.#templates = templates;
  }

  nextObject(): unknown {
    this.#nextObject += 1;
    return this.#objects[this.#nextObject - 1];
  }

  read(): DecodeResult {
    const code = this.numbers.readCount();
    if (code === REFUSAL) return this.nextObject() as DecodeResult;
    if (code !== STATE) return { ok: true, value: this.#readObject(code - MESSAGE) as Message };
    const head = this.#readObject(this.numbers.readCount());
    return { ok: true, value: { ...head, nodes: this.#readNodes() } as Message };
  }

  #readObject(templateIndex: number): object {
    const template = this.#templates.at(templateIndex);
    const last = this.#last.of(templateIndex, template);
    const numbers = last.map((number) => this.numbers.readNumber(number));
    this.#last.replace(templateIndex, template, numbers);
    return fill(template, numbers);
  }

  #readNodes(): readonly NodeReport[] {
    const count = this.numbers.readCount();
    const nodes: NodeReport[] = [];
    while (nodes.length < count) {
      const same = this.numbers.readCount();
      nodes.push(...this.#lastNodes.slice(nodes.length, nodes.length + same));
      if (nodes.length < count) {
        nodes.push(this.#readObject(this.numbers.readCount()) as NodeReport);
      }
    }

    this.#lastNodes = nodes;
    return nodes;
  }
}

/** Rebuilds an object: it copies the template, and replaces its numbers with `numbers` in order. */
function fill({ fields }: Template, numbers: readonly number[]): object {
  let next = 0;
  const nextNumber = (): number | undefined => {
    next += 1;
    return numbers[next - 1];
  };

  const nextText = (): string => String(nextNumber());
  const copy = (from: Template["fields"]): object => {
    const into: Record<string, unknown> = {};
    for (const name of Object.keys(from)) {
      const value = from[name];
      if (typeof value === "number") {
        into[name] = nextNumber();
      } else if (name === "logTerms" && typeof value === "string") {
        into[name] = value.replaceAll(/\d+/g, nextText);
      } else {
        into[name] =
          typeof value === "object" && value !== null ? copy(value as Template["fields"]) : value;
      }
    }

    return Array.isArray(from) ? Object.values(into) : into;
  };

  return copy(fields);
}

const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

/** Reads back the numbers of a `NumberLog`, which may still be growing. */
class NumberReader {
  readonly #log: NumberLog;
  #offset = 0;

  constructor(log: NumberLog) {
    this.#log = log;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.#log.length;
  }

  /** Reads a varint: seven bits a byte, the lowest first. */
  readCount(): number {
    const { bytes } = this.#log;
    let count = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = bytes[this.#offset] ?? 0;
      this.#offset += 1;
      if (byte < 0x80) return count + byte * factor;
      count += (byte - 0x80) * factor;
    }
  }

  /** Reads a zigzag-coded difference from `last`. The code 0 means that a whole float follows. */
  readNumber(last: number): number {
    const code = this.readCount();
    if (code > 0) return last + (code % 2 === 0 ? -code / 2 : (code - 1) / 2);
    floatBytes.set(this.#log.bytes.subarray(this.#offset, this.#offset + FLOAT_BYTES));
    this.#offset += FLOAT_BYTES;
    return float[0] ?? 0;
  }
}
