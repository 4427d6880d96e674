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
 * Most names in a cluster differ only in a number at the end. Comparing those needs no collator,
 * which is slow to create and would delay the first picture.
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
