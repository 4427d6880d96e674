/** Keeps one copy of each name and text that recurs in logs. */

const SHARED_LIMIT = 10_000;
/**
 * The lengths that decide whether a string is shared. Engines copy substrings of up to `copied`
 * characters anyway, so short numbers need no sharing. A string longer than `most` isn't a name.
 */
const NAME_LETTERS = { copied: 12, most: 100 } as const;
const shared = new Map<string, string>();

/** Returns the shared copy of a name. A substring would keep its whole line in memory. */
export function sharedName<Text extends string | undefined>(text: Text): Text {
  if (text === undefined || text.length > NAME_LETTERS.most) return text;
  const mayBeNumber = text.length <= NAME_LETTERS.copied && text.charAt(0) <= "9";
  return mayBeNumber ? text : (sharedText(text) as Text);
}

/** Returns the shared copy of a recurring string. */
export function sharedText(text: string): string {
  let known = shared.get(text);
  if (known === undefined) {
    if (shared.size >= SHARED_LIMIT) shared.clear();
    // Using the string as a property key interns it, so the engine can compare it by address.
    known = Object.keys({ [text]: 0 })[0] as string;
    shared.set(known, known);
  }
  return known;
}
