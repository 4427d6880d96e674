/** Shortens long names of members, so that they leave room for the rest of a sentence. */

const LONG = 32;
const KEPT = 20;
/** Matches a whole word, so that a name inside an address or a path is left alone. */
const WORD = /[\w@./:-]*\w/g;

/** Returns a function that shortens the long names in a text. Different names stay different. */
export function nameShortener(names: readonly string[]): (text: string) => string {
  const long = [...new Set(names)].filter(({ length }) => length > LONG);
  const firstDifference = long[0]
    ?.split("")
    .findIndex((letter, at) => long.some((name) => name[at] !== letter));
  const from = Math.max(0, (firstDifference ?? 0) - KEPT / 2);
  const forms: readonly ((name: string) => string)[] = [
    (name) => `${name.slice(0, KEPT).replace(/(?<=[a-z].*)\..*/i, "")}…`,
    (name) => `${name.slice(0, KEPT / 2)}…${name.slice(-KEPT / 2)}`,
    (name) => `…${name.slice(from, from + KEPT)}…`,
  ];
  const form = forms.find((each) => new Set(long.map(each)).size === long.length);
  if (form === undefined || long.length === 0) return (text) => text;
  return (text) => text.replaceAll(WORD, (word) => (long.includes(word) ? form(word) : word));
}
