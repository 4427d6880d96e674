/** How long the summary's sentences stay. */

/** The time for a dozen words, read aloud. */
export const SHORTEST_READING_MS = 3_000;

/** An election or a change of members is mentioned for this long, even if something is wrong. */
export const FRESH_MS = 15_000;
