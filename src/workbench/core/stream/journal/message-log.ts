/**
 * Stores messages in a few bytes each, by what differs from the messages before.
 *
 * A message is split into a *template* (its field names and strings) and its numbers. If b reports
 * commit index 41 and then 42, the second report is stored as the index of the same template, and
 * the difference 1. A *refusal* is the error for a message that couldn't be decoded.
 * Events are stored only in part (see `summaryOf`). `segment-reader.ts` reads all this back.
 */
import {
  type DecodeResult,
  type EventMessage,
  KNOWN_KINDS,
  withoutUnread,
  type NodeReport,
  isHeartbeat,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";
import { NumberLog } from "./number-log.ts";
import type { Template, TemplateTable } from "./templates.ts";

const KINDS: ReadonlySet<string> = new Set(KNOWN_KINDS);

/**
 * The code that begins each stored message: a refusal, a `state`, or for any other message
 * `MESSAGE` plus the index of its template.
 */
export const REFUSAL = 0;
export const STATE = 1;
export const MESSAGE = 2;

/** A node's report or a message as it is stored: the index of its template, and its numbers. */
interface SplitObject {
  readonly templateIndex: number;
  readonly numbers: readonly number[];
}

/** The estimated sizes of an object without its strings, and of one slot in `objects`. */
const OBJECT_BYTES = 200;
const SLOT_BYTES = 8;

export class MessageWriter {
  readonly log = new NumberLog();
  /** Refusals and other objects, which are stored as they are. */
  readonly objects: unknown[] = [];
  readonly templates: TemplateTable;
  readonly #last = new LastNumbers();
  #lastRefusal: DecodeResult | undefined;
  /** An estimate of the memory of objects and new templates. */
  #objectBytes = 0;
  #lastNodes: readonly SplitObject[] = [];

  constructor(templates: TemplateTable) {
    this.templates = templates;
  }

  write(decoded: DecodeResult): void {
    if (!decoded.ok) {
      this.log.writeCount(REFUSAL);
      this.#addRefusal(decoded);
      return;
    }

    const message = decoded.value;
    if (message.type === "state") {
      const { nodes, ...head } = message;
      this.log.writeCount(STATE);
      this.#writeObject(this.#split(head), 0);
      this.#writeNodes(nodes);
    } else {
      this.#writeObject(this.#split(message.type === "event" ? summaryOf(message) : message));
    }
  }

  addObject(object: unknown, characters = 0): void {
    this.objects.push(object);
    this.#objectBytes += OBJECT_BYTES + 2 * characters;
  }

  get byteSize(): number {
    return this.log.bytes.length + this.#objectBytes;
  }

  /** Frees the memory that is needed only for writing more messages. */
  end(): void {
    this.log.trim();
    this.#last.clear();
    this.#lastNodes = [];
  }

  /**
   * Stores a refusal. Equal refusals in a row share one object, because a broken exporter repeats
   * itself.
   */
  #addRefusal(decoded: Extract<DecodeResult, { ok: false }>): void {
    const { reason, sentence, excerpt } = decoded.error;
    const last = this.#lastRefusal;

    const isRepeated =
      last?.ok === false &&
      last.error.reason === reason &&
      last.error.sentence === sentence &&
      last.error.excerpt === excerpt;
    if (isRepeated) {
      this.objects.push(last);
      this.#objectBytes += SLOT_BYTES;
    } else {
      this.addObject(decoded, sentence.length + excerpt.length);
      this.#lastRefusal = decoded;
    }
  }

  #split(object: object): SplitObject {
    const numbers: number[] = [];
    const before = this.templates.bytes;
    const templateIndex = this.templates.indexOf(object, numbers);
    this.#objectBytes += this.templates.bytes - before;
    return { templateIndex, numbers };
  }

  #writeObject({ templateIndex, numbers }: SplitObject, codeOffset = MESSAGE): void {
    this.log.writeCount(codeOffset + templateIndex);
    const last = this.#last.replace(templateIndex, this.templates.at(templateIndex), numbers);
    for (const [index, number] of numbers.entries()) {
      this.log.writeNumber(number, last[index] ?? 0);
    }
  }

  /**
   * Writes the nodes of a `state`. For a series of nodes that are unchanged since the last `state`,
   * only their count is written.
   */
  #writeNodes(reports: readonly NodeReport[]): void {
    const nodes = reports.map((report) => this.#split(report));
    this.log.writeCount(nodes.length);
    let same = 0;
    for (const [index, node] of nodes.entries()) {
      if (isSame(node, this.#lastNodes[index])) {
        same += 1;
        continue;
      }
      this.log.writeCount(same);
      this.#writeObject(node, 0);
      same = 0;
    }

    if (same > 0) this.log.writeCount(same);
    this.#lastNodes = nodes;
  }
}

/**
 * Remembers the numbers last used with each template, because only differences from them are
 * stored. At first they are the template's own numbers.
 */
export class LastNumbers {
  readonly #numbers = new Map<number, readonly number[]>();

  of(templateIndex: number, template: Template): readonly number[] {
    return this.#numbers.get(templateIndex) ?? template.numbers;
  }

  clear(): void {
    this.#numbers.clear();
  }

  /** Stores the template's new numbers, and returns the previous ones. */
  replace(
    templateIndex: number,
    template: Template,
    numbers: readonly number[],
  ): readonly number[] {
    const last = this.of(templateIndex, template);
    this.#numbers.set(templateIndex, numbers);
    return last;
  }
}

/**
 * Reduces an event to what can change the cluster: the nodes that it names, its kind and its
 * outcome.
 */
function summaryOf({ type, source, target, details, outcome }: EventMessage): EventMessage {
  // Of an unknown kind, keep only whether it is a heartbeat, for which `ping` stands.
  const isKnown = KINDS.has(requestKindOf(withoutUnread(details)));
  const kind = isKnown ? details : isHeartbeat(details) ? "ping" : "";
  return { type, source, target, details: kind, ...(outcome && { outcome }) };
}

function isSame(a: SplitObject, b: SplitObject | undefined): boolean {
  return (
    a.templateIndex === b?.templateIndex &&
    a.numbers.every((number, index) => Object.is(number, b.numbers[index]))
  );
}
