/** Notices whether the lines of a log are in an order that `sort` gives. */
import type { LinesAround } from "../file-context.ts";

const STAMP = /^.{0,80}?\d:\d\d:\d\d[\d.,]*/;
/** So many different pairs of lines that no time orders are not in alphabetical order by chance. */
const TIES = 5;
const NEAR_LETTERS = 4_000;

/** `sort` compares bytes in the C locale, and in others letters and digits first. */
const KEYS: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => line.toLowerCase(),
  (line) => line.toLowerCase().replaceAll(/[^a-z\d]/g, ""),
];

const ORDERS = KEYS.flatMap((keyOf) => [1, -1].map((sign) => ({ keyOf, sign })));

/** The step between the first characters that differ, if they are digits: all locales agree. */
export function digitStep(before: string, text: string): number | undefined {
  let at = 0;
  while (at < text.length && before.charCodeAt(at) === text.charCodeAt(at)) at += 1;
  const one = before.charCodeAt(at);
  const other = text.charCodeAt(at);
  return Math.min(one, other) >= 48 && Math.max(one, other) <= 57 ? other - one : undefined;
}

/** Those of the orders that these two lines are in. */
function ordersOf(before: string, text: string, orders: typeof ORDERS): typeof ORDERS {
  const step = digitStep(before, text);
  if (step !== undefined && orders.every(({ sign }) => step * sign > 0)) return orders;
  return orders.filter(({ keyOf, sign }) => {
    if (step !== undefined) return step * sign > 0;
    return sign > 0 ? keyOf(before) <= keyOf(text) : keyOf(before) >= keyOf(text);
  });
}

const shapeOf = (text: string): string => text.replaceAll(/\d+/g, "").slice(0, 160);

/** How a line begins, up to its time, without digits. */
export const headOf = (text: string): string => shapeOf(STAMP.exec(text)?.[0] ?? "");

export class TextOrder {
  /** It went through `sort`, so a line's neighbours say nothing about its time. */
  isSorted = false;
  /** Around a line without a time, several others have no time to order them. */
  hasTiesAround = false;
  /** In which the lines so far may be sorted. Most logs leave none after a few lines. */
  #orders = ORDERS;

  get isPossible(): boolean {
    return this.#orders.length > 0;
  }

  mayRun(direction: "up" | "down"): boolean {
    return this.#orders.some(({ sign }) => sign < 0 === (direction === "down"));
  }

  /** Takes two lines that follow each other. */
  add(before: string, text: string): void {
    if (this.#orders.length > 0) this.#orders = ordersOf(before, text, this.#orders);
  }

  /** `sort` moves a line without a time among others of its kind, far from where it was written. */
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
