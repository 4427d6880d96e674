/**
 * The error for a part of the page that can't be loaded. It is kept out of page.text.ts, so that
 * the first bundle needn't include all those texts.
 */
export const missingBecause = (cause: string): string =>
  `This part is missing: ${cause}. Reload the page.`;
