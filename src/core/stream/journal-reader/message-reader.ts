/** Reads the messages of a journal. */
import {
  FLOAT_BYTES,
  LastNumbers,
  MESSAGE,
  type MessageWriter,
  type NumberLog,
  REFUSAL,
  STATE,
  type Template,
  type Templates,
} from "../observer/index.ts";
import type { DecodeResult, Message, NodeReport } from "../protocol/index.ts";

/** Reads what a writer has written, which may still write. */
export class MessageReader {
  readonly numbers: NumberReader;
  readonly #templates: Templates;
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

  #readObject(place: number): object {
    const template = this.#templates.at(place);
    const last = this.#last.of(place, template);
    const numbers = last.map((number) => this.numbers.readNumber(number));
    this.#last.replace(place, template, numbers);
    return fill(template, numbers);
  }

  #readNodes(): readonly NodeReport[] {
    const count = this.numbers.readCount();
    const nodes: NodeReport[] = [];
    while (nodes.length < count) {
      const same = this.numbers.readCount();
      nodes.push(...this.#lastNodes.slice(nodes.length, nodes.length + same));
      if (nodes.length < count)
        nodes.push(this.#readObject(this.numbers.readCount()) as NodeReport);
    }
    this.#lastNodes = nodes;
    return nodes;
  }
}

/** Puts other numbers into the template's object. */
function fill({ fields }: Template, numbers: readonly number[]): object {
  let next = 0;
  const copy = (from: Template["fields"]): object => {
    const into: Record<string, unknown> = {};
    for (const name of Object.keys(from)) {
      const value = from[name];
      if (typeof value === "number") into[name] = numbers[next++];
      else into[name] = typeof value === "object" ? copy(value as Template["fields"]) : value;
    }
    return Array.isArray(from) ? Object.values(into) : into;
  };
  return copy(fields);
}

const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

/** Reads a log that may still grow. */
class NumberReader {
  readonly #log: NumberLog;
  #place = 0;

  constructor(log: NumberLog) {
    this.#log = log;
  }

  get isAtEnd(): boolean {
    return this.#place >= this.#log.length;
  }

  readCount(): number {
    const { bytes } = this.#log;
    let count = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = bytes[this.#place++] ?? 0;
      if (byte < 0x80) return count + byte * factor;
      count += (byte - 0x80) * factor;
    }
  }

  readNumber(last: number): number {
    const code = this.readCount();
    if (code > 0) return last + (code % 2 === 0 ? -code / 2 : (code - 1) / 2);
    floatBytes.set(this.#log.bytes.subarray(this.#place, this.#place + FLOAT_BYTES));
    this.#place += FLOAT_BYTES;
    return float[0] ?? 0;
  }
}
