/** Sorts names as people do: node-2 before node-10. */
let collator: Intl.Collator | undefined;

export function compareNames(a: string, b: string): number {
  const numbers = numbersAtEnd(a, b);
  if (numbers !== undefined) return numbers[0] - numbers[1];
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}

const DIGITS = /^\d{1,15}$/;

/**
 * Returns the numbers at the end of two names, if the names differ in nothing else. That is true of
 * most names in a cluster, and saves creating a collator, which would delay the page's start.
 */
function numbersAtEnd(a: string, b: string): readonly [number, number] | undefined {
  const isNumber = (text = ""): boolean => DIGITS.test(text);
  let same = 0;
  while (same < a.length && a[same] === b[same]) same += 1;
  while (isNumber(a[same - 1])) same -= 1;
  const restA = a.slice(same);
  const restB = b.slice(same);
  return isNumber(restA) && isNumber(restB) ? [Number(restA), Number(restB)] : undefined;
}
