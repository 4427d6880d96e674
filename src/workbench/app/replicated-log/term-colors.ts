/** Keeps the terms in view apart, although their colours repeat. */
import { termColor } from "../../../viewer/core/picture/theme/index.ts";

/**
 * Maps each term whose colour a newer one has too to a term whose colour is free. The newer one
 * keeps its colour, because the graph shows it as well.
 */
export function borrowedColors(terms: readonly number[]): ReadonlyMap<number, number> {
  const newestFirst = [...new Set(terms)].toSorted((a, b) => b - a);
  const taken = new Set(newestFirst.map(termColor));
  const borrowed = new Map<number, number>();

  for (const term of newestFirst) {
    if (!terms.some((other) => other > term && termColor(other) === termColor(term))) continue;

    const following = Array.from({ length: taken.size }, (_, at) => term + at + 1);
    const free = following.find((other) => !taken.has(termColor(other))) ?? term;
    taken.add(termColor(free));
    borrowed.set(term, free);
  }

  return borrowed;
}
