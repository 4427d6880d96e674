/** The sentences that tell what became of the lines and columns of a pasted table. */
import { listOf, plural } from "../../../../core/base/index.ts";
import { QUOTED_LETTERS } from "../inputs/given-logs.ts";
import type { PastedText } from "./pasted-rows.ts";

/** The most lines or columns that one note lists. */
const MOST_NAMED = 6;

/** The note that lists the numbers of the skipped lines, and quotes the titles among them. */
export function skippedNote(
  titles: readonly PastedText[],
  others: readonly PastedText[],
): string | false {
  const skipped = [...titles, ...others];
  if (skipped.length === 0) return false;
  const isOneLine = skipped.every(({ line }) => line === skipped[0]?.line);
  const quotes = titles
    .toSorted((a, b) => a.line - b.line)
    .slice(0, MOST_NAMED)
    .map(quoted);
  const which = quotes.length === 0 ? "" : `, with ${listOf(quotes)}`;
  return `${lineNumbersText(skipped)} ${isOneLine ? "is" : "are"} skipped${which}.`;
}

export function columnsNote(labels: readonly string[]): string | false {
  const quotes = labels.filter(Boolean).map((text) => quoted({ text }));
  if (quotes.length === 0) return false;
  return `The ${plural(quotes.length, "column")} ${firstOf(quotes)} ${plural(quotes.length, "is", "are")} skipped.`;
}

export function namelessQuestion({ line }: PastedText): string {
  return (
    `Line ${line} has no name, unlike the others. Whose log is it? Write each log on one line, ` +
    "after its server’s name, and delete any page number."
  );
}

/** Lists the rows' line numbers, as in "Line 2" or "Lines 1 and 5". */
export function lineNumbersText(rows: readonly PastedText[]): string {
  const lines = [...new Set(rows.map(({ line }) => line))].toSorted((a, b) => a - b);
  return `${plural(lines.length, "Line")} ${firstOf(lines.map(String))}`;
}

export function quoted({ text }: Pick<PastedText, "text">): string {
  const words = text.replace(/[\s,;|]+/g, " ").trim();
  return `"${words.length > QUOTED_LETTERS ? `${words.slice(0, QUOTED_LETTERS)}…` : words}"`;
}

export function sentences(all: readonly (string | false | undefined)[]): string {
  return all.filter(Boolean).join(" ");
}

function firstOf(all: readonly string[]): string {
  const named = all.slice(0, MOST_NAMED);
  if (all.length > named.length) named.push(`${all.length - named.length} more`);
  return listOf(named);
}
