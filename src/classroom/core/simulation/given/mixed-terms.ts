/** Terms that have commas between some of them, and spaces between others. */

const TIGHT_PAIRS = /^\d+,\d+(?: +\d+,\d+)+$/;
const SPACED_PAIRS = /^\d+ +\d+(?: *, *\d+ +\d+)+$/;

export function isMixed(terms: string): boolean {
  return /\d *, *\d/.test(terms) && /\d +\d/.test(terms);
}

/**
 * Whether every second number may be an index, as in "1,1 2,1". Commas may also group a log by its
 * terms, as in "1 1, 2 2", so that form counts only if it would be no log.
 */
export function mayBePairs(text: string): boolean {
  const numbers = text.split(/\D+/).map(Number);
  const goesDown = numbers.some((number, at) => number < (numbers[at - 1] ?? 0));
  const countsUp = (first: number): boolean =>
    numbers.every((number, at) => at % 2 !== first || number === Math.floor(at / 2) + 1);

  const hasForm = TIGHT_PAIRS.test(text) || (SPACED_PAIRS.test(text) && goesDown);
  return hasForm && (countsUp(0) || countsUp(1));
}
