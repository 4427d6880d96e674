/** Removes the spaces at the ends of lines, which some terminals add to a copy. */

const SPACE = " ".charCodeAt(0);

/** Trims the end of a line. Tabs stay, since they may end a table's empty column. */
export function withoutPadding(line: string): string {
  let end = line.length;
  while (end > 0 && line.charCodeAt(end - 1) === SPACE) end -= 1;
  return end === line.length ? line : line.slice(0, end);
}

/** Trims each line of a text, whose lines all end in a newline. */
export function withTrimmedLines(text: string): string {
  return text.includes(" \n") ? text.split(" \n").map(withoutPadding).join("\n") : text;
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
