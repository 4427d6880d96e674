/** Notices whether the lines of a log are in an order that `sort` gives. */
import type { LinesAround } from "../file-context.ts";

const STAMP = /^.{0,80}?\d:\d\d:\d\d[\d.,]*/;
/**
 * A log counts as sorted if this many different pairs of lines are in alphabetical order, although
 * their timestamps are equal or missing.
 */
const TIES = 5;
const NEAR_LETTERS = 4_000;

/** The keys that `sort` may use: bytes in the C locale, and mainly letters and digits in others. */
const KEYS: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => line.toLowerCase(),
  (line) => line.toLowerCase().replaceAll(/[^a-z\d]/g, ""),
];

const ORDERS = KEYS.flatMap((keyOf) => [1, -1].map((sign) => ({ keyOf, sign })));

/**
 * Compares two lines whose first difference is a digit, which all locales sort alike. Returns the
 * difference between the digits, or undefined if the lines first differ in another character.
 */
export function digitStep(before: string, text: string): number | undefined {
  let at = 0;
  while (at < text.length && before.charCodeAt(at) === text.charCodeAt(at)) at += 1;
  const one = before.charCodeAt(at);
  const other = text.charCodeAt(at);
  return Math.min(one, other) >= 48 && Math.max(one, other) <= 57 ? other - one : undefined;
}

/** Narrows `orders` to those in which `before` comes before `text`. */
function ordersOf(before: string, text: string, orders: typeof ORDERS): typeof ORDERS {
  const step = digitStep(before, text);
  if (step !== undefined && orders.every(({ sign }) => step * sign > 0)) return orders;
  return orders.filter(({ keyOf, sign }) => {
    if (step !== undefined) return step * sign > 0;
    return sign > 0 ? keyOf(before) <= keyOf(text) : keyOf(before) >= keyOf(text);
  });
}

const shapeOf = (text: string): string => text.replaceAll(/\d+/g, "").slice(0, 160);

/** A line's prefix up to the end of its timestamp, with the digits removed. */
export const headOf = (text: string): string => shapeOf(STAMP.exec(text)?.[0] ?? "");

export class TextOrder {
  /** True if the log went through `sort`, so that a line can't borrow its neighbour's time. */
  isSorted = false;
  /** True if, near a line without a time, several lines have equal or missing timestamps. */
  hasTiesAround = false;
  /** The sort orders that fit all lines so far. Most logs rule them all out within a few lines. */
  #orders = ORDERS;

  get isPossible(): boolean {
    return this.#orders.length > 0;
  }

  mayRun(direction: "up" | "down"): boolean {
    return this.#orders.some(({ sign }) => sign < 0 === (direction === "down"));
  }

  /** Rules out the sort orders that two consecutive lines contradict. */
  add(before: string, text: string): void {
    if (this.#orders.length > 0) this.#orders = ordersOf(before, text, this.#orders);
  }

  /**
   * Checks whether the lines around a line without a time are sorted. `sort` moves such a line far
   * from where it was written.
   */
  lookAround(text: string, { earlier, later }: LinesAround): void {
    if (this.isSorted || this.#orders.length === 0) return;
    const before = earlier(NEAR_LETTERS).split("\n");
    const after = later(NEAR_LETTERS).split("\n");
    const lines = [...before.slice(1), text, ...after.slice(0, -1)].filter((each) => each.trim());
    const pairs = lines.slice(1).map((each, at) => [lines[at] ?? "", each] as const);
    for (const [one, other] of pairs) this.add(one, other);

    // Numbered rows are in alphabetical order without having been sorted.
    const worded = pairs.filter(([one, other]) => digitStep(one, other) === undefined);
    const ties = worded.flatMap(([one, other]) =>
      STAMP.exec(one)?.[0] === STAMP.exec(other)?.[0] && shapeOf(one) !== shapeOf(other)
        ? shapeOf(one)
        : [],
    );

    this.isSorted = this.#orders.length > 0 && new Set(ties).size >= TIES;
    this.hasTiesAround ||= ties.length > 1;
  }
}
