/** Removes the spaces at the ends of lines, which some terminals add to a copy. */

/** The lookbehind keeps the search linear in a long run of spaces. */
const PADDING = /(?<! ) +(?=\n|$)/g;

/** Trims the end of each line in `text`. Tabs stay, since they may end a table's empty column. */
export function withoutPadding(text: string): string {
  return text.endsWith(" ") || text.includes(" \n") ? text.replaceAll(PADDING, "") : text;
}

/** The number of spaces in which all of the lines end. */
export function marginOf(lines: readonly string[]): number {
  const widths = lines.map((text) => text.length - withoutPadding(text).length);
  return widths.reduce((least, width) => Math.min(least, width), widths[0] ?? 0);
}

/** Removes up to `margin` spaces from the end of a line. */
export function withoutMargin(text: string, margin: number): string {
  if (margin === 0) return text;
  return text.slice(0, Math.max(text.length - margin, withoutPadding(text).length));
}
