/** English lists and plurals. */

/** "a", "a and b", "a, b and c"; empty for no names. */
export function listOf(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

/** The form of a word that agrees with the count: "node" or "nodes", "is" or "are". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? one : many;
}

/** The count and its noun: "1 node", "3 nodes", "2 replies". */
export function countOf(count: number, one: string, many?: string): string {
  return `${count} ${plural(count, one, many)}`;
}

const NUMBERS = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** "no", "one" and so on up to "nine", then digits. */
export function inWords(count: number): string {
  return NUMBERS[count] ?? `${count}`;
}
