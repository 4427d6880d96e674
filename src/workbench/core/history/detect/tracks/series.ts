/**
 * Counts messages by kind, and active nodes, in a limited number of equal spans of time. When the
 * spans are used up, each two become one, so that a day needs as much memory as a minute. A request
 * and its reply are one kind.
 */
import { requestKindOf } from "#viewer/core/protocol/index.ts";

export const SPANS_LIMIT = 256;
/** The shortest span; longer ones are two, four, eight … times as long. */
const MIN_SPAN_MS = 1_000;
/** The most kinds of message with a count of their own. All further kinds share one. */
const KINDS = 24;
export const OTHER_KINDS = "other kinds";
const NOT_KNOWN = -1;

export class Series {
  /** The length of a span; the first one begins at 0. */
  spanMs = MIN_SPAN_MS;
  /** The number of spans in use. */
  used = 0;
  readonly #kinds: string[] = [];
  readonly #slots = new Map<string, number>();
  readonly #slotsByDetails = new Map<string, number>();
  readonly #counts = new Uint32Array(SPANS_LIMIT * (KINDS + 1));
  readonly #active = new Int32Array(SPANS_LIMIT).fill(NOT_KNOWN);
  /** The number of active nodes since the last change. */
  #activeNow = NOT_KNOWN;
  #until = 0;

  /** The kinds of message, in order of appearance. The last may be `OTHER_KINDS`. */
  get kinds(): readonly string[] {
    return this.#kinds;
  }

  count(kind: number, span: number): number {
    return this.#counts[span * (KINDS + 1) + kind] ?? 0;
  }

  /** The fewest active nodes in the span; undefined if unknown. */
  active(span: number): number | undefined {
    const fewest = this.#active[span] ?? NOT_KNOWN;
    return fewest === NOT_KNOWN ? undefined : fewest;
  }

  message(at: number, details: string): void {
    const span = this.#spanOf(at);
    let slot = this.#slotsByDetails.get(details);
    if (slot === undefined) {
      slot = this.#slotOf(requestKindOf(details));
      if (slot < KINDS) this.#slotsByDetails.set(details, slot);
    }
    const place = span * (KINDS + 1) + slot;
    this.#counts[place] = (this.#counts[place] ?? 0) + 1;
  }

  /** Sets the number of active nodes from that instant on; undefined if unknown. */
  setActive(at: number, active: number | undefined): void {
    this.advance(at);
    this.#activeNow = active ?? NOT_KNOWN;
    this.#least(this.#spanOf(at));
  }

  /** Lets time pass up to `at`, with the number of active nodes unchanged. */
  advance(at: number): void {
    if (at <= this.#until) return;
    this.#spanOf(at);
    const first = Math.floor(this.#until / this.spanMs);
    for (let span = first; span * this.spanMs < at; span += 1) this.#least(span);
    this.#until = at;
  }

  #least(span: number): void {
    this.#active[span] = least(this.#active[span] ?? NOT_KNOWN, this.#activeNow);
  }

  #slotOf(kind: string): number {
    const known = this.#slots.get(kind);
    if (known !== undefined) return known;
    const isFull = this.#kinds.length >= KINDS;
    if (!isFull) this.#slots.set(kind, this.#kinds.length);
    if (!isFull || this.#kinds.length === KINDS) this.#kinds.push(isFull ? OTHER_KINDS : kind);
    return this.#kinds.length - 1;
  }

  /**
   * The index of the span that holds this instant. Spans are merged first if it lies past the last.
   */
  #spanOf(at: number): number {
    while (at >= this.spanMs * SPANS_LIMIT) this.#doubleSpans();
    const span = Math.floor(at / this.spanMs);
    if (span >= this.used) this.used = span + 1;
    return span;
  }

  /** Merges each two spans into one. */
  #doubleSpans(): void {
    const counts = this.#counts;
    const width = KINDS + 1;
    for (let span = 0; span < SPANS_LIMIT; span += 1) {
      const first = 2 * span;
      const second = 2 * span + 1;
      const both = second < SPANS_LIMIT;
      for (let kind = 0; kind < width; kind += 1) {
        counts[span * width + kind] = both
          ? (counts[first * width + kind] ?? 0) + (counts[second * width + kind] ?? 0)
          : 0;
      }

      this.#active[span] = both
        ? least(this.#active[first] ?? NOT_KNOWN, this.#active[second] ?? NOT_KNOWN)
        : NOT_KNOWN;
    }

    this.used = Math.ceil(this.used / 2);
    this.spanMs *= 2;
  }
}

/** The smaller of two counts, ignoring one that is `NOT_KNOWN`. */
function least(a: number, b: number): number {
  if (a === NOT_KNOWN) return b;
  return b === NOT_KNOWN ? a : Math.min(a, b);
}
