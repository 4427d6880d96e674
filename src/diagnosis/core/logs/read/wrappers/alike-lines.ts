/**
 * Remembers how lines were unwrapped. A log repeats a few statements, so most lines differ from an
 * earlier one only in the digits of their time of day and of their message.
 */
import type { FileContext } from "../file-context.ts";
import { digitsIn } from "../first-match.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";
import type { LineBlock } from "../search/line-block.ts";
import { type LineClock, clocksIn, timeByClocks } from "./line-clocks.ts";
import type { MarkedLine } from "../search/word-search.ts";
import { Statement } from "../search/statement.ts";

/** An unwrapped line that serves as the template for lines that differ from it only in digits. */
interface Template {
  /** Two numbers for every four bytes: a mask of the bits that must match, and their values. */
  readonly bits: Int32Array;
  readonly length: number;
  readonly line: UnwrappedLine;
  readonly clocks: readonly LineClock[];
  /** The message's offset in the line. Negative if the message's digits must match too. */
  readonly messageAt: number;
  /** The hash of the line that followed this template last time. It predicts the next line. */
  nextHash: number;
  isUsed: boolean;
}

const LIMITS = { letters: 1_000, hashes: 300, perHash: 12, retry: 97 } as const;
/**
 * The budget for building templates. A cache hit earns 1, a miss earns `miss`, and a template costs
 * `template`. So a log without repeats builds few templates.
 */
const CREDIT = { most: 2_000, template: 8, miss: 0.125 } as const;
/** The mask that accepts any digit: all ASCII digits have the same upper four bits. */
const ANY_DIGIT = 0xf0;

export class AlikeLines {
  readonly #templates = new Map<number, Template[]>();
  #credit: number = CREDIT.most;
  #inVain = 0;
  /** The template that matched the previous line. */
  #last: Template | undefined;
  /** The format with which the templates were unwrapped. They are discarded when it changes. */
  #format: FileContext["format"] | undefined;

  /** What `context.read` would return, if a line like this one is known. */
  find(
    context: FileContext,
    block: LineBlock,
    { from, to }: MarkedLine,
    text: string,
  ): UnwrappedLine | undefined {
    if (!isCacheable(text, to - from)) return undefined;
    const templates = this.#templatesOf(context);
    const before = this.#last;

    // Try the predicted template first, to save hashing. Statements mostly recur in the same order.
    const expected =
      before && this.#among(templates.get(before.nextHash), context, block, from, text);
    if (expected !== undefined) return expected;

    const hash = hashOf(block.view, from, to);
    if (before !== undefined) before.nextHash = hash;
    this.#last = undefined;
    return this.#among(templates.get(hash), context, block, from, text);
  }

  #among(
    templates: readonly Template[] | undefined,
    context: FileContext,
    block: LineBlock,
    from: number,
    text: string,
  ): UnwrappedLine | undefined {
    const to = from + text.length;
    for (const template of templates ?? []) {
      if (template.length !== text.length || !hasBits(template.bits, block.view, from, to)) {
        continue;
      }

      const { line, clocks, messageAt } = template;
      const time = line.time && timeByClocks(clocks, line.time, block.bytes, from);
      if (time === undefined || !context.tryAdvanceTo(time)) continue;

      this.#last = template;
      template.isUsed = true;
      this.#credit = Math.min(CREDIT.most, this.#credit + 1);
      const message =
        messageAt < 0 ? line.message : text.slice(messageAt, messageAt + line.message.length);

      return lineLike(line, message, time);
    }

    return undefined;
  }

  /**
   * Makes a line into a template if the budget allows. `line` is its result from `context.read`.
   */
  add(
    context: FileContext,
    block: LineBlock,
    { from, to }: MarkedLine,
    text: string,
    line: UnwrappedLine,
  ): void {
    this.#credit += CREDIT.miss;
    if (
      this.#credit < CREDIT.template ||
      line.time === undefined ||
      !isCacheable(text, to - from)
    ) {
      return;
    }

    const templates = this.#templatesOf(context);
    const hash = hashOf(block.view, from, to);
    const others = templates.get(hash) ?? [];

    // If none of this statement's templates ever matched, one of its fields always varies. Then
    // build new ones only rarely.
    const isInVain = others.length === LIMITS.perHash && !others.some(({ isUsed }) => isUsed);
    if (isInVain) {
      this.#inVain += 1;
      if (this.#inVain % LIMITS.retry !== 0) return;
    }

    this.#credit -= CREDIT.template;
    const template = templateOf(text, line, block.bytes.subarray(from, to));
    if (template === undefined) return;

    if (templates.size >= LIMITS.hashes) templates.clear();
    templates.set(hash, [template, ...others].slice(0, LIMITS.perHash));
  }

  #templatesOf(context: FileContext): Map<number, Template[]> {
    const { format } = context;
    if (format !== this.#format) this.#templates.clear();
    this.#format = format;
    return this.#templates;
  }
}

/** Copies a line with a new message and time. A spread would take several times as long. */
function lineLike(
  line: UnwrappedLine,
  message: string,
  time: UnwrappedLine["time"],
): UnwrappedLine {
  const {
    programTime,
    host,
    program,
    pid,
    zoneMs,
    fields,
    labels,
    isInside,
    prefixWords,
    isCut,
    alike,
  } = line;

  // oxfmt-ignore
  return {
    message, time, programTime, host, program, pid, zoneMs, fields, labels, isInside, prefixWords,
    isCut, alike, repeat: alike?.repeatOf(message), unmasked: line.unmasked,
  };
}

/** Whether a line can be cached. It needs one byte per character, so that offsets agree. */
function isCacheable(text: string, bytes: number): boolean {
  return text.length === bytes && bytes >= 4 && bytes <= LIMITS.letters;
}

function templateOf(text: string, line: UnwrappedLine, bytes: Uint8Array): Template | undefined {
  const clocks = clocksIn(text, line, bytes);
  if (clocks.length === 0 || /[^\0-~]/.test(text)) return undefined;

  const mask = new Uint8Array(bytes.length).fill(0xff);
  const free = (from: number, to: number): void => {
    for (const at of digitsIn(text.slice(from, to))) mask[from + at] = ANY_DIGIT;
  };
  for (const { from, to } of clocks) free(from, to);
  const { message } = line;
  const messageAt = line.unmasked ? -1 : placeOfMessage(text, line);

  // Let the message's digits vary, except in its first word, which could turn into a timestamp.
  if (messageAt >= 0) free(messageAt + `${message} `.indexOf(" "), messageAt + message.length);
  const masks = new DataView(mask.buffer);
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const bits = new Int32Array(2 * Math.ceil(bytes.length / 4));
  for (let index = 0; index < bits.length; index += 2) {
    const at = Math.min(2 * index, bytes.length - 4);
    const same = masks.getInt32(at, true);
    bits.set([same, same & view.getInt32(at, true)], index);
  }

  const known = lineLike({ ...line, alike: new Statement() }, message, line.time);
  return { bits, length: text.length, line: known, clocks, messageAt, nextHash: 0, isUsed: false };
}

/**
 * The message's offset in the line, or -1 if its digits must not vary. That is so if it doesn't
 * appear exactly once, contains the host's name, or may still include a prefix.
 */
function placeOfMessage(text: string, { message, isInside, host }: UnwrappedLine): number {
  const at = text.indexOf(message);
  const namesHost = host !== undefined && message.includes(host);
  return isInside && !namesHost && at === text.lastIndexOf(message) ? at : -1;
}

/** A hash that is equal for lines that differ only in digits. */
function hashOf(view: DataView, from: number, to: number): number {
  let hash = to - from;
  for (let at = from; at + 4 <= to; at += 4) {
    hash = (Math.imul(hash, 31) + ((view.getInt32(at, true) >> 4) & 0x0f0f0f0f)) | 0;
  }
  return hash & 0x3fffffff;
}

/** Whether a line matches a template's bits. Starts at the end, where such lines usually differ. */
function hasBits(bits: Int32Array, view: DataView, from: number, to: number): boolean {
  let at = to - 4;
  for (let index = bits.length - 2; index >= 0; index -= 2) {
    const four = view.getInt32(at, true);
    const same = bits[index] as number;
    // The characters `:;<=>?` have the same upper bits as digits. Adding 6 changes only theirs.
    const raised = four + (~same & 0x06060606);
    if ((four & same) !== bits[index + 1] || ((four ^ raised) & same) !== 0) return false;
    at = from + 2 * (index - 2);
  }

  return true;
}
