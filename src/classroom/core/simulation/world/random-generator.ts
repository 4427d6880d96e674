/** Random numbers with an integer state. Whoever draws a number keeps the new state. */

import { nextRandom } from "#viewer/core/base/index.ts";

/** The state of a generator: any 32-bit integer. */
export type RandomState = number;

/** The unit of all probabilities: parts per thousand. */
export const PER_THOUSAND = 1_000;

/** A generator for several draws in a row. Read its state back afterwards. */
export class RandomGenerator {
  state: RandomState;

  constructor(state: RandomState) {
    this.state = state;
  }

  /** A whole number from 0 to `count - 1`; 0 when `count` is 0. */
  below(count: number): number {
    const [state, value] = nextRandom(this.state);
    this.state = state;
    return count < 1 ? 0 : value % count;
  }

  /** Returns true in `permille` of 1,000 cases. For 0 and 1,000 it leaves the state unchanged. */
  happens(permille: number): boolean {
    if (permille <= 0) return false;
    return permille >= PER_THOUSAND || this.below(PER_THOUSAND) < permille;
  }

  /** A random whole number from `first` to `last`, both included. */
  between(first: number, last: number): number {
    return first + this.below(last - first + 1);
  }

  /** A random item; undefined for an empty list. */
  oneOf<T>(choices: readonly T[]): T | undefined {
    return choices[this.below(choices.length)];
  }
}

/** A separate state for each purpose, so that extra draws for one do not change the others. */
export function randomStateFor(seed: number, purpose: number): RandomState {
  const [state, value] = nextRandom(Math.imul(seed | 0, 0x9e3779b1) ^ purpose);
  return Math.imul(state, 0x85ebca6b) ^ value;
}
