/** Wraps words into the lines of a terminal. */

/** A text's width in terminal columns. East Asian letters and emoji take two. */
export function widthOf(text: string): number {
  return text.length + (text.match(/[\u1100-\u115f\u2300-\ud7a3\uf900-\uffe6]/g)?.length ?? 0);
}

/** The first line begins with `lead`, the others with `indent`. A word is never broken. */
export function wrapWords(
  words: readonly string[],
  columns: number,
  lead: string,
  indent: string,
): string[] {
  const lines: string[] = [];
  let from = 0;
  while (from < words.length) {
    const start = from === 0 ? lead : indent;
    // A word may begin with a space, to set it off from the one before in the same line.
    const first = words[from]?.trimStart() ?? "";
    let width = start.length + widthOf(first);
    let to = from + 1;
    for (; to < words.length; to += 1) {
      width += 1 + widthOf(words[to] ?? "");
      if (width > columns) break;
    }

    // `join` makes a flat string, which takes less memory than a concatenation.
    lines.push([start + first, ...words.slice(from + 1, to)].join(" "));
    from = to;
  }

  return lines;
}
