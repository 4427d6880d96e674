/**
 * Remembers how lines were unwrapped. A log repeats a few statements, so most lines differ from an
 * earlier one only in the digits of their time of day and of their message.
 */
import type { FileContext } from "../file-context.ts";
import { digitsIn } from "../first-match.ts";
import type { UnwrappedLine } from "../wrappers/unwrap.ts";
import type { LineBlock } from "./line-block.ts";
import { type LineClock, clocksIn, timeByClocks } from "./line-clocks.ts";
import type { MarkedLine } from "./word-search.ts";
import { Statement } from "./statement.ts";

/** A line that stands for all that are like it. */
interface Model {
  /** Pairs for each four bytes: which bits must be the same, and those bits. */
  readonly bits: Int32Array;
  readonly length: number;
  readonly line: UnwrappedLine;
  readonly clocks: readonly LineClock[];
  /** Negative if the message must be the same. */
  readonly messageAt: number;
  /** The hash of the line that last followed one like it. */
  nextHash: number;
  isUsed: boolean;
}

const LIMITS = { letters: 1_000, hashes: 300, perHash: 12, retry: 97 } as const;
/** A line that is found earns a credit, and a model costs some: where none repeats, few exist. */
const CREDIT = { most: 2_000, model: 8, miss: 0.125 } as const;
/** The upper four bits, which all digits share. */
const ANY_DIGIT = 0xf0;

export class AlikeLines {
  readonly #models = new Map<number, Model[]>();
  #credit: number = CREDIT.most;
  #inVain = 0;
  /** The model of the line before. */
  #last: Model | undefined;
  /** Those with which the models were unwrapped. */
  #habits: FileContext["habits"] | undefined;

  /** What `context.read` would return, if a line like this one is known. */
  find(
    context: FileContext,
    block: LineBlock,
    { from, to }: MarkedLine,
    text: string,
  ): UnwrappedLine | undefined {
    if (!isFit(text, to - from)) return undefined;
    const models = this.#modelsOf(context);
    const before = this.#last;
    // Statements mostly come in the same order again, and a hash costs as much as the comparison.
    const expected = before && this.#among(models.get(before.nextHash), context, block, from, text);
    if (expected !== undefined) return expected;
    const hash = hashOf(block.view, from, to);
    if (before !== undefined) before.nextHash = hash;
    this.#last = undefined;
    return this.#among(models.get(hash), context, block, from, text);
  }

  #among(
    models: readonly Model[] | undefined,
    context: FileContext,
    block: LineBlock,
    from: number,
    text: string,
  ): UnwrappedLine | undefined {
    const to = from + text.length;
    for (const model of models ?? []) {
      if (model.length !== text.length || !hasBits(model.bits, block.view, from, to)) continue;
      const { line, clocks, messageAt } = model;
      const time = line.time && timeByClocks(clocks, line.time, block.bytes, from);
      if (time === undefined || !context.goOn(time)) continue;
      this.#last = model;
      model.isUsed = true;
      this.#credit = Math.min(CREDIT.most, this.#credit + 1);
      const message =
        messageAt < 0 ? line.message : text.slice(messageAt, messageAt + line.message.length);
      return lineLike(line, message, time);
    }
    return undefined;
  }

  /** `line`: what `context.read` has just returned for it. */
  add(
    context: FileContext,
    block: LineBlock,
    { from, to }: MarkedLine,
    text: string,
    line: UnwrappedLine,
  ): void {
    this.#credit += CREDIT.miss;
    if (this.#credit < CREDIT.model || line.time === undefined || !isFit(text, to - from)) return;
    const models = this.#modelsOf(context);
    const hash = hashOf(block.view, from, to);
    const others = models.get(hash) ?? [];
    // A field of this statement is new each time, such as a duration.
    const isInVain = others.length === LIMITS.perHash && !others.some(({ isUsed }) => isUsed);
    if (isInVain) {
      this.#inVain += 1;
      if (this.#inVain % LIMITS.retry !== 0) return;
    }
    this.#credit -= CREDIT.model;
    const model = modelOf(text, line, block.bytes.subarray(from, to));
    if (model === undefined) return;
    if (models.size >= LIMITS.hashes) models.clear();
    models.set(hash, [model, ...others].slice(0, LIMITS.perHash));
  }

  #modelsOf(context: FileContext): Map<number, Model[]> {
    const { habits } = context;
    if (habits !== this.#habits) this.#models.clear();
    this.#habits = habits;
    return this.#models;
  }
}

/** A spread would take several times as long. */
function lineLike(
  line: UnwrappedLine,
  message: string,
  time: UnwrappedLine["time"],
): UnwrappedLine {
  const { own, host, program, pid, zoneMs, fields, labels, isInside, prefixWords, isCut, alike } =
    line;
  // oxfmt-ignore
  return {
    message, time, own, host, program, pid, zoneMs, fields, labels, isInside, prefixWords, isCut,
    alike, repeat: alike?.repeatOf(message), unmasked: line.unmasked,
  };
}

/** With a byte for each letter, a place in the text is the same in its bytes. */
function isFit(text: string, bytes: number): boolean {
  return text.length === bytes && bytes >= 4 && bytes <= LIMITS.letters;
}

function modelOf(text: string, line: UnwrappedLine, bytes: Uint8Array): Model | undefined {
  const clocks = clocksIn(text, line, bytes);
  if (clocks.length === 0 || /[^\0-~]/.test(text)) return undefined;
  const mask = new Uint8Array(bytes.length).fill(0xff);
  const free = (from: number, to: number): void => {
    for (const at of digitsIn(text.slice(from, to))) mask[from + at] = ANY_DIGIT;
  };
  for (const { from, to } of clocks) free(from, to);
  const { message } = line;
  const messageAt = line.unmasked ? -1 : placeOfMessage(text, line);
  // With other digits, its first word might be a time.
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

/** Negative if it does not stand there as it is, or if its digits may say more than it does. */
function placeOfMessage(text: string, { message, isInside, host }: UnwrappedLine): number {
  const at = text.indexOf(message);
  const namesHost = host !== undefined && message.includes(host);
  return isInside && !namesHost && at === text.lastIndexOf(message) ? at : -1;
}

/** The same for lines that differ only in digits. */
function hashOf(view: DataView, from: number, to: number): number {
  let hash = to - from;
  for (let at = from; at + 4 <= to; at += 4)
    hash = (Math.imul(hash, 31) + ((view.getInt32(at, true) >> 4) & 0x0f0f0f0f)) | 0;
  return hash & 0x3fffffff;
}

/** From the end, where lines with one hash differ. */
function hasBits(bits: Int32Array, view: DataView, from: number, to: number): boolean {
  let at = to - 4;
  for (let index = bits.length - 2; index >= 0; index -= 2) {
    const four = view.getInt32(at, true);
    const same = bits[index] as number;
    // Six signs share their upper bits with the digits, but not once 6 is added.
    const raised = four + (~same & 0x06060606);
    if ((four & same) !== bits[index + 1] || ((four ^ raised) & same) !== 0) return false;
    at = from + 2 * (index - 2);
  }
  return true;
}
