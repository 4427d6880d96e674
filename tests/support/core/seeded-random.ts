/** Random numbers from a seed, so that a test can be repeated exactly. */
import { requireValue, randomFrom } from "#viewer/core/base/index.ts";

export interface SeededRandom {
  /** An integer from 0 up to, not including, `below`. */
  below(below: number): number;
  oneOf<T>(items: readonly T[]): T;
}

export function seededRandom(seed: number): SeededRandom {
  const next = randomFrom(seed);
  const below = (limit: number): number => Math.floor(next() * limit);
  return {
    below,
    oneOf: (items) => requireValue(items[below(items.length)], "oneOf needs an item"),
  };
}
