/** How long the summary's sentences may be, and how long they stay. */

/** About this many letters fit beside the buttons. Details give way to keep within it. */
const USUAL_LETTERS = 100;

const WORD_MS = 250;

/** The time for a dozen words, read aloud. */
export const SHORTEST_READING_MS = 12 * WORD_MS;

/** An election or a change of members is mentioned for this long, even if something is wrong. */
export const FRESH_MS = 15_000;

export function readingMs({
  lead,
  rest,
}: {
  readonly lead: string;
  readonly rest: string;
}): number {
  return Math.max(SHORTEST_READING_MS, `${lead} ${rest}`.trim().split(" ").length * WORD_MS);
}

export function isLong(...parts: readonly string[]): boolean {
  return parts.join(" ").length > USUAL_LETTERS;
}
